package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.testing.LongOnly;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import io.echofield.swarmkit.tools.it.harness.PageMachines;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** The web page of a node with 10,000 tasks that hears 199 machines, in a browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Needs.Browser
class PageIT {
  private static final int TASKS = 10_000;
  private static final int MACHINES = 200;
  private static final String HOSTILE = "<img src=x onerror=alert(1)>";

  /** Three times what the first view fetches and builds; all tasks would be far more. */
  private static final long FIRST_VIEW_BYTES_MAX = 500_000;

  private static final long FIRST_VIEW_ELEMENTS_MAX = 3_000;

  private static final String BYTES_UNTIL_SHOWN =
      """
      const shown = performance.getEntriesByName('shown')[0].startTime;
      return performance.getEntriesByType('resource')
        .filter(each => each.responseEnd <= shown)
        .reduce((sum, each) => sum + each.decodedBodySize, 0);
      """;

  private static final List<String> VIEWS =
      List.of(
          "fleet",
          "data",
          "map",
          "tasks",
          "tasks?status=cancelled",
          "ledger",
          "log",
          "node/hills-07");

  /** A word without a place to break. */
  private static final String LONG_WORD = "/srv" + "/folder".repeat(14);

  @TempDir static Path folder;

  private final PageMachines machines = new PageMachines("swarm", "base");
  private final List<PageMachines.Machine> others = others();
  private Lab lab;
  private Lab.Node base;
  private Path drop;
  private String link;
  private PageBrowser browser;

  @BeforeAll
  void open() throws Exception {
    lab = new Lab(folder);
    drop = folder.resolve("swarm_sync");
    try (PageTasks filled = new PageTasks(folder, lab.data("base"), drop)) {
      awaitBeacon();
      tellAll();
      await("all are heard", Lab.START_MAX)
          .until(() -> filled.ask("overview", Map.of()).docs("nodes").size() == MACHINES);
      filled.add(tasks());
      AnswerFields task =
          filled.ask("task.add", Map.of("action", "notify", "on", others.get(0).name()));
      String reason = "no room in " + LONG_WORD;
      filled.ask("task.cancel", Map.of("id", task.text("id"), "reason", reason));
    }
    base = start();
    await("all have the same tasks", Lab.START_MAX)
        .until(() -> {
          tellAll();
          return isEven();
        });
    link = base.ask("page.link", Map.of()).text("link");
    browser = new PageBrowser(folder);
  }

  /** A machine that sends nothing for a minute is suspect, and these send only when told. */
  @BeforeEach
  void hearAllAgain() throws IOException {
    Instant sent = Instant.now().minusSeconds(2);
    tellAll();
    await("all are heard again", Lab.START_MAX).until(() -> heardSince(sent) >= MACHINES);
  }

  private long heardSince(Instant time) {
    long seconds = Duration.between(time, Instant.now()).toSeconds();
    return base.ask("overview", Map.of()).docs("nodes").stream()
        .filter(node -> node.number("age_s") <= seconds)
        .count();
  }

  @BeforeEach
  void widen() {
    browser.look(1_440, "light");
  }

  @AfterAll
  void close() {
    if (browser != null) {
      browser.close();
    }
    lab.close();
  }

  /** Returns when it runs and has told the folder how it is. */
  private Lab.Node start() throws IOException {
    machines.forgetAgent(drop);
    Lab.Node node = lab.agent("base", "--sync-path", drop.toString(), "--sync-interval", "1");
    awaitBeacon();
    return node;
  }

  private static List<PageMachines.Machine> others() {
    List<PageMachines.Machine> all = new ArrayList<>();
    for (String site : List.of("coast", "hills", "plain")) {
      for (int i = 1; all.size() < MACHINES - 1 && i <= (MACHINES + 2) / 3; i++) {
        all.add(PageMachines.Machine.well(Texts.format("%s-%02d", site, i), Map.of("site", site)));
      }
    }
    PageMachines.Machine hot = all.get(80);
    all.set(80, hot.with("temp_c", 96, HealthState.CRITICAL));
    for (int i = 190; i < all.size(); i++) {
      PageMachines.Machine far =
          PageMachines.Machine.well("weather-mast-upper-valley-" + i, Map.of());
      all.set(i, far.with("battery_pct", 18, HealthState.DEGRADED));
    }
    all.set(3, new PageMachines.Machine("coast-04", List.of(), Map.of("site", HOSTILE), "1"));
    return all;
  }

  private void tellAll() throws IOException {
    for (PageMachines.Machine machine : others) {
      machines.tell(drop, machine);
    }
  }

  /** All machines are heard, and have the same tasks. */
  private boolean isEven() {
    List<AnswerFields> nodes = base.ask("overview", Map.of()).docs("nodes");
    return nodes.size() == MACHINES
        && nodes.stream().map(node -> node.text("ledger")).distinct().count() == 1;
  }

  private void awaitBeacon() {
    await("the agent tells the folder", Lab.START_MAX).until(() -> machines.canBegin(drop));
  }

  /** For machines that never do them, so that nothing changes while the page is looked at. */
  private List<Map<String, Object>> tasks() {
    List<Map<String, Object>> tasks = new ArrayList<>();
    for (int i = 0; i < TASKS; i++) {
      tasks.add(
          Map.of(
              "action", i % 3 == 0 ? "collect-diagnostics" : "notify",
              "on", others.get(i % others.size()).name(),
              "params", i % 3 == 0 ? Map.of() : Map.of("text", HOSTILE + i)));
    }
    return tasks;
  }

  @Test
  void theFirstViewIsSmallAndLoadsNothingExternal() {
    browser.open(link);
    await("the first paint").until(() -> millis("first-contentful-paint") > 0);
    long bytes = ((Number) browser.run(BYTES_UNTIL_SHOWN)).longValue();
    long elements = browser.count("*");
    System.out.printf(
        "page: first paint after %.0f ms, machines after %.0f ms, with %d bytes and %d elements%n",
        millis("first-contentful-paint"), millis("shown"), bytes, elements);
    assertThat(bytes).isPositive().isLessThan(FIRST_VIEW_BYTES_MAX);
    assertThat(elements).isLessThan(FIRST_VIEW_ELEMENTS_MAX);
    VIEWS.forEach(browser::show);
    String own = link.substring(0, link.indexOf('#'));
    List<?> loaded =
        (List<?>) browser.run("return performance.getEntriesByType('resource').map(r => r.name)");
    assertThat(loaded).isNotEmpty().allMatch(name -> name.toString().startsWith(own));
    assertThat(browser.run("return location.href").toString()).doesNotContain(key());
  }

  /** When something happened, from the beginning of the page's load; 0 if it has not yet. */
  private double millis(String mark) {
    String script = "return performance.getEntriesByName('" + mark + "')[0]?.startTime ?? 0";
    return ((Number) browser.run(script)).doubleValue();
  }

  private String key() {
    return link.substring(link.indexOf('#') + 1);
  }

  /** {@link PageFleetIT} has the layout of a small fleet at more widths. */
  @Test
  void theFleetAndTheTasksFitAPhoneAndReadWell() {
    browser.look(360, "light");
    browser.open(link);
    for (String view : List.of("fleet", "tasks")) {
      browser.show(view);
      assertThat(browser.layoutFaults()).as(view).isEmpty();
      assertThat(browser.stumblingBlocks()).as(view).isEmpty();
    }
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"light", "dark"})
  @LongOnly
  void everyViewFitsPhonesAndScreensAndReadsWell(String colours) {
    browser.open(link);
    for (int width : new int[] {360, 900, 1_440}) {
      browser.look(width, colours);
      for (String view : VIEWS) {
        browser.show(view);
        String place = view + " at " + width + " px, " + colours;
        assertThat(browser.layoutFaults()).as(place).isEmpty();
        if (width == (colours.equals("dark") ? 360 : 1_440)) {
          assertThat(browser.stumblingBlocks()).as(place).isEmpty();
        }
      }
    }
  }

  @Test
  @LongOnly
  void everyViewIsReachedByTheKeyboard() {
    browser.open(link);
    CharSequence step = Keys.TAB;
    for (String view : List.of("Data", "Map", "Tasks", "Log", "Fleet")) {
      for (int i = 0; !focused().startsWith(view); i++) {
        assertThat(i).as("steps to " + view + ", now at " + focused()).isLessThan(10);
        browser.press(step);
      }
      step = Keys.chord(Keys.SHIFT, Keys.TAB); // the focus is on the heading below
      browser.press(Keys.ENTER);
      await(view + " has the focus").until(() -> browser.count("h1:focus") == 1);
      assertThat(browser.text("nav [aria-current]")).startsWith(view);
    }
  }

  private String focused() {
    return String.valueOf(browser.run("return document.activeElement.innerText")).strip();
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"tasks", "node/coast-04"})
  void textFromPeersIsNotRenderedAsMarkup(String view) {
    browser.open(link);
    browser.show(view);
    if (view.equals("tasks")) {
      browser.run("document.querySelector('#find input').value = 'notify'");
      browser.run("document.querySelector('#find').requestSubmit()");
      browser.awaitText("tbody a", "notify");
      browser.run("[...document.querySelectorAll('tbody a')][0].click()");
    }
    browser.awaitText("#view", HOSTILE);
    assertThat(browser.count("img")).isZero();
  }

  /** A browser has six connections to one server, and keeps pages that were left for a while. */
  @Test
  @LongOnly
  void pagesThatWereLeftKeepNoConnection() {
    for (int visit = 0; visit < 8; visit++) {
      browser.open(link);
    }
    assertThat(browser.text("#from")).contains("as base sees it");
  }

  /** A busy computer may need a person too, besides the hot machine. */
  @Test
  @Tag("words")
  void theTitleSaysWhatTheHeadlineSays() {
    browser.open(link);
    List<?> said =
        (List<?>) browser.run("return [document.querySelector('h1').innerText, document.title]");
    assertThat(said.get(0).toString()).matches("(1 thing needs|\\d+ things need) you; .*");
    assertThat(said.get(1))
        .isEqualTo(
            said.get(0).toString().replaceFirst(" things? (needs?) you; .*", " $1 you: swarm"));
  }

  @Test
  void theFirstViewSaysWhereNoticesGo() {
    browser.open(link);
    assertThat(browser.text(".head"))
        .endsWith("Alerts go to nobody. To change that: echofield notices");
  }

  /** Fingers cannot point. */
  @Test
  void theFirstTapShowsTheLinksOfAMachineAndTheSecondOpensIt() {
    String tap =
        "const machine = document.querySelector('.map > a.critical');"
            + "const finger = {bubbles: true, pointerType: 'touch'};"
            + "machine.dispatchEvent(new PointerEvent('pointerdown', finger));"
            + "machine.click();"
            + "return location.hash";
    browser.open(link);
    browser.show("map");
    assertThat(browser.run(tap)).isEqualTo("#map");
    assertThat(browser.count(".map path.hit")).isOne();
    assertThat(browser.run(tap).toString()).startsWith("#node/");
  }

  @Test
  void longListsComeInParts() {
    browser.open(link);
    assertThat(browser.count(".nodes tbody tr")).isEqualTo(50);
    browser.tap("Show more");
    await("more machines").until(() -> browser.count(".nodes tbody tr") >= MACHINES);
    browser.show("tasks");
    assertThat(browser.text("h1")).isEqualTo("10,000 tasks are under way.");
    assertThat(browser.count("tbody tr")).isEqualTo(100);
    browser.show("tasks?rows=900");
    assertThat(browser.count("tbody tr")).isEqualTo(500);
  }

  @Test
  void thePageResumesAfterTheAgentWasRestarted() throws Exception {
    browser.open(link);
    browser.run("window.still = 'here'");
    base.stop();
    browser.awaitText("#lost", "base has not answered for");
    base = start();
    await("the banner goes", Lab.START_MAX).until(() -> browser.text("#lost").isBlank());
    tellAll();
    machines.tell(drop, PageMachines.Machine.well("van-1", Map.of("site", "plain")));
    browser.show("fleet?search=van");
    browser.awaitText(".nodes", "van-1");
    assertThat(browser.run("return window.still")).isEqualTo("here");
  }
}
