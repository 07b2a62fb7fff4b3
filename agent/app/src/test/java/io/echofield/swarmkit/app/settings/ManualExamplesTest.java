package io.echofield.swarmkit.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.settings.schedules.ScheduleCheck;
import io.echofield.swarmkit.app.settings.shared.ScriptList;
import io.echofield.swarmkit.app.settings.shared.SharedLayers;
import io.echofield.swarmkit.app.settings.shared.SharedReader;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.feature.shared.SharedContent;
import io.echofield.swarmkit.feature.shared.SharedText;
import io.echofield.swarmkit.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies each configuration example of the manual to the file that the Debian package installs, in
 * the way that its page says: appended to that file, or shared with a machine that has it.
 *
 * <p>No agent runs, so this does not show that the servers, services and files of an example exist.
 */
class ManualExamplesTest {
  private static final String PACKAGE = "tools/cli/src/main/dist/debian/";
  private static final Pattern INSTALLED = Pattern.compile("(?s)<<'YAML'\n(.*?\n)YAML\n");

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```yaml\n(.*?)^```$");
  private static final Pattern APPENDED_LINE =
      Pattern.compile("echo '([^']*)' \\| sudo tee -a /etc/echofield/service\\.yaml");

  /** What a page tells the owner of a machine to accept, as far as shared settings depend on it. */
  private static final Pattern CONSENT =
      Pattern.compile("(?:--accept|config accept) (manage|orders|scripts|repairs=[a-z]+)");

  /** A script that a page tells its reader to save. */
  private static final Pattern LOCAL_SCRIPT =
      Pattern.compile("/etc/echofield/actions\\.d/([a-z-]+)");

  private static final Pattern RESTART_RULE = Pattern.compile("when: .*\\{restart: ");

  /** A file that the service reads, and a folder that it writes. */
  private static final Pattern READ = Pattern.compile("(?:_file: |file:)(/[\\w./-]+)");

  private static final Pattern WRITTEN = Pattern.compile("(?:files|data_dir): \"?(/[\\w./-]+)");

  @TempDir Path folder;

  record Example(String page, int number, String yaml) {
    boolean isOnlyShared() {
      return page.equals("docs/shared-settings.md") || ScriptList.hasScriptsKey(yaml);
    }

    boolean isShared() {
      return isOnlyShared() || page.equals("docs/healing.md") || page.equals("README.md");
    }

    @Override
    public String toString() {
      return page + ", example " + number;
    }
  }

  static Stream<Example> appended() throws IOException {
    return examples().stream().filter(example -> !example.isOnlyShared());
  }

  static Stream<Example> shared() throws IOException {
    return examples().stream().filter(Example::isShared);
  }

  @ParameterizedTest
  @MethodSource("appended")
  void anAppendedExampleAppliesWithoutConsent(Example example) throws IOException {
    SettingsFixture machine = new SettingsFixture(folder);
    Settings before = machine.settings(installed());
    for (String name : find(LOCAL_SCRIPT, read(example.page()))) {
      Path script = SettingsFixture.make(before.dataDir().resolve("actions.d")).resolve(name);
      Files.writeString(script, "#!/bin/sh\ntrue\n");
      Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    SettingsResult.Loaded after =
        machine.file(installed() + withFiles(example.yaml())).loaded(AgentFlags.none());

    assertThat(after.settings()).isNotEqualTo(before);
    ScheduleCheck schedules = ScheduleCheck.withScripts(after.settings());
    assertThat(schedules.faults(after.chosen())).isEmpty();
    assertThat(schedules.warnings(after.chosen())).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("appended")
  void theServiceCanReachThePathsOfAnExample(Example example) throws IOException {
    assertThat(read(PACKAGE + "echofield.service").lines())
        .as("the sandbox that this test assumes")
        .contains("User=echofield", "ProtectSystem=full")
        .noneMatch(line -> line.matches("(ReadOnlyPaths|InaccessiblePaths|PrivateDevices)=.*"));
    assertThat(find(READ, example.yaml())).allMatch(file -> file.startsWith("/etc/echofield/"));
    assertThat(find(WRITTEN, example.yaml()))
        .noneMatch(path -> path.matches("/(boot|efi|etc|usr|root|home)(/.*)?"));
  }

  @ParameterizedTest
  @MethodSource("shared")
  void aSharedExampleAppliesCompletelyWithTheConsentOfItsPage(Example example) throws IOException {
    SortedMap<String, String> scripts = new TreeMap<>();
    for (ScriptList.Script script : ScriptList.parse(example.page(), example.yaml())) {
      scripts.put(script.name().text(), "#!/bin/sh\ntrue\n");
    }
    Settings base = new SettingsFixture(folder).settings(installed());
    Faults faults = new Faults();
    var _ =
        SharedReader.check(
            example.page(),
            new SharedContent(example.yaml(), scripts),
            base.remediation().actions(),
            name -> false,
            false,
            faults);
    assertThat(faults.inOrder()).as("faults of config share").extracting(Fault::line).isEmpty();

    Consent consent = Consent.parse(find(CONSENT, read(example.page())));
    ConsentFile.inDataDir(SettingsFixture.make(base.dataDir()))
        .write(new ConsentFile.Content(consent, new TreeMap<>()));
    Settings member = new SettingsFixture(folder).settings(installed());
    SharedText text =
        new SharedText("id", 1, "", "base", ScriptList.withActionNames(example.yaml()), scripts);
    SharedLayers applied = new SharedLayers(member, Map.of(), List.of(text));

    assertThat(applied.remarks(text)).as("remarks of config shared").isEmpty();
    assertThat(applied.actsByRepairConsent(text))
        .as("its rule restarts the service in the default mode")
        .isEqualTo(RESTART_RULE.matcher(example.yaml()).find());
  }

  @Test
  void aRepeatedSectionIsRefusedWithAdvice() {
    SettingsFixture machine =
        new SettingsFixture(folder).file(ConfigTemplate.text() + "http: {port: 8481}");
    assertThat(machine.faults(AgentFlags.none()))
        .singleElement()
        .asString()
        .contains("move these settings into that section");
  }

  /** Returns the package's {@code service.yaml}, with its data folder in the temporary folder. */
  private String installed() throws IOException {
    return find(INSTALLED, read(PACKAGE + "echofield/postinst"))
        .get(0)
        .replace("/var/lib", folder.toString());
  }

  /** Creates the files that the page asks its reader to copy, and returns the example with them. */
  private String withFiles(String yaml) throws IOException {
    Path etc = Files.createDirectories(folder.resolve("copied"));
    for (String file : find(READ, yaml)) {
      String content = file.endsWith(".pem") ? certificate() : "secret";
      Files.writeString(etc.resolve(Path.of(file).getFileName()), content);
    }
    return yaml.replace("_file: /etc/echofield", "_file: " + etc);
  }

  /** Returns any certificate that the JDK trusts, as PEM. */
  private static String certificate() throws IOException {
    try {
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init((KeyStore) null);
      byte[] bytes =
          ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()[0].getEncoded();
      return "-----BEGIN CERTIFICATE-----\n"
          + Base64.getMimeEncoder().encodeToString(bytes)
          + "\n-----END CERTIFICATE-----\n";
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  private static List<Example> examples() throws IOException {
    List<String> pages = new ArrayList<>(List.of("README.md", "docs/reference/settings.md"));
    try (Stream<Path> docs = Files.list(Checkout.ROOT.resolve("docs"))) {
      docs.map(page -> "docs/" + page.getFileName())
          .filter(page -> page.endsWith(".md"))
          .sorted()
          .forEach(pages::add);
    }
    List<Example> examples = new ArrayList<>();
    for (String page : pages) {
      String text = read(page);
      List<String> found = new ArrayList<>(find(BLOCK, text));
      found.addAll(find(APPENDED_LINE, text));
      for (int i = 0; i < found.size(); i++) {
        examples.add(new Example(page, i + 1, found.get(i)));
      }
    }
    assertThat(examples).hasSizeGreaterThan(20);
    return examples;
  }

  private static String read(String file) throws IOException {
    return Files.readString(Checkout.ROOT.resolve(file));
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }
}
