/** The station's side of a delivery: it runs each source, and sends its reports. */
package io.echofield.swarmkit.data.delivery.station;
