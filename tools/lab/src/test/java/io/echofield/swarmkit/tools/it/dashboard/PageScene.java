package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.core.health.HealthState.CRITICAL;
import static io.echofield.swarmkit.core.health.HealthState.DEGRADED;
import static io.echofield.swarmkit.core.health.HealthState.OK;
import static io.echofield.swarmkit.testing.Waits.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.PageMachines;
import io.echofield.swarmkit.tools.it.harness.PageMachines.Machine;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A real node that hears a fleet with varied readings in two folders. Two tasks wait for {@code
 * van-2}, {@code ws-04} has an older build, {@code van-1} was down some hours ago, and the ships
 * are away. On a bad day some machines have problems.
 */
final class PageScene {
  private static final List<String> FIRST =
      List.of("van-1 van-2 barn-3 ws-04 ship-aurora pump-1 pump-2 rover-1 ship-petrel".split(" "));
  private static final List<String> FURTHER = List.of("ws-", "barn-", "van-", "buoy-");
  private static final List<String> SITES = List.of("harbour", "hills", "coast");
  private static final List<String> LINKS = List.of("mast", "ridge");
  private static final Duration ABSENCE = Duration.ofHours(9);

  private final PageMachines machines = new PageMachines("north", "base");
  private final Lab lab;
  private final int size;
  private final Lab.Node base;
  private final String build;

  /** Returns when the node has heard all machines. {@code size} counts the node too. */
  PageScene(Lab lab, int size, boolean isBadDay) throws IOException, InterruptedException {
    this.lab = lab;
    this.size = size;
    String config =
        """
        topic_root: north
        labels: {site: harbour}
        health: {checks: {load: {degraded: 500, critical: 600}, disk: {degraded: 0.2, critical: 0.1}, service: {logger: %s within 7d}}}
        sync: {interval: 5s}
        notices: {to: {topic: alarms/north}}
        links: [{name: mast, files: mast}, {name: ridge, files: ridge}]
        """
            .formatted(Files.createFile(lab.folder().resolve("logger.log")));
    Path file = Files.writeString(lab.folder().resolve("echo_config.yaml"), config);
    Lab.Node first = start(file);
    build = first.ask("overview", Map.of()).text("version");
    first.stop();
    // What a node finds in a folder at its start has the age of its file.
    for (int i = 0; i < size - 1; i++) {
      tell(i, isBadDay);
    }
    writeEvents();
    base = start(file);
    await("all are heard", Lab.START_MAX).until(() -> nodes().size() == size);
    report(isBadDay);
    base.ask("task.add", Map.of("action", "collect-diagnostics", "on", "van-2"));
    base.ask(
        "task.add",
        Map.of("action", "notify", "on", "van-2", "params", Map.of("text", "call home")));
    String until = Instant.now().plus(Duration.ofDays(3)).toString();
    for (int i = 0; i < size - 1; i++) {
      if (isAway(i)) {
        base.ask("node.away", Map.of("node", name(i), "until", until));
      }
    }
  }

  private Lab.Node start(Path config) throws IOException {
    for (String link : LINKS) {
      machines.forgetAgent(lab.folder().resolve(link));
    }
    Lab.Node node = lab.agent("base", "--config", config.toString());
    for (String link : LINKS) {
      await("it reports on " + link, Lab.START_MAX)
          .until(() -> machines.canBegin(lab.folder().resolve(link)));
    }
    return node;
  }

  Lab.Node base() {
    return base;
  }

  /** Lets the machines that are there report again. */
  void report(boolean isBadDay) throws IOException {
    for (int i = 0; i < size - 1; i++) {
      if (!isAway(i)) {
        tell(i, isBadDay);
      }
    }
  }

  /** Returns once all machines that are there have reported the same tasks as the node. */
  void settle(boolean isBadDay) {
    await("all have the same tasks", Lab.START_MAX)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          report(isBadDay);
          return nodes().stream()
                  .filter(node -> !node.has("away_until"))
                  .map(node -> node.text("ledger"))
                  .distinct()
                  .count()
              == 1;
        });
  }

  private List<AnswerFields> nodes() {
    return base.ask("overview", Map.of()).docs("nodes");
  }

  private static String name(int i) {
    return i < FIRST.size() ? FIRST.get(i) : FURTHER.get(i % FURTHER.size()) + (i + 1);
  }

  private static boolean isAway(int i) {
    return name(i).startsWith("ship-");
  }

  private void tell(int i, boolean isBadDay) throws IOException {
    Machine machine = isBadDay ? unwell(well(i)) : well(i);
    Path link = lab.folder().resolve(LINKS.get(i % 3 == 1 ? 1 : 0));
    machines.tell(link, machine, isAway(i) ? ABSENCE : Duration.ZERO);
  }

  private Machine well(int i) {
    Random random = new Random(1_000L * i + 7);
    String name = name(i);
    String version = name.equals("ws-04") ? "0.4.0" : build;
    Machine machine =
        new Machine(name, List.of(), Map.of("site", SITES.get(i % SITES.size())), version)
            .with("disk_free_pct", name.equals("barn-3") ? 16 : 30 + random.nextInt(60), OK)
            .with("mem_pct", 15 + random.nextInt(55), OK)
            .with("load1", random.nextInt(150) / 100.0, OK)
            .with("temp_c", 35 + random.nextInt(25), OK)
            .with("logger_up", 1, OK);
    return name.matches("(van|rover|buoy)-.*")
        ? machine.with("battery_pct", 45 + random.nextInt(55), OK).with("gpsd_up", 1, OK)
        : machine;
  }

  private static Machine unwell(Machine machine) {
    return switch (machine.name()) {
      case "barn-3" -> machine.with("disk_free_pct", 2, CRITICAL);
      case "van-2" -> machine.with("battery_pct", 18, DEGRADED);
      case "van-1", "rover-1" -> machine.with("gpsd_up", 0, CRITICAL);
      case "barn-10" -> machine.with("temp_c", 84, DEGRADED);
      case "van-15" -> machine.with("mem_pct", 93, DEGRADED);
      case "buoy-16" -> machine.with("undervoltage", 1, DEGRADED);
      case "ws-17" -> machine.with("load1", 9.4, DEGRADED);
      case "barn-18" -> machine.with("logger_up", 0, CRITICAL);
      case "barn-22" -> machine.with("swap_pct", 71, DEGRADED);
      default -> machine;
    };
  }

  /** Gives the node the event log of a day that it has not lived through. */
  private void writeEvents() throws IOException {
    List<String> lines = new ArrayList<>();
    event(lines, 30 * 60, "ok", "base", "base started.");
    for (int i = 0; i < Math.min(size - 1, 100); i++) {
      event(lines, 29 * 60, "ok", name(i), name(i) + " is new here.");
    }
    event(lines, 14 * 60, "degraded", "van-2", "van-2 is at 82 °C.");
    event(lines, 13 * 60, "ok", "van-2", "van-2 is well again after 1 h.");
    event(lines, 10 * 60, "offline", "van-1", "van-1 is gone.");
    for (String ship : List.of("ship-aurora", "ship-petrel")) {
      if (FIRST.indexOf(ship) < size - 1) {
        event(lines, ABSENCE.toMinutes(), "silent", ship, ship + " is silent.");
      }
    }
    event(lines, 7 * 60, "ok", "van-1", "van-1 is back after 3 h.");
    Files.write(lab.data("base").resolve("events/events.jsonl"), lines);
  }

  private static void event(
      List<String> lines, long minutesAgo, String state, String node, String text)
      throws IOException {
    String time = Instant.now().minus(Duration.ofMinutes(minutesAgo)).toString();
    lines.add(
        JSON.std.asString(
            Map.of(
                "id",
                lines.size() + 1,
                "time",
                time,
                "state",
                state,
                "nodes",
                List.of(node),
                "text",
                text,
                "over",
                text.contains(" after "))));
  }
}
