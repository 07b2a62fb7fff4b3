package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Computes a task's state from only the set of its entries and a {@link Trust}.
 *
 * <p>Order and repetition of the entries do not matter. Each part is a small lattice: the spec is a
 * register by (version, ID); the steps are a map from (term, author) to the highest phase, in the
 * highest generation that was reopened; the cancel is a latch for each generation.
 */
public final class TaskFold {
  private final SwarmHash hash;

  public TaskFold(SwarmHash hash) {
    this.hash = hash;
  }

  /**
   * Returns the task state, or empty while its create entry is unknown. All entries must share one
   * key.
   */
  public Optional<TaskView> fold(List<StoredEntry> entries, Trust trust) {
    List<StoredEntry> creates = new ArrayList<>();
    for (StoredEntry entry : entries) {
      if (entry.entry().body() instanceof Body.Create) {
        creates.add(entry);
      }
    }
    creates.sort(Comparator.comparing(e -> e.entry().id()));
    return creates.isEmpty() ? Optional.empty() : Optional.of(view(creates, entries, trust));
  }

  /**
   * Returns the bytes of a task state that the ledger hash covers, equal on all nodes with the same
   * state. Different states have different bytes: everything of varying length follows its count.
   */
  public Bytes canonical(TaskView view) {
    Bytes canonical = view.id().bytes().concat(view.specEntry().id().bytes());
    byte[] small = {
      (byte) (view.accepted() ? 1 : 0),
      (byte) (view.collision() ? 1 : 0),
      (byte) view.gen(),
      (byte) (view.term() >> 8),
      (byte) view.term(),
      statusByte(view.status()),
      (byte) (view.approved() ? 1 : 0),
      (byte) (view.attempts() >> 8),
      (byte) view.attempts(),
      (byte) (view.holder().isPresent() ? 1 : 0),
      (byte) (view.starters().size() >> 8),
      (byte) view.starters().size()
    };
    canonical = canonical.concat(Bytes.copyOf(small));
    canonical = canonical.concat(view.holder().map(Author::bytes).orElse(Bytes.EMPTY));
    for (Author starter : view.starters()) {
      canonical = canonical.concat(starter.bytes());
    }
    for (Entry remark : view.remarks()) {
      canonical = canonical.concat(remark.id().bytes());
    }
    return canonical;
  }

  /**
   * Returns the encoding of a status. It must never change, because every node's ledger hash
   * depends on it.
   */
  private static byte statusByte(TaskStatus status) {
    return switch (status) {
      case OPEN -> 0;
      case CLAIMED -> 1;
      case RUNNING -> 2;
      case FAILED -> 3;
      case DONE -> 4;
      case CANCELLED -> 5;
    };
  }

  private TaskView view(List<StoredEntry> creates, List<StoredEntry> all, Trust trust) {
    Entry create = creates.getFirst().entry();
    boolean accepted = trust.hasValidSignature(creates.getFirst()) && trust.isAccepted(create);
    TaskParts parts = new TaskParts(hash, create, trust);
    for (StoredEntry entry : all) {
      if (belongsTo(entry.entry(), TaskId.of(create.id())) && trust.isAccepted(entry.entry())) {
        parts.add(entry);
      }
    }
    boolean collision = !creates.getLast().entry().id().equals(create.id());
    return parts.view(accepted, collision);
  }

  /**
   * Returns whether an entry belongs to this task. An 8-byte reference matches every task with that
   * key; a 16-byte reference must equal the task ID.
   */
  private static boolean belongsTo(Entry entry, TaskId task) {
    return entry.task().size() != TaskId.BYTES || entry.task().equals(task.bytes());
  }
}
