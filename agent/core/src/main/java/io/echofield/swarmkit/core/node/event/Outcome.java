package io.echofield.swarmkit.core.node.event;

import java.util.List;
import java.util.Optional;

/**
 * The effects of an event, to be carried out in this order: make the writes durable, store the
 * continuity record beside them, send and reply, start the jobs, and sleep until {@code
 * wakeAtMonoMillis} or the next event.
 *
 * @param continuity the new continuity record; empty: the earlier one stays
 */
public record Outcome(
    List<Write> writes,
    Optional<Continuity> continuity,
    List<Send> sends,
    List<Reply> replies,
    List<Job> jobs,
    long wakeAtMonoMillis) {
  public Outcome {
    writes = List.copyOf(writes);
    sends = List.copyOf(sends);
    replies = List.copyOf(replies);
    jobs = List.copyOf(jobs);
  }
}
