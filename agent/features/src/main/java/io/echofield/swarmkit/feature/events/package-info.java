/** Events of the machines that this node sees: detected, and kept for a week. */
package io.echofield.swarmkit.feature.events;
