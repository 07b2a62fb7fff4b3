package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.text.Reason;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the parts of the words for reasons of tasks, rules and problems. Pure. */
public final class ReasonParts {
  private ReasonParts() {}

  /** Returns the words for lists. */
  public static String brief(Reason reason) {
    String brief = MessageCatalog.of(reason, "short");
    return brief.isEmpty() ? MessageCatalog.of(reason) : brief;
  }

  /** Returns what to do, first about the reasons within this one; empty if nothing. */
  public static String next(Reason reason) {
    Stream<Reason> within =
        Stream.of("cause", "waits").flatMap(name -> reason.cause(name).stream());
    return Stream.concat(
            within.map(ReasonParts::next), Stream.of(MessageCatalog.of(reason, "next")))
        .filter(next -> !next.isEmpty())
        .collect(Collectors.joining("; "));
  }

  /** Adds a reason as programs read it. */
  public static void put(Map<String, Object> document, Reason reason) {
    document.put("code", reason.code().word());
    document.put("fields", MessageCatalog.fields(reason));
    put(document, MessageCatalog.COMMAND, reason.cause("waits").orElse(reason));
  }

  /** Adds a part of the words under its name, if the reason has it. */
  public static void put(Map<String, Object> document, String part, Reason reason) {
    String text = MessageCatalog.of(reason, part);
    if (!text.isEmpty()) {
      document.put(part, text);
    }
  }
}
