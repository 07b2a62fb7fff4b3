package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.LongOnly;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes pictures of the dashboard; {@code -Dechofield.pictures=DIR} says where the files go. */
@Needs.Browser
@LongOnly
class PagePicturesIT {
  private final Path pictures =
      Path.of(System.getProperty("echofield.pictures", "target/pictures"));

  @Test
  void picturesForTheManual(@TempDir Path folder) throws Exception {
    try (Lab lab = new Lab(folder);
        PageBrowser browser = new PageBrowser(folder)) {
      PageScene scene = new PageScene(lab, 12, true);
      scene.settle(true);
      browser.look(1_320, 740, "light");
      browser.open(scene.base().ask("page.link", Map.of()).text("link"));
      browser.picture(pictures.resolve("page-fleet.png"));
      browser.look(900, 752, "dark");
      browser.show("map");
      browser.picture(pictures.resolve("page-map.png"));
      browser.look(390, 844, "light");
      browser.show("fleet");
      browser.picture(pictures.resolve("page-fleet-phone.png"));
    }
  }

  @Test
  @Needs.Root
  @Needs.Mosquitto
  void dataAndChartsFitWithThreeStationsAndWithAHundred(@TempDir Path folder) throws Exception {
    try (Lab lab = new Lab(folder);
        DataScene scene = new DataScene(lab);
        PageBrowser browser = new PageBrowser(folder)) {
      for (int size : List.of(3, Integer.getInteger("echofield.stations", 100))) {
        scene.grow(size);
        browser.open(scene.fleet().ask("page.link", Map.of()).text("link"));
        browser.show("data");
        browser.awaitText(".visits", "Overdue");
        await("all is counted", OrderedFleet.TIMEOUT)
            .until(() -> !browser.text(".data-view").contains("counted"));
        take(browser, size + "-data", "data");
        take(browser, size + "-fleet", "fleet");
        take(browser, size + "-month", "node/well?reading=tank&span=month");
        take(browser, size + "-year", "node/ridge?reading=tank&span=year");
        timeTheYear(browser);
      }
    }
  }

  private void take(PageBrowser browser, String name, String view) throws IOException {
    for (int width : List.of(390, 1_440)) {
      for (String colours : List.of("light", "dark")) {
        browser.look(width, colours);
        browser.show("log");
        show(browser, view);
        browser.wholePicture(pictures.resolve(name + "-" + width + "-" + colours + ".png"), width);
        assertThat(browser.layoutFaults()).as("%s at %s", name, width).isEmpty();
      }
    }
  }

  private static void show(PageBrowser browser, String view) {
    browser.show(view);
    await("the chart", OrderedFleet.TIMEOUT)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> !view.contains("reading=") || browser.count(".chart canvas") == 1);
  }

  /** The page remembers only the last chart, so each year is asked for again. */
  private static void timeTheYear(PageBrowser browser) {
    for (int round = 0; round < 3; round++) {
      show(browser, "node/ridge?reading=tank&span=day");
      browser.show("log");
      long start = System.nanoTime();
      show(browser, "node/ridge?reading=tank&span=year");
      System.out.println("a year's chart: " + (System.nanoTime() - start) / 1_000_000 + " ms");
    }
  }
}
