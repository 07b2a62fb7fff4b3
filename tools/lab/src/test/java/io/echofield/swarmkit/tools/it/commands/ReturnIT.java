package io.echofield.swarmkit.tools.it.commands;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.feature.history.HealthHistory;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A van returns and leaves again. */
@Needs.Browser
class ReturnIT extends InLab {
  private static final String HOSTILE = "<img src=x onerror=alert(1)> is gone";

  /** A node is away after four of these. */
  private static final int MAX_AGE_SECONDS = 2;

  @Shows({"P-1", "P-5"})
  @Test
  void theHistoryOfAReturnedNodeStaysOnTheBase() throws Exception {
    writeThreeDays(lab.data("van"));
    Lab.Node van = start("van");
    Lab.Node base = start("base");
    await("the van is heard", Lab.START_MAX).until(() -> isThere(base, "van"));
    van.stop();
    long leftNanos = System.nanoTime();

    Duration away = Duration.ofSeconds(4 * MAX_AGE_SECONDS);
    await().until(() -> System.nanoTime() - leftNanos > away.toNanos());

    van = start("van");
    String key = van.ask("status", Map.of()).text("key");
    Path copy = lab.data("base").resolve("health-history/others/" + key);
    Path wanted = copy.resolve("wanted");
    // That file exists only until the history is fetched.
    await("the base notices", Lab.START_MAX).until(() -> hasAbsence(copy));
    base.kill9();
    Lab.Node again = start("base");
    try (PageBrowser browser = new PageBrowser(folder)) {
      await("the base has all", Lab.START_MAX).until(() -> !Files.exists(wanted));
      van.kill9();

      Lab.Result shown = lab.run("health", "history", "--on", "van", "-n", "base");
      assertThat(shown.out()).as("%s", shown).contains("web_up", "critical", HOSTILE, "away");
      assertThat(again.taskIds()).isEmpty();

      browser.open(again.ask("page.link", Map.of()).text("link"));
      browser.show("node/van");
      browser.awaitText(".days", HOSTILE);
      assertThat(browser.text(".days")).contains("Out of contact for");
      assertThat(browser.count(".readings .day")).as("lines of past readings").isPositive();
      browser.show("node/van?reading=mem_pct");
      await("the chart").until(() -> browser.count(".chart canvas") == 1);
      for (int width : List.of(360, 1440)) {
        browser.resize(width);
        assertThat(browser.layoutFaults()).isEmpty();
        browser.wholePicture(Path.of("target/page/returned-" + width + ".png"), width);
      }
      assertThat(browser.stumblingBlocks()).isEmpty();
    }
  }

  private static void writeThreeDays(Path data) {
    long now = System.currentTimeMillis();
    long cycleMillis = 600_000;
    try (HealthHistory history = new HealthHistory(data.resolve("health-history"))) {
      for (int i = 0; i < 432; i++) {
        boolean down = i >= 200 && i < 212;
        List<Reading> readings =
            List.of(
                new Reading("mem_pct", 20_000 + 100L * i, HealthState.OK),
                new Reading(
                    "web_up", down ? 0 : 1_000, down ? HealthState.CRITICAL : HealthState.OK));
        history.add(
            now - (432 - i) * cycleMillis,
            i * cycleMillis,
            new Findings(readings, List.of(), new TreeMap<>(Map.of("web_up", HOSTILE))));
      }
    }
  }

  private static boolean hasAbsence(Path copy) {
    return Stream.ofNullable(copy.toFile().list())
        .flatMap(Stream::of)
        .anyMatch(name -> name.startsWith("away-"));
  }

  private static boolean isThere(Lab.Node node, String peer) {
    return List.of("ok", "degraded", "critical").contains(node.sees(peer));
  }

  private Lab.Node start(String name) throws IOException {
    return lab.agent(
        name,
        "--sync-path",
        folder.resolve("shared").toString(),
        "--sync-interval",
        "1",
        "--health-interval",
        "1",
        "--max-sync-age",
        MAX_AGE_SECONDS + "s");
  }
}
