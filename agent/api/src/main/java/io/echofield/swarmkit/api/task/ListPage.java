package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * A part of a list of tasks.
 *
 * @param next where to continue; empty if nothing is left
 */
public record ListPage<T>(List<T> tasks, Optional<String> next) {}
