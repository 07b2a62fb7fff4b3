/** Reads links to other nodes, from options and from the list {@code links} of the file. */
package io.echofield.swarmkit.app.settings.links;
