package io.echofield.swarmkit.api;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.core.text.Reason;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The machine-readable reason for the state of a task or rule. The static methods return
 * human-readable messages.
 *
 * @param command the suggested command, if any
 */
public record ReasonParts(String code, Map<String, Object> fields, Optional<String> command)
    implements Inlined {
  public static ReasonParts of(Reason reason) {
    return new ReasonParts(
        reason.code().word(),
        MessageCatalog.fields(reason),
        part(reason.cause("waits").orElse(reason), MessageCatalog.COMMAND));
  }

  /** Returns a named part of the reason's message, such as {@code next}, if it has one. */
  public static Optional<String> part(Reason reason, String part) {
    return Documents.unlessEmpty(MessageCatalog.of(reason, part));
  }

  /** Returns the short form of the reason's message, for lists. */
  public static String shortMessage(Reason reason) {
    String brief = MessageCatalog.of(reason, "short");
    return brief.isEmpty() ? MessageCatalog.of(reason) : brief;
  }

  /** Returns the suggested next steps, those of nested reasons first; empty if there are none. */
  public static String nextSteps(Reason reason) {
    Stream<Reason> nested =
        Stream.of("cause", "waits").flatMap(name -> reason.cause(name).stream());
    return Stream.concat(
            nested.map(ReasonParts::nextSteps), Stream.of(MessageCatalog.of(reason, "next")))
        .filter(next -> !next.isEmpty())
        .collect(Collectors.joining("; "));
  }
}
