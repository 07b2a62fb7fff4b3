/** The settings, ports and state that all parts of a node share. */
package io.echofield.swarmkit.core.node.context;
