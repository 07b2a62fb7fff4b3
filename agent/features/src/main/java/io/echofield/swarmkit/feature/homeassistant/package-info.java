/** Shows nodes as devices in Home Assistant, by its MQTT discovery. */
package io.echofield.swarmkit.feature.homeassistant;
