/** The list of features that an agent has. */
package io.echofield.swarmkit.app.features;
