package io.echofield.swarmkit.api.record;

import com.google.protobuf.MessageLite;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads and writes the records of this node's ledger. Thread-safe, but must not be called on the
 * driver thread.
 */
public final class Records {
  private final NodeClient client;

  public Records(NodeClient client) {
    this.client = client;
  }

  /**
   * Returns the newest record for each subject, or for each subject and member if the type is
   * per-member. Sorted by subject, then by author name.
   */
  public <T> List<StoredRecord<T>> current(RecordType<T> type) {
    boolean isPerMember = type.writers() == RecordType.Writers.MEMBERS;
    List<StoredRecord<T>> all = new ArrayList<>();
    client.repeatUntilIndexed(node -> node.ledger().index().advanceAll());
    client.forEachRecord(
        type.action(),
        (node, task) -> {
          type.read(node, task)
              .filter(one -> !isPerMember || node.ledger().mayWrite(one.author()))
              .ifPresent(all::add);
          return !InternalTasks.isPart(task);
        });
    all.sort(RecordVersion.NEWEST_FIRST);
    List<StoredRecord<T>> current = new ArrayList<>();
    List<TaskKey> replaced = new ArrayList<>();
    Map<String, Set<Author>> authors = new HashMap<>();
    for (StoredRecord<T> one : all) {
      Set<Author> newer = authors.computeIfAbsent(one.subject(), subject -> new HashSet<>());
      if (!newer.add(one.author())) {
        replaced.add(one.key());
      } else if (isPerMember || newer.size() == 1) {
        current.add(one);
      }
    }
    // Mark replaced records as outdated, so that the cost of the next call does not grow with
    // history.
    client.forEachSlice(
        replaced, (node, slice) -> slice.forEach(node.ledger().index()::markOutdated));
    current.sort(
        Comparator.<StoredRecord<T>, String>comparing(StoredRecord::subject)
            .thenComparing(StoredRecord::authorName));
    return current;
  }

  /**
   * Stores a subject's value durably, unless it is unchanged. The value is replicated to all
   * members, including those that are offline now.
   *
   * @param subject up to 128 bytes; may be empty
   * @param value the value to store, at most 32 kB
   * @throws CallRefusal if this node may not write the type, or cannot write
   */
  public <T extends MessageLite> void write(RecordType<T> type, String subject, T value) {
    Author self = client.query(SwarmNode::self);
    // A machine that has just joined gets the roster a moment later.
    MemberAnswer.await(() ->
        client.query(
            node -> !node.ledger().mayWrite(self) && !node.roster().revoked().containsKey(self)));
    if (!client.query(node -> node.ledger().mayWrite(self) && type.isWriter(node, self))) {
      throw new CallRefusal(
          Exit.DENIED,
          "only "
              + type.writers().name().toLowerCase(Locale.ROOT)
              + " of a closed swarm can write "
              + type.name(),
          "see who they are: echofield swarm members");
    } else if (!Utf8.clip(subject, RecordEnvelope.SUBJECT_BYTES_MAX).equals(subject)
        || value.getSerializedSize() > RecordEnvelope.VALUE_BYTES_MAX) {
      throw new CallRefusal(
          Exit.USAGE,
          "too long: " + type.name() + " is limited to 32 kB, and its subject to 128 bytes",
          "");
    }
    Optional<StoredRecord<T>> present =
        current(type).stream()
            .filter(one -> one.subject().equals(subject))
            .filter(
                one -> type.writers() == RecordType.Writers.OPERATORS || one.author().equals(self))
            .findFirst();
    if (present.filter(one -> one.value().equals(value)).isEmpty()) {
      Function<Map<String, String>, TaskKey> task =
          facts -> client.write(type.command(facts)).key();
      var _ =
          task.apply(
              RecordEnvelope.head(
                  type.name(), subject, RecordVersion.nextNumber(present), value, task));
    }
  }
}
