/** The format of the batches in which MQTT messages travel. */
package io.echofield.swarmkit.feature.collect.messages;
