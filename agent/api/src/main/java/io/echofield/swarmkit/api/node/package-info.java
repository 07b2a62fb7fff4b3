/** Answers calls about nodes and links; {@code AgentApi} dispatches all calls to the core. */
package io.echofield.swarmkit.api.node;
