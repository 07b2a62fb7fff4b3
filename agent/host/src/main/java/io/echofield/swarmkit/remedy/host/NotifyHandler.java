package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSink;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies people: writes one line ({@code text}) to the log and to {@code notifications.log} in
 * the data folder. Can also send it to an address that accepts JSON ({@code webhook}), to an MQTT
 * topic ({@code topic}) and to a program like sendmail ({@code mail}). Alerts that cannot be
 * delivered now are queued.
 */
public final class NotifyHandler implements RemediationHandler {
  public static final String NAME = "notify";
  public static final String FILE = "notifications.log";

  /**
   * At this size the file is renamed to {@code notifications.log.1}, which replaces the previous
   * one.
   */
  static final long FILE_BYTES_MAX = 262_144;

  private static final Logger LOG = LoggerFactory.getLogger(NotifyHandler.class);
  private static final int TEXT_BYTES_MAX = 512;
  private static final List<String> DESTINATION_KEYS = List.of("webhook", "topic", "mail");

  private final Path dataFolder;
  private final InstantSource clock;
  private final String node;
  private final AlertSink alertSink;
  private final String action;

  public NotifyHandler(
      Path dataFolder, InstantSource clock, String node, AlertSink alertSink, String action) {
    this.dataFolder = dataFolder;
    this.clock = clock;
    this.node = node;
    this.alertSink = alertSink;
    this.action = action;
  }

  /**
   * @param node the name of this node, which identifies the alert's origin
   * @param alertSink delivers alerts to external destinations
   */
  public NotifyHandler(Path dataFolder, InstantSource clock, String node, AlertSink alertSink) {
    this(dataFolder, clock, node, alertSink, "");
  }

  /**
   * Returns a copy bound to the named action, so that a delayed alert can report whether the
   * problem has been resolved.
   */
  public NotifyHandler forAction(String name) {
    return new NotifyHandler(dataFolder, clock, node, alertSink, name);
  }

  /** Returns the notification text if the action has no destination; otherwise empty. */
  public static Optional<String> textWithoutAddress(Map<String, String> parameters) {
    if (DESTINATION_KEYS.stream().anyMatch(parameters::containsKey)) {
      return Optional.empty();
    }
    return Optional.ofNullable(parameters.get("text"));
  }

  @Override
  public String run(SortedMap<String, String> parameters, boolean dryRun, long deadlineNanos)
      throws RemedyException {
    Parameters.rejectUnknown(parameters, "text", "webhook", "topic", "mail");
    String text = OneLine.of(Parameters.required(parameters, "text"), TEXT_BYTES_MAX);
    if (dryRun) {
      return OneLine.result("would notify: " + text);
    }
    LOG.warn("notify text=\"{}\"", text);
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    List<String> errors = new ArrayList<>();
    try {
      append(now + " " + text + "\n");
    } catch (IOException e) {
      // Continue with the other destinations, since the alert may be about this very disk being
      // full.
      errors.add("cannot write " + dataFolder.resolve(FILE));
    }
    // Prefix the node's name, because some services show only the text.
    Alert alert = new Alert(node, node + ": " + text, "", now, false);
    // Without a destination, the task's result carries the text if only space is missing.
    Path file = dataFolder.resolve(FILE);
    boolean accepted =
        textWithoutAddress(parameters).isPresent()
            && (Files.notExists(file)
                ? Files.isWritable(dataFolder)
                : Files.isRegularFile(file) && Files.isWritable(file));
    for (String destinationKey : DESTINATION_KEYS) {
      String to = parameters.get(destinationKey);
      if (to != null) {
        try {
          alertSink
              .send(destination(destinationKey, to), alert, action, deadlineNanos)
              .ifPresent(why -> errors.add(destinationKey + " waits: " + why));
          accepted = true;
        } catch (DeliveryException e) {
          errors.add(e.getMessage());
        }
      }
    }
    String errorText = String.join("; ", errors);
    if (!errors.isEmpty() && !accepted) {
      throw OneLine.failure("logged, but " + errorText);
    }
    // Succeed if any destination received the alert, because a retry would send it a duplicate.
    return OneLine.result("notified: " + text + (errors.isEmpty() ? "" : "; but " + errorText));
  }

  private static Destination destination(String destinationKey, String to) {
    return switch (destinationKey) {
      case "mail" ->
          new Destination(Destination.Kind.PROGRAM, to, Destination.MAIL, new TreeMap<>(), "");
      case "topic" -> Destination.of(Destination.Kind.TOPIC, to);
      default -> Destination.of(Destination.Kind.URL, to);
    };
  }

  private void append(String line) throws IOException {
    Path file = dataFolder.resolve(FILE);
    if (Files.exists(file) && Files.size(file) >= FILE_BYTES_MAX) {
      AtomicFile.rename(file, dataFolder.resolve(FILE + ".1"));
    }
    Files.writeString(
        file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
  }
}
