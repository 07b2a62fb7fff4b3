package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hung scheduled run on the dashboard. {@code -Dechofield.pictures=DIR} keeps pictures. */
@Needs.Browser
class PageCancelIT {
  @Test
  void aLongRunLeadsToItsTaskWhichIsCancellingUntilItsMachineConfirms(@TempDir Path folder)
      throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "");
        PageBrowser browser = new PageBrowser(folder)) {
      fleet.join("van-1", "schedules: [{do: update-maps, every: 2s}]\n");
      Files.createFile(fleet.file("van-1", "hold"));
      fleet.awaitAll();
      String run =
          await(OrderedFleet.TIMEOUT)
              .until(
                  () -> fleet.ask("schedule.list", Map.of()).docs("schedules"),
                  rows -> rows.stream().anyMatch(row -> row.has("task")))
              .get(0)
              .text("task");

      browser.open(fleet.ask("page.link", Map.of()).text("link"));
      browser.show("schedules");
      browser.awaitText(".schedules", "See or cancel this run");
      look(browser, "schedule");

      fleet.stop("van-1");
      fleet.ask("task.cancel", Map.of("id", run));
      browser.click(".schedules .why a");
      browser.awaitText(".detail", "cancelling");
      browser.awaitText(".detail", "has not confirmed");
      look(browser, "cancelling");
    }
  }

  private static void look(PageBrowser browser, String name) throws Exception {
    for (int width : List.of(390, 1_440)) {
      browser.resize(width);
      assertThat(browser.layoutFaults()).isEmpty();
      if (System.getProperty("echofield.pictures") != null) {
        browser.wholePicture(
            Path.of(System.getProperty("echofield.pictures"), name + "-" + width + ".png"), width);
      }
    }
  }
}
