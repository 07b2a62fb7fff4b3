/** Selection of outgoing proxies, and connections through them. */
package io.echofield.swarmkit.link.proxy;
