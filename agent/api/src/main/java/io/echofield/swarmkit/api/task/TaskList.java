package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code task.list}: one page.
 *
 * @param counts the task counts of the entire ledger; absent for the archive
 * @param next the opaque cursor to pass as {@code after} for the next page; empty on the last page
 */
public record TaskList(
    Optional<Boolean> archived,
    Optional<TaskCounts> counts,
    List<TaskRow> tasks,
    Optional<Object> next) {}
