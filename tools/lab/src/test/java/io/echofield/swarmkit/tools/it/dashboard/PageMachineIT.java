package io.echofield.swarmkit.tools.it.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.feature.history.HealthHistory;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The page of a machine whose check has always given a warning. */
@Needs.Browser
class PageMachineIT extends InLab {
  @Test
  void itShowsTheBootAndTheWarningAndProblemsComeFirstOnAPhone() throws Exception {
    Findings damp =
        new Findings(
            List.of(new Reading("box_up", 1_000, HealthState.DEGRADED)),
            List.of(),
            new TreeMap<>());
    try (HealthHistory history = new HealthHistory(lab.data("van").resolve("health-history"))) {
      for (long minute = 0; minute < 30; minute++) {
        history.add(System.currentTimeMillis() - (30 - minute) * 60_000, minute * 60_000, damp);
      }
    }
    Path plugin =
        Files.writeString(folder.resolve("box"), "#!/bin/sh\necho WARNING damp; exit 1\n");
    Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwx------"));
    Path config =
        Files.writeString(
            folder.resolve("van.yaml"),
            "health: {checks: {plugin: {box: " + plugin + ", lid: " + plugin + "}}}\n");
    Lab.Node van = lab.agent("van", "--config", config.toString());
    assertThat(van.ask("node.list", Map.of()).docs("nodes"))
        .singleElement()
        .matches(row -> row.number("machine_uptime_s") > row.number("uptime_s"));

    try (PageBrowser browser = new PageBrowser(folder)) {
      browser.look(390, "light");
      browser.open(van.ask("page.link", Map.of()).text("link"));
      browser.show("node/van");
      browser.awaitText(".problems", "WARNING damp");
      browser.awaitText(".problem .further", "lid");
      browser.awaitText("[data-key=box_up]", "warning");
      assertThat(browser.texts(".facts dt")).contains("Up for", "System");
      assertThat(
              browser
                  .run("return document.querySelector('[data-key=box_up] .strip').outerHTML")
                  .toString())
          .contains("--degraded")
          .doesNotContain("--calm");
      String top = "return document.querySelector(arguments[0]).offsetTop";
      assertThat((Long) browser.run(top, ".problems"))
          .isLessThan((Long) browser.run(top, ".readings"));
      assertThat(browser.layoutFaults()).isEmpty();
      assertThat(browser.stumblingBlocks()).isEmpty();
    }
  }
}
