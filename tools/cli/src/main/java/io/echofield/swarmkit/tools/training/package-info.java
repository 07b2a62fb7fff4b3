/** The run from which the start script learns which classes a node needs. */
package io.echofield.swarmkit.tools.training;
