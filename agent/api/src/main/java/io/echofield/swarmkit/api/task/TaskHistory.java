package io.echofield.swarmkit.api.task;

import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code task.history}: one page, the oldest entry first.
 *
 * @param next the argument {@code after} for the next page; empty on the last one
 */
public record TaskHistory(
    String id, List<EntryRow> entries, Optional<Long> next, Optional<Boolean> archived) {}
