package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The web page of a {@link PageFleet} in a browser. {@code -Dechofield.page.machines=120} sets the
 * number of running nodes, and {@code -Dechofield.pictures=DIR} keeps a picture of each view.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Needs.Browser
@Needs.Mosquitto
@Campaign
class PageFleetIT {
  private static final int SIZE = Sizes.of("page.machines", PageFleet.RUNNING_MIN, 40);
  private static final Optional<Path> PICTURES =
      Optional.ofNullable(System.getProperty("echofield.pictures")).map(Path::of);

  private static final String NAMES = ".nodes .name";
  private static final String FAULTY = "node/" + PageFleet.FAULTY;

  @TempDir static Path folder;

  private Lab lab;
  private PageFleet fleet;
  private Lab.Node base;
  private PageBrowser browser;

  @BeforeAll
  void start() throws Exception {
    lab = new Lab(folder);
    fleet = new PageFleet(lab, SIZE);
    base = fleet.start();
    browser = new PageBrowser(folder);
    browser.open(base.ask("page.link", Map.of()).text("link"));
  }

  @BeforeEach
  void showFleet() {
    browser.resize(1_440);
    browser.show("fleet");
  }

  @AfterAll
  void close() {
    if (browser != null) {
      browser.close();
    }
    fleet.close();
    lab.close();
  }

  @Test
  void noMachineVanishesWhenThePageUpdates() {
    assertThat(browser.texts(NAMES)).containsExactlyInAnyOrderElementsOf(fleet.names());
    browser.show("fleet?again");
    assertThat(browser.texts(NAMES)).containsExactlyInAnyOrderElementsOf(fleet.names());
  }

  @Test
  void listsKeepRowsWithEmptyAndEqualKeys() {
    String script =
        """
        return import('./html.js').then(({html, render}) => {
          const list = document.createElement('ul');
          const show = keys => render(list, html`${keys.map((key, i) => html`<li data-key="${key}">${i}</li>`)}`);
          [['', 'a', '', 'a'], ['', 'a', '', 'a'], ['a', '', 'b', 'a', '']].forEach(show);
          return list.textContent;
        });
        """;
    assertThat(browser.run(script)).isEqualTo("01234");
  }

  @Test
  void everyViewFitsAndNoLabelCoversAnother() throws IOException {
    String task = "tasks/" + base.taskIds().get(0);
    List<String> views =
        List.of("fleet", "map", "tasks", task, "ledger", "log", FAULTY, "node/base", "node/buoy-1");
    for (String view : views) {
      browser.show(view);
      for (int width : new int[] {360, 660, 900, 1_030, 1_440}) {
        browser.resize(width);
        assertThat(browser.layoutFaults()).as("%s at %d px", view, width).isEmpty();
        if (PICTURES.isPresent()) {
          String name = view.equals(task) ? "task" : view.replace('/', '-');
          browser.wholePicture(
              PICTURES.get().resolve(SIZE + "-" + name + "-" + width + ".png"), width);
        }
      }
    }
  }

  @Test
  void aLongNameLosesItsMiddleOnlyWhereItDoesNotFit() {
    browser.show(FAULTY);
    assertThat(browser.text("h1 .long")).isEqualTo(PageFleet.FAULTY);
    browser.show("map");
    browser.resize(360);
    String label = ".map .long[title=" + PageFleet.FAULTY + "]";
    assertThat(
            browser
                .run("return document.querySelector(arguments[0]).textContent", label)
                .toString())
        .matches("pump.*….*-01");
  }

  @Test
  void machinesAreFoundByNameLabelAndState() {
    browser.click("#find input");
    browser.press("PUMP harbour-0");
    awaitNames(List.of(PageFleet.FAULTY, "pump-station-north-harbour-02"));
    browser.click("#find option[value='site=hills']");
    awaitNames(List.of("pump-station-north-harbour-02"));
    browser.click(".tally a[href$=silent]");
    awaitNames(PageFleet.NEVER_SEEN);
    assertThat(browser.run("return [...document.forms.find.elements].map(field => field.value)"))
        .isEqualTo(List.of("silent", "", ""));
    browser.show("fleet?search=nobody");
    assertThat(browser.text("#find p")).startsWith("No machine matches.");
  }

  private void awaitNames(List<String> names) {
    await(Lab.START_MAX).until(() -> browser.texts(NAMES), names::equals);
  }

  @Test
  void problemsKeepTheNodesOrderAndKnownOnesAreListedSeparately() {
    base.ask("ack", Map.of("node", "ws-03", "until", Instant.now().plusSeconds(3_600).toString()));
    String shown =
        """
        return [...document.querySelectorAll('[data-code]')]
          .map(({dataset}) => [dataset.code, dataset.who, dataset.nodes].join(' '));
        """;
    eventually(() ->
        assertThat(browser.run(shown))
            .isEqualTo(problems().stream().map(PageFleetIT::facts).toList()));
    assertThat(browser.texts(".problem.known > summary"))
        .anySatisfy(line -> assertThat(line).contains("ws-03", "acknowledged"));
    base.ask("ack", Map.of("node", "ws-03", "undo", true));
  }

  private static String facts(AnswerFields problem) {
    return problem.text("code")
        + " "
        + problem.text("who")
        + " "
        + String.join(" ", problem.texts("nodes"));
  }

  private List<AnswerFields> problems() {
    return base.ask("overview", Map.of()).docs("problems");
  }

  /** On a busy computer a check may fail for a moment, which changes the problems. */
  private static void eventually(ThrowingRunnable assertions) {
    await(Lab.START_MAX).untilAsserted(assertions);
  }

  @Test
  void aMachineHasItsBadReadingsFirstThenItsProblemsAndItsLastRepair() {
    browser.show(FAULTY);
    eventually(() -> {
      List<AnswerFields> own =
          problems().stream().filter(p -> p.texts("nodes").contains(PageFleet.FAULTY)).toList();
      assertThat(browser.texts("h1")).containsExactly(PageFleet.FAULTY);
      assertThat(browser.count(".problem")).isEqualTo(own.size());
      assertThat(browser.texts(".problem code")).contains(own.get(0).text("ack"));
      assertThat(browser.texts(".readings .card .s")).startsWith("logger", "RAM in use");
      assertThat(browser.texts(".card .s")).containsOnlyOnce("disk in use").contains("load");
    });
    assertThat(browser.text("[data-key=repair]"))
        .contains("Last repair", "collect-diagnostics", "Its result: ");
    assertThat(browser.stumblingBlocks()).isEmpty();
  }

  @Test
  void tasksSayWhatTheyWaitFor() {
    String id =
        base.ask("task.add", Map.of("action", "collect-diagnostics", "on", PageFleet.STOPPED))
            .text("id");
    for (String view : List.of("tasks", "node/" + PageFleet.STOPPED)) {
      browser.show(view);
      eventually(() ->
          assertThat(browser.texts("[data-key='" + id + "'] .why"))
              .containsExactly(base.ask("task.show", Map.of("id", id)).doc("task").text("why")));
    }
  }

  @Test
  void internalTasksShowOnlyOnRequest() {
    base.ask("node.away", Map.of("node", "base", "until", "2099-01-01T00:00:00Z"));
    base.ask("node.back", Map.of("node", "base"));
    browser.show("tasks?all=yes");
    browser.awaitText("#view", "base is not away any more");
    browser.show("tasks");
    browser.awaitText("#view", "Show internal tasks");
    assertThat(browser.text("#view")).doesNotContain("swarm-presence");
  }

  @Test
  void theLedgerViewComparesTheNodeOnlyWithOthers() {
    browser.show("ledger");
    assertThat(browser.texts(".names .name"))
        .doesNotContain("base")
        .hasSize(fleet.names().size() - 1);
  }

  /** A node refuses calls for a moment while it stops. The test makes that moment last. */
  @Test
  @Order(Integer.MAX_VALUE)
  void thePageKeepsItsContentWhenTheNodeStops() throws Exception {
    browser.run(
        """
        window.real = fetch;
        window.fetch = async () => new Response('{"error":"it stops"}', {status: 400});
        location.hash = 'fleet?refused';
        """);
    browser.awaitText("#lost", "it stops");
    assertThat(browser.texts(NAMES)).hasSameSizeAs(fleet.names());
    browser.run("window.fetch = real; location.hash = 'fleet'");
    await("the banner goes", Lab.START_MAX).until(() -> browser.count("body.lost") == 0);

    assertThat(lab.run("agent", "stop", "-n", "base").exit()).isZero();
    await("the page turns grey", Lab.START_MAX).until(() -> browser.count("body.lost") == 1);
    assertThat(browser.text("#lost h2")).matches("base has not answered for \\d+.seconds\\.");
    assertThat(browser.texts(NAMES)).hasSameSizeAs(fleet.names());
    if (PICTURES.isPresent()) {
      browser.picture(PICTURES.get().resolve(SIZE + "-stopped-1440.png"));
    }
  }
}
