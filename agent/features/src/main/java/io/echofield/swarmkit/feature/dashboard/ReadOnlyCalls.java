package io.echofield.swarmkit.feature.dashboard;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The calls that the page may make. None of them changes anything. */
final class ReadOnlyCalls {
  /** Each call with its numeric arguments. */
  private static final Map<String, Set<String>> CALLS =
      Map.ofEntries(
          Map.entry("overview", Set.of()),
          Map.entry("log.list", Set.of("after", "limit")),
          Map.entry("health.show", Set.of()),
          Map.entry("health.history", Set.of("since_s", "points", "wait_s")),
          Map.entry("why.health", Set.of()),
          Map.entry("task.list", Set.of("limit")),
          Map.entry("task.show", Set.of()),
          Map.entry("task.history", Set.of("after", "limit")),
          Map.entry("task.output", Set.of()),
          Map.entry("file.list", Set.of()),
          Map.entry("why.task", Set.of()),
          Map.entry("schedule.list", Set.of()),
          Map.entry("node.list", Set.of()),
          Map.entry("link.list", Set.of()),
          Map.entry("outbox.list", Set.of()));

  private static final Set<String> FLAGS = Set.of("hide_internal");

  private ReadOnlyCalls() {}

  static boolean isReadable(String call) {
    return CALLS.containsKey(call);
  }

  /**
   * Reads the arguments of a call from a URL; empty ones are left out.
   *
   * @param query {@code status=open&limit=100}; null if there is none
   * @throws IllegalArgumentException if it is not well formed
   */
  static Map<String, Object> arguments(String call, String query) {
    Map<String, Object> arguments = new TreeMap<>();
    if (query == null) {
      return arguments;
    }
    for (String part : query.split("&")) {
      int equals = part.indexOf('=');
      if (equals > 0 && equals < part.length() - 1) {
        String name = part.substring(0, equals);
        String value = URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8);
        if (FLAGS.contains(name)) {
          arguments.put(name, Boolean.valueOf(value));
        } else {
          arguments.put(name, CALLS.get(call).contains(name) ? number(name, value) : value);
        }
      }
    }
    return arguments;
  }

  private static Long number(String name, String value) {
    try {
      return Long.valueOf(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("`" + name + "` must be a number", e);
    }
  }
}
