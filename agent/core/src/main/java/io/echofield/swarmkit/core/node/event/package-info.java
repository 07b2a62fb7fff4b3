/** The input and output of the core: events, commands and outcomes. */
package io.echofield.swarmkit.core.node.event;
