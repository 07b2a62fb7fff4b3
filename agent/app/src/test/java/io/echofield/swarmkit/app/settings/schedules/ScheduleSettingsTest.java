package io.echofield.swarmkit.app.settings.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.StructuredReader;
import io.echofield.swarmkit.app.settings.yaml.YamlReader;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.testing.AlsoAsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a file may say about schedules, and what a machine takes of shared ones. */
@AlsoAsRoot
class ScheduleSettingsTest {
  private static final String ORDERS =
      "accept: {orders: true}\nhealth: {checks: {service: {web: running, db: running}}}\n";

  @TempDir Path folder;

  @Test
  void readsTimesIntervalsAndWeekdaysAndNamesEachSchedule() throws IOException {
    SettingsResult.Loaded loaded =
        loaded(
            ORDERS
                + """
                schedules:
                  - {do: update-maps, at: 3:00}
                  - {do: update-maps, at: ["18:30", "06:00"], weekdays: fri-mon, spread: 0s}
                  - {do: 3d-print-everything-that-waits, every: 15m, weekdays: [Monday, "wed, thu"]}
                  - {do: {restart: web}, at: "04:00", weekdays: sun}
                  - {do: notify, params: {text: alive}, every: 7d}
                """);

    assertThat(ScheduleCheck.schedulesOf(loaded.settings()))
        .extracting(schedule -> schedule.name() + ": " + schedule.text())
        .containsExactly(
            "update-maps: update-maps at 03:00",
            "update-maps-2: update-maps at 06:00, 18:30 on mon, fri, sat, sun",
            "run-3d-print-everything: 3d-print-everything-that-waits every 15m on mon, wed, thu",
            "restart-web: restart service=web at 04:00 on sun",
            "notify: notify text=alive every 7d");
    assertThat(loaded.chosen().get("schedules.restart-web").origin().line()).isEqualTo(7);
    assertThat(faults(loaded)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{at: 03:00} | 5",
        "{do: a} | 5",
        "{do: a, at: 03:00, every: 1h} | 5",
        "{do: a.sh, at: 03:00} | 10",
        "{do: {command: /bin/a}, at: 03:00} | 10",
        "{do: a, at: 24:00} | 17",
        "{do: a, at: 3pm} | 17",
        "{do: a, at: []} | 13",
        "{do: a, every: 0s} | 20",
        "{do: a, every: 2d, weekdays: mon} | 20",
        "{do: a, every: 1h, spread: 1m} | 32",
        "{do: a, at: 03:00, weekdays: mo-fr} | 34",
        "{do: a, at: 03:00, weekdays: []} | 24",
        "{do: a, at: 03:00, weekday: mon} | 24",
        "{do: a, at: 03:00, params: {A: b}} | 33",
        "{do: a, at: 03:00, cron: 0 3 * * *} | 5",
        "{do: a, cron: 0 3 * * * root backup} | 19",
        "{do: a, cron: 0 3 30 2 *} | 19",
        "{do: a, cron: 0 3 * * *, weekdays: mon} | 40",
        "{do: a, cron: \"@reboot\", spread: 1m} | 38",
        "{do: reboot, cron: \"@reboot\"} | 24",
        "{do: reboot, cron: 0 3 * * *, parallel: true} | 45",
        "{do: reboot, cron: \"0 3,5 29 2 *\"} | 5",
        "{do: reboot, cron: \"* * * * *\"} | 5",
        "{do: a, at: 03:00, catch_up: never} | 34",
        "{do: reboot, every: 6h} | 5",
        "{do: reboot, at: [01:00, 23:00]} | 5",
        "{do: {restart: web}, every: 1h} | 5"
      })
  void refusesWithLineAndColumn(String schedule, int column) throws IOException {
    SettingsResult result = load(ORDERS + "schedules:\n  - " + schedule);

    assertThat(((SettingsResult.Faulty) result).faults())
        .extracting(fault -> fault.at().line() + ":" + fault.at().column())
        .containsExactly("4:" + column);
  }

  @Test
  void aCronLineStartsOnItsMinuteAndBesideOthersUnlessItSaysOtherwise() throws IOException {
    SettingsResult.Loaded loaded =
        loaded(
            ORDERS
                + """
                schedules:
                  - {do: report, cron: "52 6\t1 * *"}
                  - {do: water, cron: "@daily", parallel: false, spread: 1h, catch_up: false}
                  - {do: warm-up, cron: "@reboot"}
                  - {do: reboot, cron: "0 3 1 * *"}
                  - {do: reboot, cron: "0 4 15 * *"}
                """);

    assertThat(ScheduleCheck.schedulesOf(loaded.settings()))
        .extracting(schedule -> schedule.text() + " " + schedule.when().spreadMillis())
        .containsExactly(
            "report by cron \"52 6 1 * *\", parallel 0",
            "water by cron \"@daily\", no catch-up 3600000",
            "warm-up by cron \"@reboot\", parallel 0",
            "reboot by cron \"0 3 1 * *\" 0",
            "reboot by cron \"0 4 15 * *\" 0");
    assertThat(faults(loaded)).isEmpty();
    assertThat(ScheduleCheck.sentences(loaded.settings()).get(0))
        .matches(".* Next runs:( [A-Z][a-z]{2} 20..-..-01 06:52[,.]){3}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*/5 * * * *", "* * * * *", "@daily"})
  void aCronLineThatIsNoYamlNeedsQuotes(String line) throws IOException {
    SettingsResult result = load("schedules:\n  - do: a\n    cron: " + line + "\n");

    assertThat(((SettingsResult.Faulty) result).faults())
        .anyMatch(fault -> fault.at().line() == 3 && fault.message().contains("line in quotes"));
  }

  @Test
  void schedulesOfOneActionShareItsLimitAndTheAdviceLiftsIt() throws IOException {
    String two =
        ORDERS
            + "schedules: [{do: reboot, at: 03:00, weekdays: mon}, {do: reboot, at: 05:00, weekdays: %s}]\n";

    assertThat(load(two.formatted("tue"))).isInstanceOf(SettingsResult.Loaded.class);
    String message = ((SettingsResult.Faulty) load(two.formatted("mon"))).faults().get(0).message();
    assertThat(message).endsWith("remediation.limits: {reboot: 2 in 6h}");
    assertThat(load(two.formatted("mon") + "remediation: {limits: {reboot: 2 in 6h}}"))
        .isInstanceOf(SettingsResult.Loaded.class);
  }

  @Test
  void scriptsAndConsentNeverKeepANodeFromStartingButTheCheckFindsThem() throws IOException {
    script("plain", "");
    SettingsResult.Loaded loaded =
        loaded(
            """
            schedules:
              - {do: plain, every: 1m}
              - {do: reboot, at: 03:00}
              - {do: notify, every: 1h}
              - {do: plian, every: 1h}
              - {do: clean-own-temp, every: 1h}
            """);

    assertThat(faults(loaded)).extracting(fault -> fault.at().line()).containsExactly(3, 4);
    assertThat(ScheduleCheck.withScripts(loaded.settings()).warnings(loaded.chosen()))
        .satisfiesExactly(
            line -> assertThat(line).contains(":3:5:", "accept.orders"),
            line -> assertThat(line).contains(":5:5:", "the nearest is plain"),
            line -> assertThat(line).contains(":6:5:", "dry runs"));
  }

  /** Only a node of root takes such a script from its data folder. */
  @Test
  void aScriptOfRootRunsNeitherTooOftenNorByASharedSchedule() throws IOException {
    script("of-root", "# as: root");
    SettingsResult.Loaded often = loaded("schedules:\n  - {do: of-root, every: 15m}");
    List<String> warnings = ScheduleCheck.withScripts(often.settings()).warnings(often.chosen());

    if (ThisUser.isRoot()) {
      assertThat(faults(often)).extracting(fault -> fault.at().line()).containsExactly(2);
      assertThat(warnings).isEmpty();
      SettingsResult.Loaded own = loaded(ORDERS);
      SharedSchedules shared = new SharedSchedules(own.settings(), new TreeMap<>(own.chosen()));
      assertThat(shared.add(layer("[{do: of-root, at: 01:00}]")))
          .singleElement()
          .asString()
          .contains("runs as root");
      assertThat(ScheduleCheck.schedulesOf(own.settings().with(shared.values()))).isEmpty();
    } else {
      assertThat(warnings)
          .singleElement()
          .asString()
          .contains(":2:5:", "will fail", "`# as: root`");
    }
  }

  @Test
  void sharedSchedulesReplaceEarlierOnesButNotTheMachinesOwn() throws IOException {
    SettingsResult.Loaded own = loaded(ORDERS + "schedules: [{do: maps, at: 03:00}]");
    SharedSchedules shared = new SharedSchedules(own.settings(), new TreeMap<>(own.chosen()));

    List<String> first =
        shared.add(
            layer("[{do: maps, every: 1h}, {do: sync, every: 1h}, {do: reboot, every: 1h}]"));
    List<String> second = shared.add(layer("[{do: sync, every: 2h}, {do: reboot, at: 04:00}]"));

    assertThat(first)
        .satisfiesExactly(
            line -> assertThat(line).contains("own file has a schedule for maps"),
            line -> assertThat(line).contains("its limit is 1"));
    assertThat(second).isEmpty();
    assertThat(ScheduleCheck.schedulesOf(own.settings().with(shared.values())))
        .extracting(schedule -> schedule.text() + " " + schedule.shared())
        .containsExactly("maps at 03:00 false", "sync every 2h true", "reboot at 04:00 true");
  }

  private static Layer layer(String schedules) {
    Faults faults = new Faults();
    Layer layer = new Layer();
    StructuredReader.read(
        new Section(
            "", YamlReader.read("a.yaml", "schedules: " + schedules, faults).orElseThrow(), faults),
        SettingKey.SCHEDULES,
        layer);
    assertThat(faults.inOrder()).isEmpty();
    return layer;
  }

  private static List<Fault> faults(SettingsResult.Loaded loaded) {
    return ScheduleCheck.withScripts(loaded.settings()).faults(loaded.chosen());
  }

  private void script(String name, String header) throws IOException {
    Path scripts =
        Files.createDirectories(
            folder.resolve("van/actions.d"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Files.setPosixFilePermissions(
        Files.writeString(scripts.resolve(name), "#!/bin/sh\n" + header + "\ntrue\n"),
        PosixFilePermissions.fromString("rwx------"));
  }

  private SettingsResult.Loaded loaded(String config) throws IOException {
    SettingsResult result = load(config);
    assertThat(result).isInstanceOf(SettingsResult.Loaded.class);
    return (SettingsResult.Loaded) result;
  }

  private SettingsResult load(String config) throws IOException {
    AgentFlags flags =
        AgentFlags.none()
            .with(
                AgentFlags.Flag.CONFIG,
                Files.writeString(folder.resolve("van.yaml"), config).toString())
            .with(AgentFlags.Flag.NODE_ID, "van")
            .with(AgentFlags.Flag.DATA_DIR, folder.resolve("van").toString());
    return new SettingsLoader(
            new Surroundings(
                Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml")))
        .load(flags);
  }
}
