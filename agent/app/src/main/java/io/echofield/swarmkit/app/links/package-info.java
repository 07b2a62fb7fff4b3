/**
 * The node's own broker and hub, the brokers that it finds, and what it publishes for other
 * programs.
 */
package io.echofield.swarmkit.app.links;
