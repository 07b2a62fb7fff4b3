/** Simulates fleets whose members find each other without their base. */
package io.echofield.swarmkit.tools.sim.nearby;
