/** Discovers, announces and probes brokers on the local network. */
package io.echofield.swarmkit.link.nearby;
