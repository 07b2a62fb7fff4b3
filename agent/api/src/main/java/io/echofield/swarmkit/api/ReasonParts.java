package io.echofield.swarmkit.api;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.core.text.Reason;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reason of a task or rule as programs read it. The static methods choose the words for people.
 *
 * @param command what to type, if anything helps
 */
public record ReasonParts(String code, Map<String, Object> fields, Optional<String> command)
    implements Inlined {
  public static ReasonParts of(Reason reason) {
    return new ReasonParts(
        reason.code().word(),
        MessageCatalog.fields(reason),
        part(reason.cause("waits").orElse(reason), MessageCatalog.COMMAND));
  }

  /** Returns a part of the words, such as {@code next}, if the reason has it. */
  public static Optional<String> part(Reason reason, String part) {
    return Documents.unlessEmpty(MessageCatalog.of(reason, part));
  }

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
}
