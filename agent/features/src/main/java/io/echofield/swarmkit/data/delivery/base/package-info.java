/** The base's side of a delivery: it runs each sink, and remembers the sources. */
package io.echofield.swarmkit.data.delivery.base;
