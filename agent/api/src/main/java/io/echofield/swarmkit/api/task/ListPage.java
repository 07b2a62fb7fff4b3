package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * One page of a task list.
 *
 * @param next the cursor for the next page; empty on the last page
 */
public record ListPage<T>(List<T> tasks, Optional<String> next) {}
