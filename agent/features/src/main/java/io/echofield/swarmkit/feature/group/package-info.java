/**
 * Tasks for several machines under one ID. {@code GroupPlan} is what was ordered, {@code
 * GroupReader} computes how far it is, {@code Roll} decides the next step, and {@code GroupRunner}
 * takes it on the node that gave the order. All state is in the ledger.
 */
package io.echofield.swarmkit.feature.group;
