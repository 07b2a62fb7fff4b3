package io.echofield.swarmkit.app.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.remedy.Parameter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The words of {@code --accept}, and what their file adds to a configuration. */
class ConsentFileTest {
  @TempDir Path folder;

  @Test
  void wordsAreReadAddedAndTakenBack() {
    Consent all = Consent.parse(List.of("orders,repairs=nginx,getty@tty1,scripts", "repairs=gpsd"));

    assertThat(all.words()).containsExactly("orders", "scripts", "repairs=getty@tty1,gpsd,nginx");
    assertThat(Consent.parse(all.words())).isEqualTo(all);
    assertThat(all.minus(List.of("orders", "repairs=gpsd,nginx")).words())
        .containsExactly("scripts", "repairs=getty@tty1");
    assertThat(all.minus(List.of("repairs", "orders,scripts"))).isEqualTo(Consent.NONE);
    assertThat(Consent.NONE.plus(all)).isEqualTo(all);
  }

  @Test
  void manageIsStoredAsItsWordsSoThatEachCanBeTakenBack() throws IOException {
    store(List.of("manage"));

    Consent stored = ConsentFile.inDataDir(folder).read(new ArrayList<>()).consent();
    assertThat(stored.words())
        .containsExactly(
            "orders",
            "scripts",
            "nearby",
            "drives",
            "carry",
            "repairs=*",
            "logs=*",
            "files=/srv/echofield");
    assertThat(Consent.of(load("").settings())).isEqualTo(stored);
    assertThat(stored.minus(List.of("scripts", "repairs")).words())
        .containsExactly("orders", "nearby", "drives", "carry", "logs=*", "files=/srv/echofield");
    assertThat(stored.minus(List.of("manage"))).isEqualTo(Consent.NONE);
    assertThat(stored.notGranted(List.of("scripts", "repairs=gpsd", "logs", "upgrades")))
        .containsExactly("repairs=gpsd", "upgrades");
    assertThat(Consent.parse(List.of("repairs=web,manage")).words())
        .containsExactly("repairs=manage,web");
  }

  @Test
  void carryHasOneSizeWhichManageKeeps() {
    Consent sized = Consent.parse(List.of("carry=1GB,carry=1500m,carry"));

    assertThat(sized.words()).containsExactly("carry=1.5GB");
    assertThat(sized.plus(Consent.parse(List.of("manage"))).carry()).contains("1.5GB");
    assertThat(sized.plus(Consent.parse(List.of("carry=20MB"))).words())
        .containsExactly("carry=20MB");
    assertThat(sized.minus(List.of("carry"))).isEqualTo(Consent.NONE);
    assertThat(sized.minus(List.of("manage"))).isEqualTo(Consent.NONE);
  }

  @ParameterizedTest
  @CsvSource({
    "carry, false, carry",
    "carry, 5GB, carry=5GB",
    "carry=1000.5MB, 5GB, carry=1000.5MB",
    "carry=2TB, true, carry=2TB",
    "orders, yes, orders carry",
    "orders, false, orders"
  })
  void aStoredSizeWinsOverTheConfiguration(String stored, String configured, String profile)
      throws IOException {
    store(List.of(stored));

    Settings settings = load("accept: {carry: " + configured + "}").settings();

    assertThat(String.join(" ", Consent.forProfile(settings).accepts())).isEqualTo(profile);
  }

  @Test
  void aProfileTellsLongListsOnlyInPart() throws IOException {
    store(List.of("orders", "files=/" + "a".repeat(300)));

    assertThat(Consent.forProfile(load("").settings()).accepts())
        .containsExactly("orders", "files=/" + "a".repeat(93) + "...");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "all",
        "orders,",
        "repairs",
        "repairs=",
        "repairs=/bin/sh",
        "repairs=a,mail=b",
        "repairs=web*",
        "files=*",
        "carry=",
        "carry=20",
        "carry=19MB",
        "carry=false",
        "files=maps",
        "files=/srv/../etc",
        "files=/",
        "upgrades=abc"
      })
  void aWrongWordIsRefused(String word) {
    assertThatIllegalArgumentException().isThrownBy(() -> Consent.parse(List.of(word)));
  }

  @Test
  void theFileAddsToTheConfigurationAndItsLabelsWin() throws IOException {
    store(List.of("orders,scripts", "repairs=nginx"), "site=it's {north}", "no=null");

    SettingsResult.Loaded loaded =
        load("accept: {orders: false, repairs: gpsd}\nlabels: {site: south, role: van}");

    assertThat(Consent.of(loaded.settings()).words())
        .containsExactly("orders", "scripts", "repairs=gpsd,nginx");
    assertThat(loaded.settings().labels())
        .isEqualTo(Map.of("site", "it's {north}", "no", "null", "role", "van"));
    assertThat(loaded.chosen().get("accept.orders").origin().source()).endsWith("accept.yaml");
    assertThat(loaded.settings().remediation().orders().actions().get(1).variable().get(0).kind())
        .isEqualTo(new Parameter.OneOf(List.of("gpsd", "nginx")));
    assertThat(loaded.notices()).isEmpty();
  }

  @Test
  void withoutTheFileNothingIsAccepted() throws IOException {
    store(List.of("orders"));
    store(List.of());

    assertThat(ConsentFile.inDataDir(folder).path()).doesNotExist();
    assertThat(Consent.of(load("").settings())).isEqualTo(Consent.NONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "accept: {orders: tr\0",
        "accept: {orders",
        "accept: {shared_programs: true}",
        "remediation: {mode: auto}"
      })
  void aDamagedFileOrAnotherKeyGivesNothingAndTheNodeStarts(String text) throws IOException {
    Settings without = load("").settings();
    Files.writeString(ConsentFile.inDataDir(folder).path(), text);

    SettingsResult.Loaded loaded = load("");

    assertThat(loaded.settings()).isEqualTo(without);
    assertThat(loaded.notices()).singleElement().asString().contains("accept.yaml", "ignored");
  }

  @Test
  void theServiceNeverReadsItsDataFolderNorAFileThatOthersCanChange() throws IOException {
    assertThat(ConsentFile.of(Optional.of(Path.of("/etc/echofield/service.yaml")), folder))
        .isEqualTo(new ConsentFile(Path.of("/etc/echofield/accept.yaml"), true));

    store(List.of("scripts"));
    Path file = ConsentFile.inDataDir(folder).path();
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
    List<String> notices = new ArrayList<>();

    assertThat(new ConsentFile(file, true).read(notices).consent()).isEqualTo(Consent.NONE);
    assertThat(notices).singleElement().asString().contains("root must not use");
  }

  private void store(List<String> words, String... labels) throws IOException {
    ConsentFile.inDataDir(folder)
        .write(
            new ConsentFile.Content(Consent.parse(words), new TreeMap<>())
                .withLabels(List.of(labels)));
  }

  private SettingsResult.Loaded load(String own) throws IOException {
    Path file = Files.writeString(folder.resolve("own.yaml"), "data_dir: " + folder + "\n" + own);
    Surroundings here = new Surroundings(Map.of(), folder, folder, "van", file);
    return (SettingsResult.Loaded) new SettingsLoader(here).load(AgentFlags.none());
  }
}
