/** By what links know the servers that they speak to over TLS. */
package io.echofield.swarmkit.link.tls;
