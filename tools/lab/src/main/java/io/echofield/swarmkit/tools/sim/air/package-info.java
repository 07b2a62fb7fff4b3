/** Meshtastic radios and their links in virtual time, by the rules of firmware 2.8. */
package io.echofield.swarmkit.tools.sim.air;
