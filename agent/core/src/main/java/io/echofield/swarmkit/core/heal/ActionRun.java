package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.id.ActionName;

/**
 * An action that a rule started.
 *
 * @param run when it started, in running time
 * @param cured whether it fixed the problem
 */
public record ActionRun(String rule, ActionName action, long run, boolean cured) {}
