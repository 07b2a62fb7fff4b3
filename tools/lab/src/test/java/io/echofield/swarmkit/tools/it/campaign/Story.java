package io.echofield.swarmkit.tools.it.campaign;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What happened, in one file to which the steps and all scripts append. Its line numbers are the
 * model's only clock.
 */
final class Story {
  private static final Pattern START =
      Pattern.compile(" +(\\S+) starts (\\S+) v(\\d+) as (\\d+) in (.*)");
  private static final Pattern SUCCESS = Pattern.compile(" +(\\d+) exits with 0");

  private final Path file;
  private final long startNanos = System.nanoTime();

  Story(Path folder) throws IOException {
    file = TrialFiles.write(folder.resolve("story"), "", "rw-rw-rw-");
  }

  Path file() {
    return file;
  }

  void tell(String text) {
    String line =
        String.format(Locale.ROOT, "%5.1f %s%n", (System.nanoTime() - startNanos) / 1e9, text);
    try {
      Files.writeString(file, line, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the number of the next line. */
  int now() {
    return lines().size();
  }

  /** Returns all runs, in the order of their starts. */
  List<RecordedRun> runs() {
    List<String> lines = lines();
    List<RecordedRun> runs = new ArrayList<>();
    Map<String, Integer> successes = new HashMap<>();
    for (int line = lines.size() - 1; line >= 0; line--) {
      Matcher success = SUCCESS.matcher(lines.get(line));
      Matcher start = START.matcher(lines.get(line));
      if (success.matches()) {
        successes.put(success.group(1), line);
      } else if (start.matches()) {
        runs.add(
            0,
            new RecordedRun(
                start.group(1),
                start.group(2),
                Integer.parseInt(start.group(3)),
                start.group(4),
                Path.of(start.group(5)),
                line,
                Optional.ofNullable(successes.remove(start.group(4)))));
      }
    }
    return runs;
  }

  List<RecordedRun> runs(String script) {
    return runs().stream().filter(run -> run.script().equals(script)).toList();
  }

  /** Returns the scripts that run on a machine now. */
  List<RecordedRun> alive(Machine machine) {
    return runs().stream().filter(run -> run.isOn(machine.name) && run.isAlive()).toList();
  }

  /** Returns the story for people: without long paths and IDs. */
  String text() {
    return (String.join("\n", lines()) + "\n")
        .replace(file.getParent() + "/", "")
        .replaceAll("( as \\d+) in /.*", "$1")
        .replaceAll("\\b([0-9a-f]{8})[0-9a-f]{24}\\b", "$1");
  }

  private List<String> lines() {
    try {
      String text = Files.readString(file);
      return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
