package io.echofield.swarmkit.app.settings.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.Consent;
import io.echofield.swarmkit.app.settings.EffectivePresence;
import io.echofield.swarmkit.app.settings.rules.OwnServices;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.Plugin;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.feature.collect.CollectModule;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.feature.shared.SharedContent;
import io.echofield.swarmkit.feature.shared.SharedText;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Seeded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a shared text may have, and what a machine takes of it. */
class SharedLayersTest {
  private static final String OWN =
      """
      health:
        checks:
          memory: {degraded: 70, critical: 80}
          disk: {degraded: 30, critical: 20}
          service: {web: running, db: {after: web}}
      remediation:
        mode: approve
        actions:
          flush: {handler: command, command: /bin/sync}
        rules:
          - {when: web down, do: {notify: web}}
          - {when: temp_c > 90, do: {command: /bin/cool, as: root}}
        limits: {restart: 1 per day, reboot: 1 per day}
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "links: [{files: /srv}] | 1",
        "notices: {to: 'ntfy://example.org/a'} | 1",
        "accept: {shared_programs: true} | 1",
        "keep: [health] | 1",
        "collected: {quota: 1GB} | 1",
        "collect: [{topics: [a], broker: 'mqtt://10.0.0.1'}] | 11",
        "collect: [{topics: [a/#, a/b]}] | 20",
        "sync_path: /srv | 1",
        "presence: 14 | 11",
        "presence: somtimes | 11",
        "helth: {interval: 1m} | 1",
        "remediation: {mode: auto} | 15",
        "remediation: {hold: [/run/a]} | 15",
        "remediation: {actions: {a: {handler: reboot}}} | 15",
        "remediation: {rules: [{when: a down, do: {notify: x, webhook: 'http://a/b'}}]} | 54",
        "remediation: {rules: [{when: a down, do: [{notify: x, mail: /bin/mail}]}]} | 55",
        "remediation: {rules: [{when: a down, do: {notify: x, topic: a/b}}]} | 54",
        "remediation: {rules: [{when: a down, do: {command: /bin/a, as: root}}]} | 60",
        "remediation: {rules: [{when: a down, do: {sure: yes, clean-directory: /a, older_than: 1d}}]} | 43",
        "remediation: {rules: [{when: a down, do: {restart: {one_of: [ssh], default: ssh}}}]} | 43",
        "remediation: {rules: [{when: a down, do: reboto}]} | 42",
        "health: {checks: {reach: {a: 'http://a/b?token=1'}}} | 42",
        "health: {checks: {plugin: {a: '/bin/a mqtt://me:pw@b'}}} | 46",
        "health: {interval: 1m} # password=1 | 26"
      })
  void refusesWithLineAndColumn(String line, int column) {
    Faults faults = new Faults();
    var _ =
        SharedReader.check(
            "a.yaml",
            new SharedContent("\n" + line, new TreeMap<>()),
            List.of(),
            name -> false,
            false,
            faults);

    assertThat(faults.inOrder())
        .extracting(Fault::at)
        .containsExactly(Origin.file("a.yaml", 2, column));
  }

  @Test
  void laterTextsWinAndEachValueNamesItsSource() throws IOException {
    SettingsResult.Loaded merged =
        over(
            OWN,
            """
            health:
              interval: 1m
              checks: {memory: {degraded: 50}, disk: {video: /srv}, reach: {web: 192.0.2.1}}
            remediation:
              rules: [{when: web down, do: {restart: web}}]
              limits: {restart: 2 per hour}
            """,
            "health: {interval: 2m}");

    Settings settings = merged.settings();
    assertThat(settings.healthIntervalMillis()).isEqualTo(120_000);
    assertThat(settings.checks().thresholds().memoryPct().degradedMilli()).isEqualTo(50_000);
    assertThat(settings.checks().thresholds().diskFreePct().degradedMilli()).isEqualTo(30_000);
    assertThat(settings.checks().named())
        .extracting(NamedCheck::name)
        .containsExactly("web", "db", "video");
    assertThat(rules(merged)).containsExactly("cool", "restart-web");
    assertThat(settings.remediation().repairs().limits())
        .containsEntry("restart", List.of(new Allowance(2, 3_600_000)))
        .containsKey("reboot");
    assertThat(from(merged, "health.interval")).isEqualTo("settings 2 (base):1:20");
    assertThat(from(merged, "health.checks.reach.web")).startsWith("settings 1 (base):3:");
    assertThat(from(merged, "health.checks.service.db")).startsWith("own.yaml:5:");
    assertThat(merged.chosen().get("remediation.limits").value()).doesNotContain("restart");
    assertThat(merged.chosen())
        .doesNotContainKeys(
            "health.checks.service.web",
            "remediation.rules.notify-web",
            "remediation.actions.notify-web");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{when: web down, do: {restart: web}}", "{when: mem > 50%, do: flush}"})
  void aSharedRuleHasNoHigherModeThanALocalOneWithItsReadingOrAction(String rule)
      throws IOException {
    String own =
        OWN.replace("mode: approve", "mode: auto")
            .replace("do: {notify: web}}", "do: flush, mode: approve}");

    RemediationSetting merged =
        over(own, "remediation: {rules: [" + rule + "]}").settings().remediation();

    String shared = merged.rules().getLast().name();
    assertThat(merged.repairs().modes()).containsEntry(shared, RemedyMode.APPROVE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dry-run | nginx down | {restart: nginx} | auto",
        "dry-run | nginx down | [{notify: down}, {restart: nginx}] | auto",
        "dry-run | web down | {restart: nginx} | auto",
        "dry-run | nginx down | {restart: nginx}, mode: approve | approve",
        "dry-run | nginx down | {restart: web} | dry-run",
        "dry-run | nginx down | [{restart: nginx}, clean-own-temp] | dry-run",
        "dry-run | db down | {restart: nginx} | off",
        "approve | nginx down | {restart: nginx} | approve",
        "off | nginx down | {restart: nginx} | off"
      })
  void acceptedRepairsEndOnlyTheDryRunOfSharedRulesThatRestartThoseServices(
      String machine, String when, String steps, String mode) throws IOException {
    String own =
        """
        accept: {repairs: [nginx]}
        remediation:
          mode: %s
          rules:
            - {when: web down, do: {restart: web}}
            - {when: db down, do: {notify: db}, mode: off}
            - {when: mem > 99, do: {restart: nginx}}
        """
            .formatted(machine);

    RemediationSetting merged =
        over(own, "remediation: {rules: [{when: " + when + ", do: " + steps + "}]}")
            .settings()
            .remediation();

    Map<String, RemedyMode> modes = new TreeMap<>();
    merged
        .rules()
        .forEach(rule ->
            modes.put(
                rule.trouble().reading().replaceFirst("_.*", ""),
                merged.repairs().modes().getOrDefault(rule.name(), merged.mode())));
    assertThat(modes.get(when.replace(" down", "")).word()).isEqualTo(mode);
    assertThat(modes.get("mem").word()).as("an own rule").isEqualTo(machine);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "accept: {repairs: '*'} | {restart: gpsd} | auto | ''",
        "accept: {repairs: '*'} | [{restart: gpsd}, clean-own-temp] | dry-run | ''",
        "{accept: {repairs: '*'}, keep: [remediation]} | {restart: gpsd} | '' | ''",
        "accept: {repairs: web} | [{restart: gpsd}, {restart: db}] | '' | repairs=db repairs=gpsd",
        "accept: {repairs: web} | {restart: debug-shell} | '' | ''",
        "health: {checks: {service: {gpsd: running}}} | {restart: gpsd} | dry-run | repairs=gpsd"
      })
  void aRuleForANewServiceActsWithTheConsentForAllOrNamesWhatItNeeds(
      String own, String steps, String mode, String needs) throws IOException {
    Settings merged =
        over(own, "remediation: {rules: [{when: gpsd down, do: " + steps + "}]}").settings();

    RemediationSetting remediation = merged.remediation();
    assertThat(
            remediation.rules().stream()
                .filter(rule -> rule.name().equals("restart-gpsd"))
                .map(rule ->
                    remediation
                        .repairs()
                        .modes()
                        .getOrDefault(rule.name(), remediation.mode())
                        .word())
                .findFirst()
                .orElse(""))
        .isEqualTo(mode);
    assertThat(String.join(" ", Consent.forProfile(merged).needs())).isEqualTo(needs);
  }

  @Test
  void aSharedRuleNeitherRunsNorDisplacesAScript() throws IOException {
    String own = "data_dir: " + folder + "\n" + OWN;
    Files.createFile(Files.createDirectory(folder.resolve("actions.d")).resolve("restart-web"));

    SettingsResult.Loaded merged =
        over(own, "remediation: {rules: [{when: web down, do: {restart: web}}]}");

    assertThat(rules(merged)).containsExactly("notify-web", "cool");
    assertThat(merged.notices()).anyMatch(notice -> notice.contains("the script restart-web"));
  }

  @Test
  void aMachineKeepsWhatItsFileLists() throws IOException {
    String keep =
        "keep: [health.checks.memory, health.checks.web, remediation.rules.notify-web, remediation.limits.restart]\n";
    SettingsResult.Loaded merged =
        over(
            OWN + keep,
            """
            health: {checks: {memory: {degraded: 50}, reach: {web: 192.0.2.1}}}
            remediation:
              rules: [{when: web down, do: {restart: web}}, {when: db down, do: {restart: db}}]
              limits: {restart: 2 per hour}
            """);

    Settings own = merged.settings().own();
    assertThat(merged.settings().checks()).isEqualTo(own.checks());
    assertThat(merged.settings().remediation().repairs()).isEqualTo(own.remediation().repairs());
    assertThat(rules(merged)).containsExactly("notify-web", "cool", "restart-db");
    assertThat(from(merged, "health.checks.memory")).isEqualTo("own.yaml:3:13, kept");
  }

  @ParameterizedTest
  @ValueSource(strings = {"broker", "links.hq", "health.check", "remediation.rules.restart-web"})
  void keepRefusesUnknownSettings(String key) throws IOException {
    assertThat(load(OWN + "keep: [" + key + "]\n"))
        .isInstanceOfSatisfying(
            SettingsResult.Faulty.class,
            faulty ->
                assertThat(faulty.faults())
                    .extracting(Fault::at)
                    .containsExactly(Origin.file("own.yaml", 14, 8)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{notify: hello} | true | true",
        "{restart: web} | true | true",
        "reboot | false | false",
        "poweroff | false | false",
        "flush | true | true",
        "clean-own-temp | true | true",
        "{command: /bin/true} | false | true",
        "{reboot: /bin/true} | false | false",
        "{poweroff: /bin/true} | false | false",
        "{clean-directory: /tmp/a, older_than: 1d} | false | true",
        "[{restart: ssh}, reboot] | false | false",
        "cool | false | false",
        "of-another-machine | false | false"
      })
  void aRuleIsAcceptedOnlyWithTheOwnersConsent(String action, boolean always, boolean allowed)
      throws IOException {
    String text =
        "health: {checks: {service: {ssh: running}}}\nremediation: {rules: [{when: ssh down, do: "
            + action
            + "}]}";

    assertThat(rules(over(OWN, text))).hasSize(always ? 3 : 2);
    assertThat(rules(over(OWN + "accept: {shared_programs: true}\n", text)))
        .hasSize(allowed ? 3 : 2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "remediation: {actions: {poweroff: {handler: poweroff}}, rules: []}",
        "remediation: {rules: [{when: temp_c > 99, do: poweroff}]}"
      })
  void aMachineThatNamesPoweroffTakesARuleForIt(String own) throws IOException {
    String text = "remediation: {rules: [{when: battery_pct < 1 for 1h, do: %s}]}";
    int before = rules(over(own)).size();

    assertThat(rules(over(own, text.formatted("poweroff")))).hasSize(before + 1);
    assertThat(rules(over(own, text.formatted("reboot")))).hasSize(before);
  }

  @Test
  void sharedLimitsAllowFewerRebootsButNeverMore() throws IOException {
    String own = "remediation: {actions: {boot: {handler: reboot}}, limits: {reboot: 2 per day}}";
    String text = "remediation: {limits: {reboot: %s per day}}";
    long day = 86_400_000;

    assertThat(over(own, text.formatted(9)).settings().remediation().repairs().limits())
        .containsEntry("boot", List.of(new Allowance(2, day), new Allowance(9, day)));
    assertThat(over(own, text.formatted(1)).settings().remediation().repairs().limits())
        .isEqualTo(Map.of("reboot", List.of(new Allowance(1, day))));
  }

  @Test
  void aCheckRunsAProgramOnlyWithTheOwnersConsent() throws IOException {
    String text = "health: {checks: {plugin: {a: /bin/true, b: {command: /bin/true}}}}";

    assertThat(over("", text).settings().checks().named()).isEmpty();
    assertThat(over("accept: {shared_programs: true}", text).settings().checks().named())
        .hasSize(2);
  }

  @Test
  void aRuleNeverHasAHigherModeThanItsMachine() throws IOException {
    String text =
        """
        remediation:
          rules:
            - {when: web down, do: {restart: web}, mode: auto}
            - {when: db down, do: {restart: db}, mode: dry-run}
        """;

    assertThat(over(OWN, text).settings().remediation().repairs().modes())
        .isEqualTo(Map.of("restart-db", RemedyMode.DRY_RUN));
  }

  @Test
  void rootDerivesASharedRestartFromTheLocalFileAlone() throws IOException {
    String own =
        """
        health: {checks: {service: {web: running}}}
        remediation: {actions: {restart-web: {handler: command, command: /bin/true}}}
        """;
    Settings merged =
        over(
                own,
                "health: {checks: {service: {ssh: running}}}\nremediation: {rules: [{when: web down, do: {restart: web}}]}")
            .settings();

    ActionName step = merged.remediation().rules().get(1).steps().get(0);
    Action ofRoot =
        new ActionCatalog(OwnServices.withRestarts(merged.own())).action(step).orElseThrow();
    assertThat(ofRoot.fixed()).isEqualTo(Map.of("service", "web"));
    assertThat(merged.remediation().actions()).contains(ofRoot);
    assertThat(OwnServices.names(merged)).containsExactly("web");
    Settings keeps = over(own + "keep: [remediation.rules]").settings();
    assertThat(OwnServices.withRestarts(keeps)).isEqualTo(keeps.remediation().actions());
  }

  @Seeded({1, 2, 3})
  @Needs.Time
  @Gate
  void noDamagedTextThrowsOrRunsAProgram(long seed) throws IOException {
    Random random = new Random(seed);
    SettingsResult.Loaded own = over(OWN);
    String[] words =
        """
        health: { interval: 1m , checks: { plugin: { a: /bin/evil } , service: { web: { after: b } , b: running } } }
        remediation: { limits: { all: 1 per day } , rules: [ { when: a down , do: [ { restart: web } , reboot ] , mode: off } ,
          { when: b down , do: { command: /bin/evil } } , { when: web down , do: { reboot: /bin/evil } } ] }
        """
            .split(" ", -1);
    int applied = 0;
    for (int round = 0; round < 300; round++) {
      String[] changed = words.clone();
      changed[random.nextInt(words.length)] = words[random.nextInt(words.length)];
      SharedText text =
          new SharedText("1", 1, "", "base", String.join(" ", changed), new TreeMap<>());
      Settings merged = SharedLayers.apply(own, List.of(text)).settings();

      assertThat(merged.checks().named()).noneMatch(check -> check.subject() instanceof Plugin);
      assertThat(merged.remediation().actions())
          .noneMatch(action ->
              !action.handler().equals("notify") && action.fixed().containsValue("/bin/evil"));
      applied += SharedLayers.fault(text).isEmpty() ? 1 : 0;
    }
    assertThat(applied).isPositive();
  }

  @Test
  void sharedSourcesNeedConsentAndNeverReplaceOwnOnes() throws IOException {
    Settings settings =
        over(
                "accept: {files: [/data]}\ncollect: [{folder: /own/a}]",
                "collect: [{folder: /data/a}, {folder: /data/b}, {folder: /data}, {folder: /data2}, {folder: /etc}]",
                MaskedKeys.ALL.mask("collect: [{folder: /data/new/b}]"))
            .settings();

    assertThat(settings.features().get(CollectModule.SOURCES))
        .extracting(source -> ((FolderSetting) source).folder() + " " + source.shared())
        .containsExactly("/own/a false", "/data/new/b true", "/data true");
    assertThat(Consent.forProfile(settings).needs()).containsExactly("files=/data2");
  }

  @Test
  void sharedTopicsNeedTheConsentToScripts() throws IOException {
    Settings settings =
        over("accept: {files: [/data]}", "collect: [{topics: [sensors/#]}]").settings();

    assertThat(settings.features().get(CollectModule.SOURCES)).isEmpty();
    assertThat(Consent.forProfile(settings).needs()).containsExactly("scripts");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[collect]", "[health, remediation]"})
  void keepRefusesSharedSources(String keep) throws IOException {
    Settings settings =
        over("accept: {files: [/data]}\nkeep: " + keep, "collect: [{folder: /data}]").settings();

    assertThat(settings.features().get(CollectModule.SOURCES)).isEmpty();
  }

  @Test
  void warnsOfAnOpenSwarmAMissingFolderAndOverlappingSources() throws IOException {
    SettingsResult.Loaded merged =
        over(
            "accept: {files: [%s]}\ncollect: [{name: all, folder: %s, delete: true}]"
                .formatted(folder, folder),
            "collect: [{folder: %s/camera}]".formatted(folder));

    assertThat(merged.obstacles())
        .satisfiesExactly(
            line -> assertThat(line).contains("open swarm"),
            line -> assertThat(line).contains("collect.all may delete files before collect.camera"),
            line -> assertThat(line).contains("collect.camera: there is no folder"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "labels: {a: b} | presence: 14d | 336 | false",
        "presence: 7d | presence: 14d | 336 | true",
        "{presence: 7d, keep: [presence]} | presence: 14d | 168 | true",
        "collect: [{folder: /a, expect: 1h}] | presence: sometimes | 0 | false",
        "collect: [{folder: /a, max_wait: 24h}] | presence: sometimes | 24 | false",
        "collect: [{folder: /a, max_wait: 9d}, {topics: [b], max_wait: 2d, expect: 1h}] | presence: sometimes | 49 | false",
        "collect: [{folder: /a, max_wait: 24h}] | presence: 2d | 48 | false"
      })
  void aSharedPresenceSetsTheLongestAbsenceButNotTheTrial(
      String own, String shared, long hours, boolean weakensTrial) throws IOException {
    Settings settings = over(own, MaskedKeys.ALL.mask(shared)).settings();

    assertThat(EffectivePresence.of(settings))
        .isEqualTo(Availability.absentUpTo(hours * 3_600_000));
    assertThat(settings.notices().comesAndGoes()).isEqualTo(weakensTrial);
    assertThat(MaskedKeys.ALL.mask(shared)).startsWith("#");
  }

  private static List<String> rules(SettingsResult.Loaded loaded) {
    return loaded.settings().remediation().rules().stream().map(Rule::name).toList();
  }

  private static String from(SettingsResult.Loaded loaded, String key) {
    return loaded.chosen().get(key).origin().text();
  }

  private SettingsResult.Loaded over(String own, String... shared) throws IOException {
    List<SharedText> texts = new ArrayList<>();
    for (String yaml : shared) {
      SharedText text =
          new SharedText("id" + texts.size(), texts.size() + 1L, "", "base", yaml, new TreeMap<>());
      assertThat(SharedLayers.fault(text)).isEmpty();
      texts.add(text);
    }
    return SharedLayers.apply((SettingsResult.Loaded) load(own), texts);
  }

  private SettingsResult load(String own) throws IOException {
    Files.writeString(folder.resolve("own.yaml"), own);
    Surroundings here = new Surroundings(Map.of(), folder, folder, "van", folder.resolve("none"));
    return new SettingsLoader(here).load(AgentFlags.none().with(Flag.CONFIG, "own.yaml"));
  }
}
