package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.Notice;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A notice queued for delivery.
 *
 * @param action the action of a rule that wrote it; empty if none did
 * @param receiver the only recipient of a mail that still lacks it; empty: all
 */
record QueuedNotice(Destination to, Notice notice, String action, String receiver) {
  /** Where notices go, one after the other: a destination, or one recipient of its mails. */
  record Route(Destination to, String receiver) {
    static Route of(Destination to) {
      return new Route(to, "");
    }
  }

  QueuedNotice(Destination to, Notice notice, String action) {
    this(to, notice, action, "");
  }

  Route route() {
    return new Route(to, receiver);
  }

  QueuedNotice with(Notice other) {
    return new QueuedNotice(to, other, action, receiver);
  }

  QueuedNotice only(String one) {
    return new QueuedNotice(to, notice, action, one);
  }

  Map<String, Object> document() {
    return new Row()
        .with("kind", to.kind().name().toLowerCase(Locale.ROOT))
        .with("address", to.address())
        .with("method", to.method())
        .with("headers", to.headers())
        .with("template", to.template())
        .with("node", notice.node())
        .with("text", notice.text())
        .with("incident", notice.incident())
        .with("time", notice.time().toString())
        .with("urgent", notice.urgent())
        .withSaid("link", notice.link())
        .with("action", action)
        .withSaid("receiver", receiver);
  }

  /** Reads a document; empty if it is none. */
  static Optional<QueuedNotice> read(Map<?, ?> document) {
    SortedMap<String, String> headers = new TreeMap<>();
    if (document.get("headers") instanceof Map<?, ?> all) {
      all.forEach((name, value) -> headers.put(String.valueOf(name), String.valueOf(value)));
    }
    try {
      Destination to =
          new Destination(
              Destination.Kind.valueOf(text(document, "kind").toUpperCase(Locale.ROOT)),
              text(document, "address"),
              text(document, "method"),
              headers,
              text(document, "template"));
      Notice notice =
          new Notice(
              text(document, "node"),
              text(document, "text"),
              text(document, "incident"),
              Instant.parse(text(document, "time")),
              Boolean.TRUE.equals(document.get("urgent")),
              text(document, "link"));
      return Optional.of(
          new QueuedNotice(to, notice, text(document, "action"), text(document, "receiver")));
    } catch (IllegalArgumentException | DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private static String text(Map<?, ?> document, String name) {
    return document.get(name) instanceof String text ? text : "";
  }
}
