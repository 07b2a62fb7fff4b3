/** Converts between the exceptions of the agent's layers. */
package io.echofield.swarmkit.app.refusal;
