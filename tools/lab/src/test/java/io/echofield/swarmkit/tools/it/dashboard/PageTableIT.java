package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The first screen of a {@link PageScene} on a bad day. */
@Needs.Browser
class PageTableIT extends InLab {
  private static final String NAMES = ".nodes .name";

  private static final String ROWS_IN_SIGHT =
      """
      return [...document.querySelectorAll('.nodes tbody tr')]
        .filter(row => row.getBoundingClientRect().bottom <= innerHeight).length;
      """;

  /** These machines cannot report actions, so the page gets that one answer from the test. */
  private static final String OFFER_RESTARTS =
      """
      const real = fetch;
      const service = {name: 'service', allowed: 'logger or gpsd', needed: true};
      const actions = [{action: 'restart', order: true, parameters: [service]}];
      window.asked = new Set();
      window.fetch = async (path, options) => path === 'act/task.actions'
        ? asked.add(options.body) && Response.json({actions})
        : real(path, options);
      """;

  @Test
  void theFirstScreenAnswersTheUsualQuestions() throws Exception {
    PageScene scene = new PageScene(lab, 30, true);
    try (PageBrowser browser = new PageBrowser(lab.folder())) {
      browser.look(1_440, "light");
      scene.report(true);
      browser.open(scene.base().ask("page.login", Map.of("name", "desk")).text("link"));
      browser.awaitText(".problems", "gpsd is down on rover-1 and van-1.");
      assertThat(browser.count(".problem")).isGreaterThanOrEqualTo(9);
      assertThat((Long) browser.run(ROWS_IN_SIGHT)).isGreaterThanOrEqualTo(10);
      assertThat(browser.texts(".glance dd"))
          .satisfiesExactly(
              disk -> assertThat(disk).isEqualTo("barn-3 98%"),
              build -> assertThat(build).isEqualTo("ws-04 0.4.0"),
              tasks -> assertThat(tasks).contains("van-2", "notify", "collect-diagnostics"),
              down -> assertThat(down).matches("van-1 \\d\\d:\\d\\d to \\d\\d:\\d\\d.*"));
      assertThat(browser.texts("td.c-build"))
          .contains("older: 0.4.0")
          .noneMatch(version -> version.contains("+"));
      assertThat(browser.texts(".old .name")).contains("ship-aurora", "ship-petrel");
      assertThat(browser.texts("td.c-measured")).anyMatch(age -> age.matches("\\d+.h ago"));
      assertThat(browser.stumblingBlocks()).isEmpty();

      browser.tap("Battery");
      awaitNames(browser, names -> names.get(0).equals("van-2"));
      browser.tap("Battery");
      awaitNames(browser, names -> names.indexOf("van-2") > 1);
      assertThat(browser.texts(NAMES).indexOf("van-2"))
          .as("machines without a battery stay last")
          .isEqualTo((int) browser.count("td.c-battery:not(:empty)") - 1);

      browser.run(OFFER_RESTARTS);
      browser.click("#all");
      browser.tap("Run a script…");
      browser.awaitText("dialog[open]", "On 30 machines");
      assertThat(browser.run("return asked.size")).isEqualTo(30L);
      browser.tap("Back");
      browser.tap("Restart a service…");
      browser.awaitText("dialog[open]", "Restart a service on these machines");
      assertThat(browser.run("return document.querySelector('[name=param-service]').value"))
          .isEqualTo("gpsd");
      browser.tap("Back");
      browser.show("node/van-1");
      browser.tap("Restart a service…");
      browser.awaitText("dialog[open]", "Restart a service on van-1");
      assertThat(browser.run("return document.querySelector('dialog select').value"))
          .isEqualTo("gpsd");
      browser.tap("Back");

      browser.show("fleet?search=pump-1");
      browser.tap("Away until…");
      browser.awaitText("dialog", "Mark pump-1 as away");
      browser.tap("Back");
      browser.show("fleet?search=older");
      awaitNames(browser, List.of("ws-04")::equals);
      browser.show("fleet");
      browser.awaitText(".selection", "30 machines selected");
    }
  }

  private static void awaitNames(PageBrowser browser, Predicate<List<String>> condition) {
    await(Lab.START_MAX).until(() -> browser.texts(NAMES), condition);
  }
}
