package io.echofield.swarmkit.app;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.links.PasswordFile;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.feature.pause.Pause;
import io.echofield.swarmkit.feature.pause.Pauses;
import io.echofield.swarmkit.link.tls.PemFile;
import io.echofield.swarmkit.notice.host.AddressFile;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The files that people write beside the configuration, as their editors save them. */
class WrittenFilesTest {
  private static final int LONG = 60_000;

  @TempDir Path folder;

  enum Editor {
    UNIX(UTF_8, "", "\n"),
    NOTEPAD(UTF_8, "\uFEFF", "\r\n"),
    OLD_MAC(UTF_8, "", "\r"),
    POWERSHELL(UTF_16LE, "\uFEFF", "\r\n"),
    BIG_ENDIAN(UTF_16BE, "\uFEFF", "\n");

    private final String charset;
    private final String mark;
    private final String lineEnd;

    Editor(Charset charset, String mark, String lineEnd) {
      this.charset = charset.name();
      this.mark = mark;
      this.lineEnd = lineEnd;
    }

    /** Several parts are saved one by one, and joined as by {@code cat}. */
    Path save(Path file, String... parts) throws IOException {
      String text = mark + String.join(mark, parts).replace("\n", lineEnd);
      return Files.writeString(file, text, Charset.forName(charset));
    }
  }

  @ParameterizedTest
  @EnumSource
  void addressesAndHeadersAreRead(Editor editor) throws IOException {
    Path file = editor.save(folder.resolve("to"), "ntfy://h/t\n\n", "# Köln\n", "Bearer abc \n");
    assertThat(AddressFile.read(file))
        .containsExactly(
            new AddressFile.Line(1, "ntfy://h/t"), new AddressFile.Line(4, "Bearer abc"));
  }

  @ParameterizedTest
  @EnumSource
  void aPasswordKeepsItsBlanks(Editor editor) throws IOException {
    assertThat(PasswordFile.read(editor.save(folder.resolve("pw"), " grün \n\n")))
        .isEqualTo(" grün ");
  }

  @ParameterizedTest
  @EnumSource
  @Needs.Time
  @Gate
  void certificatesAreRead(Editor editor) throws Exception {
    String pem = BrokerCertificate.loadOrCreate(folder.resolve("keys")).authorityPem() + "\n";
    assertThat(certificates(editor.save(folder.resolve("ca.pem"), pem, pem))).isEqualTo(2);
  }

  private static int certificates(Path file) {
    return PemFile.certificates(file).fold(List::size, reason -> 0);
  }

  @ParameterizedTest
  @EnumSource
  void keptSettingsMayBeEdited(Editor editor) throws Exception {
    NodeFolders folders = new NodeFolders(folder);
    editor.save(folders.storedSettings(), "node_id: van-2\ncell: north\n");
    assertThat(StoredSettings.read(folders).name()).contains(new NodeId("van-2"));
  }

  @ParameterizedTest
  @EnumSource
  void aPauseByHandHasItsEnd(Editor editor) throws IOException {
    editor.save(folder.resolve("STOP"), "until 2999-12-24T18:00Z\nreason new pump\n");
    assertThat(new Pauses(folder).nodePause())
        .contains(new Pause(Optional.of(Instant.parse("2999-12-24T18:00:00Z")), "new pump"));
  }

  @Test
  void anOlderCodePageIsRefusedByName() throws IOException {
    SettingsFixture machine = new SettingsFixture(folder);
    Path to = machine.work.resolve("to");
    Files.writeString(to, "# Köln\nntfy://h/t\nntfy://me:grün@h/t\n", ISO_8859_1);
    machine.file("notices: {to: \"file:%s\"}".formatted(to));
    assertThat(machine.loaded(AgentFlags.none()).obstacles())
        .filteredOn(line -> line.contains(to + ":"))
        .singleElement()
        .asString()
        .endsWith(to + ":1: not valid UTF-8; save it as UTF-8");

    String reason = PemFile.certificates(to).fold(_ -> "", why -> why);
    assertThat(reason).startsWith(to + ":1: not valid UTF-8; save it as UTF-8");

    NodeFolders folders = new NodeFolders(folder);
    Files.writeString(folders.storedSettings(), "node_id: van-2\n# Köln\n", ISO_8859_1);
    assertThatThrownBy(() -> StoredSettings.read(folders))
        .hasMessageContaining(folders.storedSettings() + ":2: not valid UTF-8; save it as UTF-8");

    Files.writeString(folder.resolve("STOP"), "reason Köln\nuntil 2000-01-01T00:00Z", ISO_8859_1);
    assertThat(new Pauses(folder).nodePause())
        .contains(new Pause(Optional.empty(), "STOP:1: not valid UTF-8; save it as UTF-8"));

    Path password = Files.writeString(folder.resolve("pw"), "grün", ISO_8859_1);
    assertThatThrownBy(() -> PasswordFile.read(password))
        .hasMessageContainingAll(password.toString(), "save it as UTF-8");
    machine.file("links: [{mqtt: \"mqtt://me@hq\", password_file: \"%s\"}]".formatted(password));
    assertThat(machine.loaded(AgentFlags.none()).obstacles())
        .anyMatch(line -> line.contains(password + ": not valid UTF-8"));
  }

  @Test
  void aLongFileIsReadToItsEndOrRefused() throws IOException {
    SettingsFixture machine = new SettingsFixture(folder);
    Path to = Files.writeString(folder.resolve("to"), "# note\n".repeat(LONG) + "ntfy://h/t");
    assertThat(AddressFile.read(to)).containsExactly(new AddressFile.Line(LONG + 1, "ntfy://h/t"));

    Files.writeString(to, "# note\n".repeat(3 * LONG));
    machine.file("notices: {to: \"file:%s\"}".formatted(to));
    assertThat(machine.loaded(AgentFlags.none()).obstacles())
        .anyMatch(line -> line.contains(to + " is larger than 1 MiB"));
  }

  @Test
  void manyLineEndsInAPasswordTakeLittleTime() {
    Path file = folder.resolve("pw");
    Fuzzer.test(
        Target.ofText(
            "a password",
            List.of("\n".repeat(4 * LONG) + "x", "x" + "\r\n".repeat(LONG)),
            NoRefusal.class,
            text -> assertThat(PasswordFile.read(Files.writeString(file, text))).endsWith("x")),
        0);
  }

  @Test
  @Needs.Time
  @Gate
  void longLinesAndManyLinesOfAConfigurationTakeLittleTime() {
    String blanks = " ".repeat(LONG);
    String keys =
        IntStream.range(0, LONG / 6).mapToObj(i -> "k" + i).collect(Collectors.joining(","));
    String mostKeys = keys.substring(0, keys.indexOf(",k250,"));
    List<String> texts =
        List.of(
            "health: {checks: {reach: {wan: a, " + mostKeys + "}}}",
            "health: {checks: {disk: {" + mostKeys.replace(",", ": 1, ") + "}}}",
            "# a" + blanks + "b",
            "a: b" + blanks + "c: d",
            "node_id: a" + "\n".repeat(LONG) + "cell: [",
            "{node_id: a, " + keys + "}",
            "health: {checks: {reach: {wan: a, " + keys + "}}}",
            "broker: {bind: '" + ":".repeat(LONG) + "x'}",
            "no_proxy: ['" + ":".repeat(LONG) + "x']",
            "data_dir: " + "a/".repeat(LONG / 2),
            "links: [{http: 'http://h" + "/".repeat(LONG) + "x'}]",
            "health: {checks: {disk: {degraded: 1" + blanks + "x}}}",
            "health: {checks: {temperature: {degraded: 1" + blanks + "x}}}",
            "health: {checks: {service: {web: a" + blanks + "b}}}");
    SettingsFixture machine = new SettingsFixture(folder);
    Fuzzer.test(
        Target.ofText(
            "a configuration",
            texts,
            NoRefusal.class,
            text -> machine.file(text).load(AgentFlags.none())),
        0);
  }
}
