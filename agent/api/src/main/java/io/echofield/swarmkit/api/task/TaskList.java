package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code task.list}: one page.
 *
 * @param counts of the whole ledger; empty for the archive, and from the first release
 * @param next the argument {@code after} for the next page; a command passes it on as it is. Empty
 *     on the last page
 */
public record TaskList(
    Optional<Boolean> archived,
    Optional<TaskCounts> counts,
    List<TaskRow> tasks,
    Optional<Object> next) {}
