/** Moves files, pieces and notes between two members over their links. It knows no tasks. */
package io.echofield.swarmkit.data.transport;
