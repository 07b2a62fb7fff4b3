package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.id.ActionName;

/**
 * An action that a rule started.
 *
 * @param startRunMillis when it started, in running time
 * @param successful whether it fixed the problem
 */
public record ActionRun(String rule, ActionName action, long startRunMillis, boolean successful) {}
