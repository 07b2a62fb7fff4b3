/** The port for the MQTT broker that a node may run itself, and the rules for its accounts. */
package io.echofield.swarmkit.broker;
