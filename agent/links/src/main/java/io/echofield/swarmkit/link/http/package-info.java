/**
 * HTTP as a {@link io.echofield.swarmkit.link.Link}: {@link
 * io.echofield.swarmkit.link.http.HttpHub} answers, {@link
 * io.echofield.swarmkit.link.http.HttpLink} calls.
 */
package io.echofield.swarmkit.link.http;
