/** Brokers that announce themselves on the local network: found, announced and examined. */
package io.echofield.swarmkit.link.nearby;
