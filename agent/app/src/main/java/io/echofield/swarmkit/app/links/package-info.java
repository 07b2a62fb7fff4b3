/** The node's embedded broker and hub, broker discovery, and publishing to other programs. */
package io.echofield.swarmkit.app.links;
