package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the processors of the whole machine. The load is that of the machine, so it must not be
 * compared with the few processors that a container or service may use.
 */
final class Processors {
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,6})(?:-([0-9]{1,6}))?");

  private Processors() {}

  /**
   * Returns how many processors are on; if the kernel does not report them, those that this process
   * may use.
   */
  static int online(Path sys) {
    Optional<String> text =
        KernelFiles.text(sys.resolve("devices").resolve("system").resolve("cpu").resolve("online"));
    int count = text.map(String::strip).map(Processors::count).orElse(0);
    return count > 0 ? count : Runtime.getRuntime().availableProcessors();
  }

  /** Returns the length of a list like {@code 0-3,5}; 0 if the text is not such a list. */
  static int count(String list) {
    int count = 0;
    for (String part : list.split(",", -1)) {
      Matcher range = RANGE.matcher(part);
      if (!range.matches()) {
        return 0;
      }
      int first = Integer.parseInt(range.group(1));
      int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
      count += Math.max(0, last - first + 1);
    }
    return count;
  }
}
