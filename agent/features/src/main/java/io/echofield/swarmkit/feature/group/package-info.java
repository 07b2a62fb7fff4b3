/**
 * Tasks for several machines under one ID. {@code GroupPlan} is the request, {@code GroupReader}
 * computes its progress, {@code Roll} decides the next step, and {@code GroupRunner} takes it on
 * the node that gave the order. All state is in the ledger.
 */
package io.echofield.swarmkit.feature.group;
