/** The proxies through which a node reaches others, and how it connects through them. */
package io.echofield.swarmkit.link.proxy;
