package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.node.Senders;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.web.DashboardAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Handles the API calls that list and test the alert destinations. */
final class AlertCalls {
  private static final String TEST_TEXT =
      "This is a test. Messages about silent machines arrive here.";

  private final FeatureContext node;
  private final AlertDispatcher dispatcher;
  private final Supplier<Optional<HeartbeatService>> heartbeat;

  AlertCalls(
      FeatureContext node,
      AlertDispatcher dispatcher,
      Supplier<Optional<HeartbeatService>> heartbeat) {
    this.node = node;
    this.dispatcher = dispatcher;
    this.heartbeat = heartbeat;
  }

  /** Handles {@code notices.list}. */
  Map<String, Object> list(Arguments arguments) {
    List<Map<String, Object>> rows = dispatcher.rows();
    rows.forEach(row -> addAdvice(row, "notices.to"));
    Optional<Map<String, Object>> alive = heartbeat.get().map(HeartbeatService::row);
    alive.ifPresent(row -> addAdvice(row, "notices.alive"));
    Senders senders =
        node.api().overview(false).map(Overview::senders).orElse(new Senders(List.of(), List.of()));
    return Documents.of("notices.list")
        .with("node", node.name().text())
        .with("running", node.isLive())
        .with("destinations", rows)
        .with("alive", alive)
        .with("waiting", AlertReport.longestQueue(rows))
        .with(senders)
        .withNonEmpty("command", node.isLive() ? "" : "echofield agent run")
        .with("silent_after_s", node.setting(AlertsModule.SILENT_AFTER) / 1_000);
  }

  private static void addAdvice(Map<String, Object> row, String setting) {
    if (row.containsKey("fault")) {
      row.put("next", AlertReport.advice(row, setting));
    }
  }

  /**
   * Handles {@code notices.test}: sends a message to each destination, and a heartbeat to the dead
   * man's switch.
   */
  Map<String, Object> test(Arguments arguments) {
    String name = node.name().text();
    if (!node.isLive()) {
      throw new CallRefusal(
          Exit.UNAVAILABLE, name + " is not running", "start it: echofield agent run");
    } else if (!dispatcher.hasDestinations() && heartbeat.get().isEmpty()) {
      throw new CallRefusal(
          Exit.FAILED, name + " sends no notices", "to set them up, see: echofield notices");
    }
    List<Map<String, Object>> rows =
        dispatcher.test(
            new Alert(
                name,
                TEST_TEXT,
                "",
                Instant.now(),
                false,
                DashboardAddress.link(node.setting(DashboardAddress.SETTING), List.of())));
    Optional<Map<String, Object>> alive = heartbeat.get().map(HeartbeatService::test);
    return Documents.of("notices.test")
        .with("node", name)
        .with(
            "accepted",
            Stream.concat(rows.stream(), alive.stream())
                .allMatch(row -> row.get("accepted").equals(true)))
        .with("destinations", rows)
        .with("alive", alive);
  }

  /** Returns where alerts go, for {@code status} and {@code overview}. */
  AlertFields destinations(Senders senders) {
    List<Map<String, Object>> rows = dispatcher.rows();
    boolean nobody = rows.isEmpty() && senders.preferReachable().isEmpty();
    AlertFields.Destinations notices =
        new AlertFields.Destinations(
            AlertReport.text(rows, senders),
            Documents.unlessEmpty(nobody ? "echofield notices" : ""),
            rows.stream().map(row -> row.get("to").toString()).toList(),
            AlertReport.longestQueue(rows));
    return new AlertFields(Optional.of(notices), Optional.empty());
  }
}
