/**
 * HTTP as a {@link io.echofield.swarmkit.link.Link}: {@link
 * io.echofield.swarmkit.link.http.HttpHub} is the server, {@link
 * io.echofield.swarmkit.link.http.HttpLink} the client.
 */
package io.echofield.swarmkit.link.http;
