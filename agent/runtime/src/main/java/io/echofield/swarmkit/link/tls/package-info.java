/** TLS for links: server verification, client certificates and error messages. */
package io.echofield.swarmkit.link.tls;
