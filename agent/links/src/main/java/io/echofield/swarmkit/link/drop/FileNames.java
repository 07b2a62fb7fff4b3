package io.echofield.swarmkit.link.drop;

import io.echofield.swarmkit.core.sync.Channel;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Maps retained slots and frame batches in a node's folder to file names and back. Has no side
 * effects.
 *
 * <pre>
 * beacon, head, tail-0 to tail-15, health.json   the newest payload, as sent
 * out/session-counter.frames                     sent frames, in order
 * .anything                                      temporary, never read
 * </pre>
 */
final class FileNames {
  static final String OUT_FOLDER = "out";

  /** Prefix of temporary files. Folder synchronisation tools use it too. */
  static final String HIDDEN_PREFIX = ".";

  private static final Pattern BATCH_NAME =
      Pattern.compile("(0|[1-9][0-9]{0,17})-([1-9][0-9]{0,17})\\.frames");

  private FileNames() {}

  /** Identifies a retained payload by channel and slot. */
  record RetainedSlot(Channel channel, int slot) {}

  /** Identifies a frame batch file. Ordered by session, then by counter. */
  record Batch(long session, long counter) implements Comparable<Batch> {
    private static final Comparator<Batch> ORDER =
        Comparator.comparingLong(Batch::session).thenComparingLong(Batch::counter);

    @Override
    public int compareTo(Batch other) {
      return ORDER.compare(this, other);
    }
  }

  static String nameOf(RetainedSlot retainedSlot) {
    return switch (retainedSlot.channel()) {
      case BEACON -> "beacon";
      case HEAD -> "head";
      case TAIL -> "tail-" + retainedSlot.slot();
      case HEALTH -> "health.json";
      case DELTA, PULSE, SYNC, FEED ->
          throw new IllegalArgumentException(retainedSlot.channel() + " is not retained");
    };
  }

  static String nameOf(Batch batch) {
    return batch.session() + "-" + batch.counter() + ".frames";
  }

  /**
   * Returns the retained slot for a file name; empty for a name that {@link #nameOf(RetainedSlot)}
   * never returns. Accepts any text.
   */
  static Optional<RetainedSlot> parseRetainedSlot(String name) {
    return switch (name) {
      case "beacon" -> Optional.of(new RetainedSlot(Channel.BEACON, 0));
      case "head" -> Optional.of(new RetainedSlot(Channel.HEAD, 0));
      case "health.json" -> Optional.of(new RetainedSlot(Channel.HEALTH, 0));
      default ->
          IntStream.range(0, Channel.TAIL.slots())
              .mapToObj(slot -> new RetainedSlot(Channel.TAIL, slot))
              .filter(tail -> nameOf(tail).equals(name))
              .findFirst();
    };
  }

  /**
   * Returns the batch for a name; empty for a name that {@link #nameOf(Batch)} never returns.
   * Accepts any text.
   */
  static Optional<Batch> parseBatch(String name) {
    Matcher matcher = BATCH_NAME.matcher(name);
    return matcher.matches()
        ? Optional.of(new Batch(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2))))
        : Optional.empty();
  }
}
