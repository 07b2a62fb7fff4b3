package io.echofield.swarmkit.tools.it.commands;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.feature.history.HealthHistory;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stations had a tank level of 11, 20 days ago, and the base shows it. */
@Needs.Time
class YearIT {
  private static final long MONTH_SECONDS = Duration.ofDays(30).toSeconds();

  @TempDir Path folder;

  @Test
  @Shows({"P-7", "P-9", "P-10"})
  void theBaseFetchesTheYearUnaskedExceptOverAMeteredLink() throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "")) {
      writeOldLevel(fleet.file("station", "data"));
      writeOldLevel(fleet.file("van", "data"));
      fleet.join("station", "");
      String tank =
          "{topic: tank, unit: cm, critical: below 10, broker: 'mqtt://127.0.0.1:"
              + FreePort.find()
              + "'}";
      fleet.addChecks("station", "mqtt: {tank: " + tank + "}");
      fleet.join(
          "van",
          "",
          "{name: cell, metered: true, http: \"http://127.0.0.1:" + fleet.port() + "\"}");
      fleet.stop(BASE);
      Path config = fleet.file(BASE, "config.yaml");
      // The first daily fetch waits this long.
      Files.writeString(
          config, Files.readString(config).replace("sync: {", "sync: {max_age: 10s, "));
      fleet.start(BASE);
      fleet.start("van");
      fleet.awaitReachable("van", true);
      fleet.start("station");

      await("the base has fetched", OrderedFleet.TIMEOUT).until(() -> hasHours(fleet, "station"));
      fleet.stop("station");
      AnswerFields kept = month(fleet, "health.history", "station");
      assertThat(levels(kept)).containsExactly(11L);
      assertThat(kept.docs("scales").stream().filter(scale -> scale.flag("sensor")))
          .singleElement()
          .hasToString(
              "AnswerFields[fields={reading=tank, sensor=true, unit=cm, limits=[{state=critical, side=below, value=10}]}]");

      AnswerFields unpaid = month(fleet, "health.history", "van");
      assertThat(levels(unpaid)).isEmpty();
      assertThat(unpaid.docs("missing"))
          .singleElement()
          .matches(row -> row.text("command").endsWith("--on van --since 30d --fetch"));
      assertThat(levels(month(fleet, "health.fetch", "van"))).containsExactly(11L);
    }
  }

  private static AnswerFields month(OrderedFleet fleet, String call, String node) {
    return fleet.ask(
        call, Map.of("node", node, "reading", "tank", "since_s", MONTH_SECONDS, "wait_s", 30));
  }

  private static List<Long> levels(AnswerFields answer) {
    return answer.docs("points").stream().map(point -> point.number("low")).toList();
  }

  private static boolean hasHours(OrderedFleet fleet, String node) {
    Object key = fleet.agent(node).api().call("status", Map.of()).document().get("key");
    return Stream.ofNullable(fleet.file(BASE, "data/health-history/others/" + key).toFile().list())
        .flatMap(Stream::of)
        .anyMatch(name -> name.startsWith("hours-"));
  }

  private static void writeOldLevel(Path data) throws IOException {
    Files.createDirectories(
        data, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    try (HealthHistory history = new HealthHistory(data.resolve("health-history"))) {
      long then = System.currentTimeMillis() - Duration.ofDays(20).toMillis();
      history.add(then, 0, Findings.of(List.of(new Reading("tank", 11_000, HealthState.OK))));
    }
  }
}
