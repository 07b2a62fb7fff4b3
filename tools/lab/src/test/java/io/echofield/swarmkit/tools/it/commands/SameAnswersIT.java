package io.echofield.swarmkit.tools.it.commands;

import static io.echofield.swarmkit.core.health.HealthState.CRITICAL;
import static io.echofield.swarmkit.core.health.HealthState.DEGRADED;
import static io.echofield.swarmkit.core.health.HealthState.OK;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.LabMosquitto;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import io.echofield.swarmkit.tools.it.harness.PageMachines;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * A base with more than 20 kinds of trouble: the page, {@code status}, its JSON, the metrics,
 * {@code check} and Home Assistant list the same problems in the same order, also after {@code ack}
 * and after {@code kill -9}.
 */
@Needs.Browser
@Needs.Mosquitto
class SameAnswersIT extends InLab {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern SERIES =
      Pattern.compile("echofield_problem\\{code=\"(.*?)\".*machine=\"(.*?)\".*who=\"(.*?)\"} 1");

  /** The machine of each has the problem's code as its name. */
  private static final List<PageMachines.Machine> UNWELL =
      List.of(
          machine("disk-low", "disk_free_pct", 2, CRITICAL),
          machine("other-disk-low", "video_free_pct", 8, DEGRADED),
          machine("inodes-low", "disk_inodes_free_pct", 6, DEGRADED),
          machine("disk-missing", "disk_up", 0, CRITICAL),
          machine("memory-high", "mem_pct", 93, DEGRADED),
          machine("load-high", "load1", 17, CRITICAL),
          machine("too-hot", "temp_c", 85, DEGRADED),
          machine("battery-low", "battery_pct", 18, DEGRADED),
          machine("undervoltage", "undervoltage", 1, DEGRADED),
          machine("clock-off", "clock_off_min", 180, DEGRADED),
          machine("store-full", "store_full", 1, CRITICAL),
          machine("service-stopped", "gpsd_stopped", 1, DEGRADED),
          machine("check-failed", "clock_check_failed", 1, DEGRADED),
          machine("paused", "pause", 0, OK));

  /** What really happens to the base and to its agents. */
  private static final List<String> REAL =
      List.of(
          "service-down",
          "cut-off",
          "spare-link-down",
          "never-heard",
          "task-failed",
          "needs-approval",
          "notices-refused",
          "paused-until");

  private final PageMachines machines = new PageMachines("swarm", "base");
  private Lab.Node base;
  private LabMosquitto home;
  private PageBrowser browser;
  private int port;

  private static PageMachines.Machine machine(
      String name, String reading, double value, HealthState state) {
    return PageMachines.Machine.well(name, Map.of()).with(reading, value, state);
  }

  @Test
  void everyOutletListsTheSameProblems() throws Exception {
    home = new LabMosquitto(lab, "home");
    port = FreePort.find();
    try (TcpProxy ridge = TcpProxy.to(new LabMosquitto(lab, "ridge").port());
        PageBrowser opened = new PageBrowser(folder)) {
      browser = opened;
      String config = configuration(ridge.port());
      base = lab.agent("base", "--config", config);
      makeTrouble(ridge);
      List<String> expected = new ArrayList<>(REAL);
      UNWELL.forEach(machine -> expected.add(machine.name()));
      await(TIMEOUT)
          .untilAsserted(() ->
              assertThat(problems()).extracting(row -> row.text("code")).containsAll(expected));
      allAgree();

      Lab.Result acked = lab.run("ack", "rover", "--until", "3d", "--reason", "mast is ordered");
      assertThat(acked.exit()).as("%s", acked).isZero();
      AnswerFields known = cutOff();
      assertThat(known.text("who")).isEqualTo("nobody");
      assertThat(lab.run("ack", "battery-low", "temp_c").err()).contains("it has battery_pct");
      allAgree();

      base.kill9();
      machines.forgetAgent(folder.resolve("drop"));
      base = lab.agent("base", "--config", config);
      await(TIMEOUT).until(() -> machines.canBegin(folder.resolve("drop")));
      await(TIMEOUT)
          .untilAsserted(() -> {
            assertThat(cutOff().text("since")).isEqualTo(known.text("since"));
            assertThat(cutOff().text("known_until")).isEqualTo(known.text("known_until"));
          });
      assertThat(lab.run("ack", "rover", "--undo").exit()).isZero();
      assertThat(cutOff().text("who")).isEqualTo("you");
    }
  }

  private String configuration(int ridge) throws IOException {
    String text =
        Texts.format(
            """
            links:
              - {name: drop, files: drop}
              - {name: home, mqtt: "mqtt://127.0.0.1:%d"}
              - {name: ridge, mqtt: "mqtt://127.0.0.1:%d"}
              - {name: spare, mqtt: "mqtt://127.0.0.1:%3$d"}
            peers: [ghost]
            sync: {interval: 1s}
            health:
              interval: 1s
              checks:
                load: {degraded: 500, critical: 600}
                disk: {degraded: 0.002, critical: 0.001}
                service: {web: "http://127.0.0.1:%3$d/", cam: "http://127.0.0.1:%3$d/cam"}
            remediation:
              mode: approve
              rules: []
            notices: {to: "http://127.0.0.1:%4$d/refuses"}
            homeassistant: {discovery: true}
            http: {port: %4$d}
            """,
            home.port(), ridge, FreePort.find(), port);
    return Files.writeString(folder.resolve("base.yaml"), text).toString();
  }

  private void makeTrouble(TcpProxy ridge) throws Exception {
    Path drop = folder.resolve("drop");
    Lab.Node rover =
        lab.agent("rover", "--link", "mqtt://127.0.0.1:" + ridge.port(), "--sync-interval", "1");
    await(TIMEOUT)
        .until(() -> machines.canBegin(drop) && base.sees("rover").matches("ok|degraded|critical"));
    ridge.cut();
    rover.kill9();
    base.ask("task.add", Map.of("action", "clean-own-temp"));
    base.ask("task.add", Map.of("action", "unknown-action", "unchecked", true));
    base.ask("notices.test", Map.of());
    assertThat(lab.run("agent", "pause", "--service", "cam", "--for", "1h").exit()).isZero();
  }

  /** Also lets the machines in the folder report again. */
  private List<AnswerFields> problems() throws IOException {
    for (PageMachines.Machine machine : UNWELL) {
      machines.tell(folder.resolve("drop"), machine);
    }
    return base.ask("overview", Map.of()).docs("problems");
  }

  private AnswerFields cutOff() throws IOException {
    List<AnswerFields> all = problems();
    assertThat(all).extracting(row -> row.text("code")).contains("cut-off");
    return all.stream().filter(row -> row.text("code").equals("cut-off")).findFirst().orElseThrow();
  }

  private void allAgree() {
    browser.open(base.ask("page.link", Map.of()).text("link"));
    agrees(
        "status -o json",
        100,
        () -> lines(lab.run("status", "-o", "json").json().docs("problems")));
    agrees("the metrics", 100, this::metrics);
    agrees("the page", 100, this::page);
    agrees("Home Assistant", 20, this::homeAssistant);
    steadily(all ->
        assertThat(lab.run("check", "swarm", "-v").out().lines().skip(1))
            .containsExactlyElementsOf(
                all.stream()
                    .map(row ->
                        "[%s, %s] %s"
                            .formatted(row.text("code"), row.text("who"), row.text("what")))
                    .toList()));
    steadily(all -> {
      List<String> parts = new ArrayList<>();
      for (AnswerFields row : all) {
        String title = row.has("known") ? "Known" : row.flag("by_itself") ? "Recovers" : "Needs";
        if (!parts.contains(title)) {
          parts.add(title);
        }
        parts.add(row.text("what").replaceAll("\\s", ""));
      }
      assertThat(lab.run("status").out().replaceAll("\\s", "")).containsSubsequence(parts);
    });
  }

  private interface Comparison {
    void with(List<AnswerFields> problems) throws Exception;
  }

  /** A problem that needs nobody may begin or end between two answers. */
  private void steadily(Comparison comparison) {
    await(TIMEOUT).untilAsserted(() -> comparison.with(problems()));
  }

  private void agrees(String outlet, int problemsMax, Callable<List<String>> shown) {
    steadily(all ->
        assertThat(shown.call())
            .as(outlet)
            .isEqualTo(lines(all.stream().limit(problemsMax).toList())));
  }

  /** Returns code, machine and who must act, for each machine of each problem. */
  private static List<String> lines(List<AnswerFields> problems) {
    return problems.stream()
        .flatMap(row ->
            row.texts("nodes").stream()
                .map(node -> String.join(" ", row.text("code"), node, row.text("who"))))
        .toList();
  }

  private List<String> metrics() throws IOException {
    try (InputStream in =
        URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
      return SERIES
          .matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
          .results()
          .map(series -> String.join(" ", series.group(1), series.group(2), series.group(3)))
          .toList();
    }
  }

  private List<String> page() {
    Object shown =
        browser.run(
            "return [...document.querySelectorAll('#view [data-code]')].flatMap(({dataset}) =>"
                + " dataset.nodes.split(' ').map(n => [dataset.code, n, dataset.who].join(' ')))");
    return ((List<?>) shown).stream().map(String::valueOf).toList();
  }

  private List<String> homeAssistant() throws IOException, InterruptedException {
    String topic = "homeassistant/device/echofield-problems_swarm_base/problems";
    String state =
        lab.runProgram(
                List.of(
                    "mosquitto_sub", "-p", "" + home.port(), "-t", topic, "-C", "1", "-W", "30"))
            .out();
    return state.isEmpty()
        ? List.of()
        : lines(new AnswerFields(JSON.std.mapFrom(state)).docs("problems"));
  }
}
