/** Decides what a node sends on each link, and when: one sender for each kind of message. */
package io.echofield.swarmkit.core.sync.engine;
