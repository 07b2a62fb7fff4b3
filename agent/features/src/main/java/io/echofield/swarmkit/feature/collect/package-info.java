/**
 * Sends the files and MQTT messages of a station to the base. This package starts the sources and
 * sinks that the settings and the roster call for.
 */
package io.echofield.swarmkit.feature.collect;
