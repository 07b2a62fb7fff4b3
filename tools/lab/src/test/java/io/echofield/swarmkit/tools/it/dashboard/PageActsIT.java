package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * An operator's buttons on a phone. {@code -Dechofield.pictures=DIR} keeps a picture of each step.
 */
@Needs.Browser
class PageActsIT {
  private static final int PHONE = 390;

  private static final String SMALL_TARGETS =
      """
      return [...document.querySelectorAll('.act')].filter(each => each.checkVisibility())
        .filter(each => each.getBoundingClientRect().height < 44).map(each => each.innerText);
      """;

  private static final String BUTTONS_CUT_OFF =
      """
      return [...document.querySelectorAll('.selection .act')]
        .filter(each => each.getBoundingClientRect().right > innerWidth).length;
      """;

  private OrderedFleet fleet;
  private PageBrowser browser;
  private Path log;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    fleet = new OrderedFleet(folder, 2, "");
    fleet.join("van-1", "remediation: {mode: approve}\n");
    log = Files.writeString(folder.resolve("app.log"), "the pump has stalled\n");
    fleet.join("van-2", "accept: {logs: ['%s']}\n".formatted(log));
    fleet.awaitAll();
    browser = new PageBrowser(folder);
    browser.look(PHONE, 844, "light");
  }

  @AfterEach
  void stop() {
    try {
      browser.close();
    } finally {
      fleet.close();
    }
  }

  private String logIn() {
    String link = fleet.ask("page.login", Map.of("name", "phone")).text("link");
    browser.open(link);
    browser.awaitText("#login", "Logged in as phone");
    assertThat((String) browser.run("return location.href")).doesNotContain("login");
    return link;
  }

  private void inspect(String step) throws IOException {
    if (System.getProperty("echofield.pictures") != null) {
      browser.picture(Path.of(System.getProperty("echofield.pictures"), "act-" + step + ".png"));
    }
    assertThat(browser.layoutFaults()).as(step).isEmpty();
    assertThat(browser.stumblingBlocks()).as(step).isEmpty();
    assertThat((List<?>) browser.run(SMALL_TARGETS)).as(step).isEmpty();
  }

  private List<String> requests() {
    return fleet.ask("page.logins", Map.of()).docs("requests").stream()
        .map(row -> row.text("name") + " " + row.text("call") + " " + row.text("result"))
        .toList();
  }

  @Test
  void anOperatorApprovesWhatAReaderOnlySees() throws Exception {
    fleet.add("task add update-maps --on van-1");
    browser.open(fleet.ask("page.link", Map.of()).text("link"));
    browser.show("node/van-1");
    browser.awaitText("#view", "task approve");
    assertThat(browser.count("[data-act]")).isZero();

    String used = logIn();
    browser.show("node/van-1");
    inspect("waits");
    browser.run("const one = document.querySelector('.act.approve'); one.click(); one.click()");
    browser.awaitText("#outcome", "update-maps, done");
    inspect("approved");
    assertThat(fleet.runs()).containsExactly(1, 0);
    assertThat(requests()).containsExactly("phone task.approve accepted");

    fleet.ask("page.logout", Map.of("which", "phone"));
    browser.awaitText("#login", "is read-only");
    browser.open(used);
    browser.awaitText("#outcome", "was used");
    assertThat(browser.count("[data-act]")).isZero();
  }

  @Test
  @Gate
  void aScriptRunsOnTheChosenMachinesAndIsRetried() throws Exception {
    Path full = Files.createFile(fleet.file("van-2", "full"));
    assertThat(logIn()).contains("#login=");
    browser.click("#all");
    browser.awaitText(".selection", "3 machines selected");
    assertThat(browser.run(BUTTONS_CUT_OFF)).isEqualTo(0L);
    browser.tap("Run a script…");
    browser.awaitText("dialog", "On 2 machines");
    browser.awaitText("dialog", "base (does not have it)");
    browser.click("dialog input[value=van-1]");
    browser.awaitText("dialog", "On 1 machine");
    inspect("order");
    browser.tap("Run");
    browser.awaitText("#outcome", "update-maps failed on van-2");
    inspect("failed");

    Files.delete(full);
    browser.tap("Details");
    browser.awaitText(".output", "no space left");
    assertThat(browser.text(".log")).contains("van-2 reported the output above.");
    browser.tap("Retry…");
    browser.awaitText("dialog", "On van-2");
    browser.tap("Retry");
    browser.awaitText("#outcome", "update-maps, done");
    assertThat(fleet.runs()).containsExactly(0, 2);
  }

  @Test
  void aRunningJobIsStoppedFromTheList() throws Exception {
    Files.createFile(fleet.file("van-2", "hold"));
    String id = fleet.ask("task.add", Map.of("action", "update-maps", "on", "van-2")).text("id");
    assertThat(logIn()).contains("#login=");
    browser.show("tasks");
    browser.tap("Stop…");
    browser.awaitText("dialog[open]", "Stop update-maps?");
    browser.tap("Stop");
    browser.awaitText("[data-key='" + id + "']", "cancelled");
  }

  @Test
  void aMachineIsPausedByKeyboardAndResumed() throws Exception {
    assertThat(logIn()).contains("#login=");
    browser.show("node/van-2");
    browser.run("document.querySelector('.act.pause').focus()");
    browser.press(Keys.ENTER);
    browser.awaitText("dialog", "Pause van-2?");
    browser.press(Keys.ESCAPE);
    await(OrderedFleet.TIMEOUT).until(() -> browser.count("dialog[open], .busy") == 0);
    assertThat(requests()).isEmpty();

    browser.press(Keys.ENTER);
    browser.awaitText("dialog[open]", "Pause van-2?");
    inspect("pause");
    browser.tap("Pause");
    browser.show("fleet?search=paused");
    browser.awaitText(".nodes", "paused");
    assertThat(browser.texts(".nodes .name")).containsExactly("van-2");
    browser.show("node/van-2");
    browser.tap("Resume");
    browser.tap("Away until…");
    browser.tap("Mark as away");
    browser.tap("It is back");
    browser.awaitText("#outcome", "expected to report again");
    assertThat(requests())
        .containsExactly(
            "phone node.back accepted",
            "phone node.away accepted",
            "phone agent.resume accepted",
            "phone agent.pause accepted");
  }

  @Test
  void aLogIsFetchedAndShown() {
    assertThat(logIn()).contains("#login=");
    browser.show("node/van-2");
    browser.tap("Fetch a log…");
    browser.awaitText("dialog[open]", "Fetch a log from van-2");
    browser.run("document.querySelector('dialog input').value = arguments[0]", log.toString());
    browser.tap("Fetch");

    browser.awaitText(".detail", "the pump has stalled");
    assertThat(browser.text("h1")).startsWith("Log of " + log);
  }
}
