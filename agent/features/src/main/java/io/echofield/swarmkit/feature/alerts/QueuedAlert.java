package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.Destination;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An alert queued for delivery.
 *
 * @param action the rule action that created the alert; empty if there is none
 * @param recipient the one email recipient that has not received the alert yet; empty for all
 *     recipients
 */
record QueuedAlert(Destination to, Alert alert, String action, String recipient) {
  /**
   * A target to which alerts are sent in sequence: a destination, or one of its email recipients.
   */
  record Route(Destination to, String recipient) {
    static Route of(Destination to) {
      return new Route(to, "");
    }
  }

  QueuedAlert(Destination to, Alert alert, String action) {
    this(to, alert, action, "");
  }

  Route route() {
    return new Route(to, recipient);
  }

  QueuedAlert withAlert(Alert other) {
    return new QueuedAlert(to, other, action, recipient);
  }

  QueuedAlert withRecipient(String one) {
    return new QueuedAlert(to, alert, action, one);
  }

  Map<String, Object> toDocument() {
    return new Row()
        .with("kind", to.kind().name().toLowerCase(Locale.ROOT))
        .with("address", to.address())
        .with("method", to.method())
        .with("headers", to.headers())
        .with("template", to.template())
        .with("node", alert.node())
        .with("text", alert.text())
        .with("incident", alert.incident())
        .with("time", alert.time().toString())
        .with("urgent", alert.urgent())
        .withNonEmpty("link", alert.link())
        .with("action", action)
        .withNonEmpty("receiver", recipient);
  }

  /** Parses a stored alert; empty if the document is invalid. */
  static Optional<QueuedAlert> read(Map<?, ?> document) {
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
      Alert alert =
          new Alert(
              text(document, "node"),
              text(document, "text"),
              text(document, "incident"),
              Instant.parse(text(document, "time")),
              Boolean.TRUE.equals(document.get("urgent")),
              text(document, "link"));
      return Optional.of(
          new QueuedAlert(to, alert, text(document, "action"), text(document, "receiver")));
    } catch (IllegalArgumentException | DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private static String text(Map<?, ?> document, String name) {
    return document.get(name) instanceof String text ? text : "";
  }
}
