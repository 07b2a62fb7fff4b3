package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.explain.AlertSentences;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.Destination.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where notices go, as a file has it. */
class AlertSettingsTest {
  @TempDir Path folder;
  private SettingsFixture machine;

  @BeforeEach
  void machine() {
    machine = new SettingsFixture(folder);
  }

  private NoticeSetting read(String yaml) {
    return machine.settings(yaml).notices();
  }

  @Test
  void withoutSettingsNoNoticesAreSent() {
    assertThat(read("")).isEqualTo(NoticeSetting.USUAL);
  }

  @Test
  void textsOfRulesAreAlertsAndRepairsAreNotUnlessTheFileSaysSo() {
    assertThat(read("").rules()).isTrue();
    assertThat(read("").repairs()).isFalse();
    NoticeSetting other = read("notices: {rules: false, repairs: true}");
    assertThat(other.rules()).isFalse();
    assertThat(other.repairs()).isTrue();
  }

  @Test
  void oneAddressIsEnough() {
    NoticeSetting notices = read("notices: {to: ntfy://ntfy.example.org/north-sea}");
    assertThat(notices.to())
        .containsExactly(Destination.of(Kind.URL, "ntfy://ntfy.example.org/north-sea"));
    assertThat(AlertSentences.of(notices))
        .containsExactly(
            "When a machine is silent for 10 min, a message goes to ntfy at ntfy.example.org.");
  }

  @Test
  void aListMayHaveEveryKind() {
    NoticeSetting notices =
        read(
            """
            presence: sometimes
            notices:
              silent_after: 1h
              alive: "https://uptime.example.org/api/push/secret"
              to:
                - "smtp://u:secret@mail.example.org/?from=a@example.org&to=b@example.org"
                - webhook: "https://matrix.example.org/send/{incident}"
                  method: put
                  headers: {Authorization: "file:matrix.token", X-Site: north}
                  template: '{"body": "{text}"}'
                - {topic: alarms/site}
                - {program: /usr/local/bin/sms --to 1}
                - {mail: /usr/sbin/sendmail root}
            """);
    assertThat(notices.comesAndGoes()).isTrue();
    assertThat(notices.silentAfterMillis()).isEqualTo(3_600_000);
    assertThat(notices.alive()).contains("https://uptime.example.org/api/push/secret");
    assertThat(notices.to())
        .extracting(Destination::kind)
        .containsExactly(Kind.URL, Kind.URL, Kind.TOPIC, Kind.PROGRAM, Kind.PROGRAM);
    assertThat(notices.to())
        .extracting(Destination::method)
        .containsExactly("", "PUT", "", "", "mail");
    assertThat(notices.to().get(1).headers())
        .containsEntry("Authorization", "file:" + machine.work.resolve("matrix.token"))
        .containsEntry("X-Site", "north");
    assertThat(AlertSentences.of(notices))
        .containsExactly(
            "When a machine is silent for 1 h, a message goes to mail by mail.example.org, webhook"
                + " at matrix.example.org, topic alarms/site, program /usr/local/bin/sms and"
                + " program /usr/sbin/sendmail.");
  }

  @Test
  void noTextOfTheSettingsShowsASecret() {
    machine.file(
        """
        notices:
          alive: "https://u:hidden@uptime.example.org/hidden?hidden"
          to: ["https://u:hidden@h.example/hidden", "telegram://1:hidden/@hidden"]
        """);
    SettingsResult.Loaded loaded = machine.loaded(AgentFlags.none());
    assertThat(loaded.toString()).doesNotContain("hidden");
    assertThat(loaded.chosen().get("notices.to").value())
        .isEqualTo("webhook at h.example, Telegram");
    assertThat(loaded.chosen().get("notices.alive").value())
        .isEqualTo("webhook at uptime.example.org");
  }

  @Test
  void eachAddressInAFileIsADestination() throws IOException {
    Path file = machine.work.resolve("secrets");
    SettingsFixture.write(file, "# phones\nntfy://h/one\n\n  telegram://1:A/@b\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    NoticeSetting notices = read("notices: {to: file:secrets}");
    assertThat(notices.to())
        .containsExactly(
            Destination.of(Kind.URL, "file:" + file),
            Destination.of(Kind.URL, "file:" + file + "#2"));
    assertThat(machine.loaded(AgentFlags.none()).obstacles()).isEmpty();
  }

  @Test
  void aFaultInAFileIsReportedButStopsNothing() throws IOException {
    Path file = machine.work.resolve("secrets");
    machine.file("notices: {to: file:secrets}");
    String at = "echo_config.yaml:1:15: ";
    String user = System.getProperty("user.name");
    assertThat(machine.loaded(AgentFlags.none()).obstacles())
        .containsExactly(
            at
                + "there is no file "
                + file
                + " on this machine; write the address into it, then type: sudo chgrp "
                + user
                + " "
                + file
                + " && sudo chmod 640 "
                + file);
    SettingsFixture.write(file, "\nntfy://h\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(machine.loaded(AgentFlags.none()).obstacles())
        .containsExactly(
            at + file + ":2: an address has no topic; write ntfy://h/TOPIC",
            at + "everybody on this machine can read " + file + "; type: sudo chmod o= " + file);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "to: 'ntfy+http://a:hidden@h/t' | for ntfy at h crosses the network unencrypted",
        "to: 'ntfy+http://tk_hidden@h/t' | for ntfy at h crosses the network unencrypted",
        "to: 'http://a:hidden@h/t' | for webhook at h crosses the network unencrypted",
        "to: 'tgram://1:hidden/1?server=http://h' | for Telegram at h crosses the network",
        "alive: 'http://a:hidden@h/t' | for webhook at h crosses the network unencrypted",
        "to: 'ntfy+http://a:hidden@127.0.0.1/t' |",
        "to: 'ntfy+http://h/hidden' |",
        "to: 'smtp://a@b.c:hidden@h/?to=a@b.c' |",
        "to: 'https://ntfy.sh/hidden' | ntfy displays webhooks as raw JSON",
        "to: 'https://discord.com/api/webhooks/1/hidden' | expects its own JSON format",
        "to: 'https://discord.com/api/webhooks/1/hidden/slack' |"
      })
  void aDoubtfulAddressGetsTheSameWarningInTheConfigurationAndInAFile(String key, String warning)
      throws IOException {
    String[] parts = key.split("'", -1);
    secret("secrets", parts[1]);
    for (String setting : List.of(key, parts[0] + "file:secrets")) {
      List<String> lines = obstacles("notices: {" + setting + "}");
      assertThat(lines).hasSize(warning == null ? 0 : 1);
      assertThat(lines).allMatch(line -> line.contains(warning) && !line.contains("hidden"));
    }
  }

  @Test
  void noLineOfAFileIsSilentlyIgnored() throws IOException {
    secret("to", "\uFEFF; phones\r\nntfy://h/t\r\n");
    secret("login", "\uFEFFBearer a\r\nBearer b\r\n");
    secret("alive", "https://h/one\nhttps://h/two\n");
    assertThat(obstacles("notices: {to: file:to}")).isEmpty();
    assertThat(
            obstacles(
                """
                notices:
                  alive: file:alive
                  to: {webhook: file:to, headers: {Authorization: file:login}}
                """))
        .satisfiesExactly(
            line -> assertThat(line).contains("login:2: this line is ignored"),
            line -> assertThat(line).contains("to:2: an address must begin with https://"),
            line -> assertThat(line).contains("alive:2: this line is ignored"));
  }

  private void secret(String name, String content) throws IOException {
    Path file = machine.work.resolve(name);
    SettingsFixture.write(file, content);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
  }

  private List<String> obstacles(String yaml) throws IOException {
    machine.file(yaml);
    Path file = machine.loaded(AgentFlags.none()).file().orElseThrow();
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    return machine.loaded(AgentFlags.none()).obstacles();
  }

  @Test
  void aWorldReadablePasswordIsReported() throws IOException {
    machine.file("notices: {to: ['ntfy://h/t', 'ntfy://a:hidden@h/t']}");
    Path file = machine.loaded(AgentFlags.none()).file().orElseThrow();
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(machine.loaded(AgentFlags.none()).obstacles())
        .containsExactly(
            "echo_config.yaml:1:15: everybody on this machine can read the password for ntfy at h"
                + " here; move the address to a file and refer to it as file:/PATH");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    assertThat(machine.loaded(AgentFlags.none()).obstacles()).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "to: slack://hidden | notices.to: must begin with a supported scheme; write ntfy://",
        "to: file:/a#2 | notices.to: must be a path without #; rename the file",
        "to: ntfy://h | notices.to: has no topic; write ntfy://h/TOPIC",
        "to: {topic: swarm/x} | notices.to: the topic must not be below swarm/, where the nodes",
        "to: {topic: a/#} | notices.to: the topic must be an MQTT topic like alarms/pump",
        "to: {program: sms} | notices.to.program: must begin with the absolute path of a program",
        "to: {webhook: ntfy://h/hidden} | notices.to.webhook: must begin with https://, http:// or",
        "to: {method: PUT} | notices.to: missing destination; give one of webhook, topic,"
            + " program, mail",
        "to: {topic: a, mail: /b} | notices.to: more than one destination; give one of webhook",
        "to: {topic: a, method: PUT} | notices.to.method: only valid for a webhook; remove it",
        "to: {webhook: http://h, method: DELETE} | notices.to.method: must be one of GET, POST",
        "to: {webhook: http://h, headers: {Host: x}} | notices.to.headers: `Host` is not an"
            + " allowed header",
        "to: {webhook: http://h, template: '{\"a\": {text}}'} | notices.to.template: is not"
            + " valid JSON",
        "to: {webhook: http://h, template: '{tetx}'} | notices.to.template: has an unknown"
            + " placeholder",
        "to: 'http://h/{place}' | notices.to: has an unknown placeholder",
        "alive: ntfy://h/hidden | notices.alive: must begin with https://, http:// or file:/; write",
        "silent_after: 9s | notices.silent_after: must be 10s to 7d, not `9s`; write 10s",
        "to: smtp://u:hidden@h/?from=a@b.c&to=a@b.c,hidden | unknown key `notices.hidden`; a value with a comma"
      })
  void aMistakeIsOneLineWithoutSecrets(String key, String line) {
    List<String> faults = machine.file("notices: {" + key + "}").faults(AgentFlags.none());
    assertThat(faults).first().asString().contains(line);
    assertThat(faults).noneMatch(fault -> fault.replace("`notices.hidden`", "").contains("hidden"));
  }
}
