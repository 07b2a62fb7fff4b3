package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the CPUs of the whole machine. The load average is machine-wide, so it must not be
 * compared with the few CPUs that a container or service may use.
 */
final class Processors {
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,6})(?:-([0-9]{1,6}))?");

  private Processors() {}

  /**
   * Returns the number of online CPUs or, if the kernel does not report it, of those available to
   * this process.
   */
  static int online(Path sys) {
    Optional<String> text =
        KernelFiles.readText(
            sys.resolve("devices").resolve("system").resolve("cpu").resolve("online"));
    int count = text.map(String::strip).map(Processors::count).orElse(0);
    return count > 0 ? count : Runtime.getRuntime().availableProcessors();
  }

  /** Returns the number of CPUs in a list like {@code 0-3,5}; 0 if the text is not such a list. */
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
