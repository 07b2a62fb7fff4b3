package io.echofield.swarmkit.api.record;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.text.Texts;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A member's response to a record, stored as a note on the record's task.
 *
 * @param detail a human-readable explanation; may be empty
 */
public record MemberAnswer(State state, String detail) {
  /**
   * Maximum wait for answers. Reachable members answer within about 2 s, unless the link is slow or
   * their release is too old.
   */
  private static final long TIMEOUT_MILLIS = 8_000;

  private static final long POLL_INTERVAL_MILLIS = 200;

  /** What the member did with the record. Stored as the first word of the note. */
  public enum State {
    APPLIED,
    WAITING,
    REFUSED;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the text of the note. */
  public String note() {
    return state.word() + Texts.afterColon(detail);
  }

  private static Optional<MemberAnswer> of(Entry entry) {
    String[] words = entry.noteText().split(": ", 2);
    return Stream.of(State.values())
        .filter(state -> state.word().equals(words[0]))
        .findFirst()
        .map(state -> new MemberAnswer(state, words.length > 1 ? words[1] : ""));
  }

  /**
   * Returns the newest answer of each member. Reads the live entries, because a task's state has
   * only the newest 64 notes of all members together. Confined to the driver thread.
   */
  public static Map<Author, MemberAnswer> latestByMember(TaskKey record, SwarmNode node) {
    Map<Author, MemberAnswer> answers = new TreeMap<>();
    node.ledger().reader().live(record).stream()
        .map(StoredEntry::entry)
        .sorted(Comparator.comparing(Entry::hlc))
        .forEach(entry -> of(entry).ifPresent(answer -> answers.put(entry.author(), answer)));
    return answers;
  }

  /**
   * Writes this node's answer unless it is already in the ledger. Returns false if the write is
   * refused.
   */
  public boolean publish(TaskKey record, NodeClient client) {
    return client.query(node ->
        !node.ledger().mayWrite(node.self())
            || equals(latestByMember(record, node).get(node.self())))
        || !client.command(new Command.AddNote(record, note()), "answer").isError();
  }

  /** Waits for up to a few seconds while {@code isMissing} reports an outstanding answer. */
  public static void await(BooleanSupplier isMissing) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
    while (System.nanoTime() - end < 0 && isMissing.getAsBoolean()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_INTERVAL_MILLIS));
    }
  }
}
