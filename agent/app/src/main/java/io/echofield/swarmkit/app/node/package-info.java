/** Composes a node from its parts with Guice, starts it and stops it. */
package io.echofield.swarmkit.app.node;
