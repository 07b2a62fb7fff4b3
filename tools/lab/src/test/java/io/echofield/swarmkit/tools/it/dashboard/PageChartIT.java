package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The base draws the past of a tank whose sensor and station are both silent now. */
@Needs.Browser
class PageChartIT {
  /** Returns the days before now on which the chart's line is broken. */
  private static final String BREAKS =
      """
      const [times, , , means] = document.querySelector('.chart').plot.data;
      return times.filter((_, i) => means[i] === null).map((time) => Math.round((Date.now() / 1000 - time) / 86400));
      """;

  @TempDir Path folder;

  @Test
  void aMonthAndAYearHaveLimitsExtremesGapsAndATable() throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "");
        PageBrowser browser = new PageBrowser(folder)) {
      LevelHistory.write(fleet.file("hut", "data"), 60, 2, 0);
      fleet.join("hut", "");
      String tank =
          "{topic: tank, unit: cm, critical: below 10, broker: 'mqtt://127.0.0.1:%s'}"
              .formatted(FreePort.find());
      fleet.addChecks("hut", "mqtt: {tank: " + tank + "}");
      fleet.awaitAll();
      fleet.ask("health.history", Map.of("node", "hut", "since_s", 365 * 86_400, "wait_s", 40));
      fleet.stop("hut");
      fleet.awaitReachable("hut", false);

      browser.look(390, "light");
      browser.open(fleet.ask("page.link", Map.of()).text("link"));
      browser.show("node/hut?reading=tank");
      browser.awaitText(".large", "No value is known for the last day.");
      browser.click(".spans a[href$=month]");
      await("the chart", OrderedFleet.TIMEOUT).until(() -> browser.count(".chart canvas") == 1);
      assertThat(facts(browser))
          .contains("Lowest 4 cm", "Highest 80 cm", "critical below 10 cm", "Gaps 3 days from");
      assertThat(browser.run(BREAKS)).isEqualTo(List.of(15L, 2L));
      inspect(browser, "month", 390);

      String address = (String) browser.run("return document.querySelector('[download]').href");
      String table = URLDecoder.decode(address.split(",", 2)[1], StandardCharsets.UTF_8);
      List<String> typed =
          fleet.type("health history tank --on hut --since 30d -o csv").out().lines().toList();
      assertThat(typed.get(0)).isEqualTo("from,to,low,mean,high,state");
      assertThat(typed).anyMatch(row -> row.matches("([0-9-]+T[0-9:.]+,){2}4,[0-9.,]+critical"));
      // The first hour may have left the month meanwhile.
      assertThat(table.lines().toList())
          .startsWith(typed.get(0))
          .endsWith(typed.get(1), typed.subList(2, typed.size()).toArray(String[]::new));

      browser.look(1_440, "dark");
      browser.show("node/hut?reading=tank&span=year");
      await("the year", OrderedFleet.TIMEOUT)
          .until(() -> facts(browser).contains("Highest 120 cm"));
      inspect(browser, "year", 1_440);
    }
  }

  private static String facts(PageBrowser browser) {
    return browser.text(".large").replaceAll("[\\s\u00a0]+", " ");
  }

  private static void inspect(PageBrowser browser, String name, int width) throws IOException {
    assertThat(browser.layoutFaults()).isEmpty();
    assertThat(browser.stumblingBlocks()).isEmpty();
    browser.wholePicture(Path.of("target/page/chart-" + name + ".png"), width);
  }
}
