/** What is known of the peers on a link: who is reachable, and which entries each has confirmed. */
package io.echofield.swarmkit.core.sync.peers;
