package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.order.RollStop;
import io.echofield.swarmkit.core.text.Texts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A note on a group's head, other than a {@link RollStop}. Released nodes parse the texts, so their
 * words must not change.
 */
sealed interface GroupNote {
  String text();

  /** Reads a {@link #text}; empty for any other note. */
  static Optional<GroupNote> read(String text) {
    return Added.read(text)
        .or(() -> Checked.read(text))
        .or(() -> Continued.read(text))
        .or(() -> Cancelled.read(text))
        .or(() -> Scripts.read(text))
        .or(() -> Mark.read(text));
  }

  /** A note that consists of a single keyword. */
  enum Mark implements GroupNote {
    APPROVED("approved"),
    ENDED("ended");

    private final String text;

    Mark(String text) {
      this.text = text;
    }

    @Override
    public String text() {
      return text;
    }

    private static Optional<Mark> read(String text) {
      return Stream.of(values()).filter(mark -> mark.text.equals(text)).findFirst();
    }
  }

  /**
   * Records the tasks that were added for the machines with the given indexes.
   *
   * @param carried whether the tasks travel by van or USB drive
   */
  record Added(List<Integer> indexes, List<TaskKey> keys, boolean carried) implements GroupNote {
    private static final String PREFIX = "added ";
    private static final String CARRIED = " carried";
    private static final Pattern TASK = Pattern.compile(" ([0-9]{1,5}):([0-9a-f]{16})");

    @Override
    public String text() {
      return IntStream.range(0, keys.size())
          .mapToObj(i -> indexes.get(i) + ":" + keys.get(i))
          .collect(Collectors.joining(" ", PREFIX, carried ? CARRIED : ""));
    }

    private static Optional<GroupNote> read(String text) {
      if (!text.startsWith(PREFIX)) {
        return Optional.empty();
      }
      List<MatchResult> tasks = TASK.matcher(text).results().toList();
      return Optional.of(
          new Added(
              tasks.stream().map(task -> Integer.valueOf(task.group(1))).toList(),
              tasks.stream().map(task -> new TaskKey(Bytes.ofHex(task.group(2)))).toList(),
              text.endsWith(CARRIED)));
    }
  }

  /** Records that a machine's result passed the roll leader's check. */
  record Checked(int index) implements GroupNote {
    private static final Pattern TEXT = Pattern.compile("runs ([0-9]{1,5})");

    @Override
    public String text() {
      return "runs " + index;
    }

    private static Optional<GroupNote> read(String text) {
      return Optional.of(TEXT.matcher(text))
          .filter(Matcher::matches)
          .map(found -> new Checked(Integer.parseInt(found.group(1))));
    }
  }

  /**
   * Records that a user resumed the roll after the given stop number, skipping the given machines.
   */
  record Continued(int stop, List<Integer> skipped) implements GroupNote {
    private static final Pattern TEXT =
        Pattern.compile(RollStop.CONTINUED_PREFIX + "([0-9]{1,9})(?: without ([0-9 ]+))?");

    @Override
    public String text() {
      String indexes = skipped.stream().map(String::valueOf).collect(Collectors.joining(" "));
      return RollStop.CONTINUED_PREFIX + stop + (skipped.isEmpty() ? "" : " without " + indexes);
    }

    private static Optional<GroupNote> read(String text) {
      Matcher found = TEXT.matcher(text);
      if (!found.matches()) {
        return Optional.empty();
      }
      List<Integer> skipped =
          Stream.ofNullable(found.group(2))
              .flatMap(list -> Stream.of(list.split(" ")))
              .filter(index -> index.matches("[0-9]{1,5}"))
              .map(Integer::valueOf)
              .toList();
      return Optional.of(new Continued(Integer.parseInt(found.group(1)), skipped));
    }
  }

  /** The group was cancelled; the reason may be empty. */
  record Cancelled(String reason) implements GroupNote {
    private static final String PREFIX = "cancelled";

    @Override
    public String text() {
      return PREFIX + Texts.afterColon(reason);
    }

    private static Optional<GroupNote> read(String text) {
      return text.startsWith(PREFIX)
          ? Optional.of(new Cancelled(text.substring(PREFIX.length()).replaceFirst("^: ", "")))
          : Optional.empty();
    }
  }

  /** Restricts a roll of a shared script to the script versions with the given hashes. */
  record Scripts(List<String> hashes) implements GroupNote {
    private static final String PREFIX = "texts";

    /** The most hashes that fit into a note. */
    private static final int HASHES_MAX = 56;

    static Scripts of(Stream<String> scripts) {
      return new Scripts(scripts.distinct().limit(HASHES_MAX).map(Scripts::hash).toList());
    }

    boolean includes(String script) {
      return hashes.contains(hash(script));
    }

    private static String hash(String script) {
      return Bytes.copyOf(SwarmHash.sha256().digest(script.getBytes(StandardCharsets.UTF_8)), 0, 4)
          .hex();
    }

    @Override
    public String text() {
      return PREFIX + hashes.stream().map(" "::concat).collect(Collectors.joining());
    }

    private static Optional<GroupNote> read(String text) {
      return text.startsWith(PREFIX)
          ? Optional.of(new Scripts(Stream.of(text.split(" ")).skip(1).toList()))
          : Optional.empty();
    }
  }
}
