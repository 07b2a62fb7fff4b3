package io.echofield.swarmkit.tools.measure;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the machine on which numbers were measured. */
public final class MeasuredMachine {
  private static final String UNKNOWN = "unknown";

  private MeasuredMachine() {}

  /**
   * Returns the JSON document.
   *
   * @param folder a folder on the measured file system
   */
  public static Map<String, Object> document(Path folder) throws IOException {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("java", System.getProperty("java.vm.name") + " " + Runtime.version());
    document.put("java_flags", flags(ManagementFactory.getRuntimeMXBean().getInputArguments()));
    document.put("os", value(Path.of("/etc/os-release"), "PRETTY_NAME", "="));
    document.put("kernel", System.getProperty("os.name") + " " + System.getProperty("os.version"));
    document.put("cpus", Runtime.getRuntime().availableProcessors());
    document.put("cpu", value(Path.of("/proc/cpuinfo"), "model name", ":"));
    document.put("file_system", Files.getFileStore(folder).type());
    return document;
  }

  /** Returns the flags that affect speed, without paths and properties of this machine. */
  static String flags(List<String> arguments) {
    return arguments.stream()
        .filter(flag -> flag.startsWith("-X") && !flag.contains("/") && !flag.startsWith("-Xlog"))
        .collect(Collectors.joining(" "));
  }

  /** One-minute load average; negative if the system has none. */
  static double load() {
    return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
  }

  private static String value(Path file, String key, String separator) {
    return firstValue(read(file), key, separator).orElse(UNKNOWN);
  }

  /** Returns the value after a key, from the first line that begins with it, without quotes. */
  static Optional<String> firstValue(List<String> lines, String key, String separator) {
    return lines.stream()
        .filter(line -> line.startsWith(key) && line.contains(separator))
        .map(line -> line.substring(line.indexOf(separator) + separator.length()))
        .map(value -> value.replace("\"", "").strip())
        .findFirst();
  }

  private static List<String> read(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      // The file does not exist on other operating systems.
      return List.of();
    }
  }
}
