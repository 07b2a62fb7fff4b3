package io.echofield.swarmkit.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.Optional;
import java.util.TimeZone;

/**
 * Gives Java the time zone that other programs of this machine have: that of {@code TZ}, or else of
 * {@code /etc/localtime}. Java reads it only once, and its own rules may also be older than the
 * machine's. Thread-safe.
 */
public final class MachineZone {
  private static final String PROPERTY = "user.timezone";
  private static final String UTC = "\nUTC0\n";
  private static final Path FILE = Path.of("/etc/localtime");
  private static final Path ZONES = Path.of("/usr/share/zoneinfo");

  // Guarded by the class lock, because the default time zone is process-wide.
  private static boolean followsSystemZone;
  private static String lastRules = "";

  private MachineZone() {}

  /** Makes the default zone follow the machine's from now on, unless a JVM option sets it. */
  public static synchronized void followSystemZone() {
    followsSystemZone = System.getProperty(PROPERTY, "").isEmpty();
    update();
  }

  /** Returns whether the default zone is the machine's, and not that of a JVM option. */
  public static synchronized boolean followsSystemZone() {
    return followsSystemZone;
  }

  /** Returns the default zone, brought up to date. */
  public static synchronized ZoneId current() {
    update();
    return ZoneId.systemDefault();
  }

  /** Returns a zone's name from its ID, without the hash suffix that identifies custom rules. */
  public static String nameOf(String id) {
    return id.replaceFirst("~\\p{XDigit}+$", "");
  }

  private static void update() {
    String tz = System.getenv().getOrDefault("TZ", "");
    String zonePath = tz.startsWith(":") ? tz.substring(1) : tz;
    Path file = tz.isEmpty() ? FILE : ZONES.resolve(zonePath);
    // Without such a file, TZ is a rule like CET-1CEST,M3.5.0,M10.5.0/3.
    String tzRule = tz.isEmpty() ? "" : "\n" + tz + "\n";
    String rules = followsSystemZone ? read(file).orElse(tzRule) : "";
    if (!rules.isEmpty() && !rules.equals(lastRules)) {
      lastRules = rules;
      Optional<String> name = name(file, rules, ZONES);
      name.ifPresent(known -> System.setProperty(PROPERTY, known));
      // A null default makes Java reread user.timezone on next use.
      TimeZone.setDefault(
          rules.endsWith(UTC)
              ? null
              : ZoneFile.read(rules)
                  .flatMap(own -> FileTimeZone.ifDifferent(name.orElse(""), own))
                  .orElse(null));
    }
  }

  /**
   * Returns the zone name for a zone file. For a copy, or a file that a container has mounted over
   * UTC, returns the name of a zone with the same rules, or at least the same last line, which
   * holds the current rules (RFC 8536, 3.3).
   */
  static Optional<String> name(Path file, String rules, Path zones) {
    String currentRule = rules.substring(Math.max(0, rules.lastIndexOf('\n', rules.length() - 2)));
    boolean isUtc = currentRule.equals(UTC);
    try {
      String path = file.toRealPath().toString();
      String name = path.replaceFirst(".*/zoneinfo/(posix/|right/)?", "");
      if (!name.equals(path) && (isUtc || !name.endsWith("UTC"))) {
        return Optional.of(name);
      }
    } catch (IOException e) {
      // The path cannot be resolved, so identify the zone by its rules.
    }
    return isUtc
        ? Optional.of("UTC")
        : ZoneId.getAvailableZoneIds().stream()
            .filter(name -> name.contains("/") && !name.startsWith("Etc/"))
            .sorted()
            .filter(name -> read(zones.resolve(name)).orElse("").endsWith(currentRule))
            .min(Comparator.comparing(name -> !read(zones.resolve(name)).orElse("").equals(rules)));
  }

  private static Optional<String> read(Path file) {
    try {
      return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
