package io.echofield.swarmkit.app.settings.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.orders.OrderRegistry;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.feature.schedules.SchedulesModule;
import io.echofield.swarmkit.feature.shared.SharedContent;
import io.echofield.swarmkit.feature.shared.SharedText;
import io.echofield.swarmkit.feature.shared.SplitText;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.host.ScriptHandler;
import io.echofield.swarmkit.remedy.host.SharedScript;
import io.echofield.swarmkit.testing.Waits;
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

/** Which scripts and schedules may be shared, and which of them a machine takes. */
class SharedScriptsTest {
  private static final String ACCEPTS = "accept: {scripts: true}\n";
  private static final String TEXT = "scripts: [bin/maps.sh]\nschedules: [{do: maps, every: 1h}]\n";
  private static final ActionName MAPS = new ActionName("maps");

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "accept: {orders: true, shared_programs: true} | config accept scripts",
        "{accept: {scripts: true}, keep: [health, remediation]} | keeps its own"
      })
  void withoutConsentAMachineNamesWhatItLacks(String own, String why) throws IOException {
    SettingsResult.Loaded merged = over(own, shared(1, TEXT, "true"));

    assertThat(OrderRegistry.read(merged.settings()).action(MAPS)).isEmpty();
    assertThat(merged.settings().features().get(SchedulesModule.SCHEDULES)).isEmpty();
    assertThat(merged.notices())
        .anyMatch(notice ->
            notice.contains("lacks the script maps, the schedules") && notice.contains(why));
  }

  @Test
  void theLaterScriptRunsInAFolderOfItsOwnAndNeverAsRoot() throws Exception {
    String script = "#!/bin/sh\n# Fetches maps\ntouch here && echo $(id -u) $(ls) $PWD $0";
    Settings merged =
        over(ACCEPTS, shared(1, TEXT, "echo old"), shared(2, TEXT, script)).settings();
    Action order = OrderRegistry.read(merged).action(MAPS).orElseThrow();

    String said =
        new ScriptHandler(output -> {})
            .run(order.fixed(), false, System.nanoTime() + Waits.ampleTimeout().toNanos());

    List<String> words = List.of(said.split(" "));
    assertThat(words.get(0)).matches("[1-9][0-9]*");
    assertThat(words.get(1)).isEqualTo("here");
    assertThat(words.subList(2, 4)).allMatch(path -> Files.notExists(Path.of(path)));
    assertThat(order.help()).isEqualTo("Fetches maps");
    assertThat(merged.features().get(SchedulesModule.SCHEDULES)).hasSize(1);
    assertThat(OrderRegistry.read(merged.own()).actions()).as("what root's process sees").isEmpty();
  }

  @Test
  void aScriptForRootIsLeftOutWhoeverSentIt() throws IOException {
    SettingsResult.Loaded merged = over(ACCEPTS, shared(1, TEXT, "# as: root\nid"));

    assertThat(OrderRegistry.read(merged.settings()).action(MAPS)).isEmpty();
    assertThat(merged.notices()).anyMatch(notice -> notice.contains("never runs as root"));
  }

  @Test
  void aLocalNameWinsAlsoIfItComesLaterOrHasAMistake() throws IOException {
    SharedText text = shared(1, TEXT, "true");
    Settings merged = over(ACCEPTS, text).settings();
    Path scripts = Files.createDirectory(folder.resolve("actions.d"));
    Files.setPosixFilePermissions(scripts, PosixFilePermissions.fromString("rwx------"));
    Path local = Files.writeString(scripts.resolve("maps"), "true\n");
    assertThat(OrderRegistry.read(merged).action(MAPS)).as("not executable").isEmpty();
    Files.setPosixFilePermissions(local, PosixFilePermissions.fromString("rwx------"));
    assertThat(OrderRegistry.read(merged).actions())
        .singleElement()
        .matches(order -> !SharedScript.isSharedScript(order));
    assertThat(over(ACCEPTS, text).notices())
        .anyMatch(notice -> notice.contains("script maps is left out"));

    Files.delete(local);
    String action = "remediation: {actions: {maps: {handler: command, command: /bin/true}}}";
    assertThat(OrderRegistry.read(over(ACCEPTS + action, text).settings()).actions()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "scripts: [maps] | curl --token $(cat /etc/t) http://a/?token=$T |",
        "{scripts: [maps], schedules: [{do: mapps, every: 1h}]} | true | a.yaml:1:31: schedules: no machine has",
        "scripts: [maps] | curl http://a/?token=abc | maps:1:16: this looks like a secret",
        "scripts: [maps] | '# as: root' | maps: a shared script never runs as root",
        "scripts: [maps] | '# timeout: 13h' | maps: line 1: the timeout",
        "scripts: [maps, other] | true | a.yaml:1:17: scripts: other is empty, missing",
        "scripts: [maps, a/maps.py] | true | a.yaml:1:17: scripts: action maps already exists",
        "scripts: [maps, reboot] | true | a.yaml:1:17: scripts: action reboot already exists",
        "scripts: [maps, My_Maps] | true | a.yaml:1:17: scripts: `My_Maps` is not a valid"
            + " action name",
        "health: {interval: 1m} | true | a.yaml: does not name the script maps",
        "{health: {interval: 1m}, scripts: [maps]} | true | a.yaml: scripts and schedules"
            + " are sent separately"
      })
  void theOperatorLearnsOfEachMistake(String yaml, String script, String fault) {
    Faults faults = new Faults();
    SharedContent content = new SharedContent(yaml, new TreeMap<>(Map.of("maps", script)));
    SharedReader.check("a.yaml", content, List.of(), name -> false, false, faults);

    assertThat(faults.inOrder())
        .hasSize(fault == null ? 0 : 1)
        .allMatch(one -> one.line().startsWith(fault));
  }

  @Test
  void aFileWithAnUnderscoreTravelsUnderTheNameOfItsAction() {
    String yaml =
        "health: {checks: {service: {a_b: running}}}\nscripts: [a_b/NAME.sh]\nschedules: [{do: NAME, every: 1h}]\n";
    assertThat(ScriptList.withActionNames(yaml.replace("NAME", "a_b")))
        .isEqualTo(yaml.replace("NAME", "a-b"));
  }

  @Test
  void theOtherKeysStayInTheirLines() {
    String yaml =
        "# all\nscripts:\n- maps\nhealth:\n  interval: 1m\nschedules: [{do: maps,\n  every: 1h}]\n";

    assertThat(NewerKeys.split(yaml).baseLines())
        .isEqualTo("# all\n\n\nhealth:\n  interval: 1m\n\n\n");
    assertThat(NewerKeys.split("health: {interval: 1m}\n"))
        .isEqualTo(new SplitText("health: {interval: 1m}\n", ""));
  }

  private static SharedText shared(int number, String yaml, String script) {
    return new SharedText(
        "id" + number, number, "", "base", yaml, new TreeMap<>(Map.of("maps", script)));
  }

  private SettingsResult.Loaded over(String own, SharedText... texts) throws IOException {
    Path file = Files.writeString(folder.resolve("own.yaml"), own);
    Surroundings here = new Surroundings(Map.of(), folder, folder, "van", file);
    SettingsResult loaded =
        new SettingsLoader(here).load(AgentFlags.none().with(Flag.DATA_DIR, folder.toString()));
    return SharedLayers.apply((SettingsResult.Loaded) loaded, List.of(texts));
  }
}
