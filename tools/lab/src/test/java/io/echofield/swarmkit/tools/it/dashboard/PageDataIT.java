package io.echofield.swarmkit.tools.it.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The view Data, beside the base's disk and {@code file list}. */
@Needs.Browser
class PageDataIT {
  private static final String MARKUP = "<img src=x>";

  /** Returns the reasons for visiting two stations whose problems are merged into one. */
  private static final String VISIT_REASONS =
      """
      const nodes = ['a', 'b'].map((node) => ({node, state: 'offline', visit_state: 'degraded'}));
      const problems = [{nodes: ['a', 'b'], details: ['same-problem'], what: 'a is busy.'}];
      const script = document.querySelector('script[type=module]').src;
      return import(new URL('visits.js', script)).then(({visitsOf}) =>
        visitsOf({nodes, problems}, [], new Map()).map(({reasons}) => reasons[0].text));
      """;

  @TempDir Path folder;

  @Test
  void anOwnerSeesWhatIsAtHomeAndWhereToGo() throws Exception {
    Path camera = Files.createDirectories(folder.resolve("camera"));
    Instant now = Instant.now();
    for (int daysAgo : List.of(6, 5, 2, 1)) {
      Path picture = Files.write(camera.resolve(daysAgo + ".jpg"), new byte[1_000 + daysAgo]);
      Files.setLastModifiedTime(picture, FileTime.from(now.minus(Duration.ofDays(daysAgo))));
    }
    Path collected = folder.resolve("collected");
    try (OrderedFleet fleet =
            new OrderedFleet(folder, 1, "collected: {folder: '%s'}\n".formatted(collected));
        PageBrowser browser = new PageBrowser(folder)) {
      browser.look(390, "light");
      browser.open(fleet.ask("page.link", Map.of()).text("link"));
      browser.show("data");
      browser.awaitText("#view", "config share");
      inspect(browser);

      fleet.join("hut", "collect: [{folder: '%s', settle: 1s}]\n".formatted(camera));
      fleet.awaitAll();
      browser.awaitText(".sources", "4 files");
      browser.awaitText(".head", "4 files, 4.01");
      browser.awaitText("h1", "All data is at home.");
      assertThat(browser.count(".bars .data")).isEqualTo(4);
      assertThat(browser.text(".gaps")).matches("No data: (.*, )?\\d+ \\w+ to \\d+ \\w+");
      assertThat(browser.count(".visits")).isZero();
      assertThat(fleet.type("file list").out())
          .containsPattern("hut/camera +4 +4(\\.0)? kB +##__##_?\\. +now")
          .contains(collected + " has ");

      Files.delete(collected.resolve("hut/camera/2.jpg"));
      fleet.stop("hut");
      fleet.awaitReachable("hut", false);
      fleet.ask(
          "task.add",
          Map.of(
              "action",
              "run-command",
              "on",
              "hut",
              "unchecked",
              true,
              "params",
              Map.of("command", MARKUP)));
      browser.awaitText(".visits", "1 task waits for it: " + MARKUP);
      browser.awaitText(".head", "3 files, 3.01");
      assertThat(browser.text("h1")).startsWith("All data until ");
      assertThat(browser.count(".bars .moved")).isOne();
      assertThat(browser.count("#view img")).isZero();
      inspect(browser);

      browser.resize(1_440);
      inspect(browser);
      browser.show("node/hut");
      browser.awaitText(".sources", "3 files");
      inspect(browser);

      assertThat(browser.run(VISIT_REASONS))
          .isEqualTo(List.of("a is busy.", "It has the same problem as a: a is busy."));

      assertThat(fleet.type("swarm remove hut --yes").exit()).isZero();
      browser.show("data");
      browser.awaitText(".sources", "Removed from the swarm (as of ");
      browser.awaitText(".head", "3 files, 3.01");
      assertThat(browser.text("h1")).endsWith("A removed station may have had more.");
      inspect(browser);

      Files.move(collected.resolve("hut"), folder.resolve("archive"));
      browser.awaitText("h1", "knows of no collected data");
    }
  }

  private static void inspect(PageBrowser browser) {
    assertThat(browser.layoutFaults()).isEmpty();
    assertThat(browser.stumblingBlocks()).isEmpty();
  }
}
