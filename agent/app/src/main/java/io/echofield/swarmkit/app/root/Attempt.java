package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.event.Job;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Identifies one run of a task's action. */
record Attempt(TaskId task, int gen, int term) {
  private static final Pattern TEXT = Pattern.compile("([0-9a-f]{32}) ([0-9]{1,10}) ([0-9]{1,10})");

  static Attempt of(Job.RunAction job) {
    return new Attempt(job.task(), job.gen(), job.term());
  }

  String text() {
    return task + " " + gen + " " + term;
  }

  /** Parses the format written by {@link #text}; returns empty if the text is malformed. */
  static Optional<Attempt> read(String text) {
    Matcher words = TEXT.matcher(text);
    if (!words.matches()) {
      return Optional.empty();
    }
    TaskId task = new TaskId(Bytes.copyOf(HexFormat.of().parseHex(words.group(1))));
    long gen = Long.parseLong(words.group(2));
    long term = Long.parseLong(words.group(3));
    return Math.max(gen, term) > Integer.MAX_VALUE
        ? Optional.empty()
        : Optional.of(new Attempt(task, (int) gen, (int) term));
  }
}
