/**
 * MQTT as a {@link io.echofield.swarmkit.link.Link}. The only package that uses Paho, and where its
 * bugs are worked around.
 */
package io.echofield.swarmkit.link.mqtt;
