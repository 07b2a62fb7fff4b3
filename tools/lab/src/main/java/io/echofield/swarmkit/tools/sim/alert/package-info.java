/** Simulates fleets with faults, and checks the alerts that they send. */
package io.echofield.swarmkit.tools.sim.alert;
