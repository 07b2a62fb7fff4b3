/** A link over a Meshtastic radio, by the radio's client API on USB or TCP. */
package io.echofield.swarmkit.link.meshtastic;
