package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags.Flag;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that a release accepted still gives settings, and {@code config check} has its error. */
class EarlierFilesTest {
  @TempDir Path folder;
  private SettingsFixture machine;

  @BeforeEach
  void machine() {
    machine = new SettingsFixture(folder);
    SettingsFixture.make(machine.work.resolve("$HOME"));
  }

  private SettingsResult start(String yaml) {
    return new SettingsLoader(machine.file(yaml).surroundings()).load(AgentFlags.none());
  }

  private SettingsResult.Loaded tolerated(String yaml, String error) {
    SettingsResult result = start(yaml);
    assertThat(SettingsFixture.faults(result)).isEmpty();
    assertThat(machine.faults(AgentFlags.none())).singleElement().asString().contains(error);
    SettingsResult.Loaded loaded = (SettingsResult.Loaded) result;
    assertThat(loaded.notices()).containsAll(machine.faults(AgentFlags.none()));
    return loaded;
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          data_dir: $HOME                    | without variables    | data_dir     | /$HOME
          task_store_path: $HOME/tasks       | without variables    | data_dir     | /$HOME
          state_store_path: $HOME/state      | without variables    | data_dir     | /$HOME
          sync_path: ~bob/swarm              | without ~NAME        | links.drop   | /~bob/swarm
          sync_path: '/media/usb '           | without surrounding spaces       | links.drop   | /media/usb
          sync_path: '"/srv/swarm"'          | without quotes       | links.drop   | /srv/swarm"
          sync_path: smb://nas/swarm         | not an address       | links.drop   | /nas/swarm
          sync_path: //nas/swarm             | of this machine      | links.drop   | /nas/swarm
          sync_path: C:\\swarm               | a Unix path       | links.drop   | C:\\swarm
          links: [{files: '/srv/{site}'}]    | without placeholders | links.drop   | /srv/{site}
          links: [{files: /media/*}]         | not a pattern        | links.drop   | /media/*
          links: [{mqtt: 'mqtt://u@h', password_file: /$PW}] | without variables | links.h | /$PW
          links: [{mqtt: 'mqtt://u@h?password_file=/$PW'}]   | without variables | links.h | /$PW
          labels: {site: “north”}            | typographic quote    | labels.site  | “north”
          remediation: {actions: {a: {handler: notify, text: „voll“}}} \
            | typographic quote | remediation.actions.a | text=„voll“
          remediation: {actions: {a: {handler: clean-directory, path: /srv/*, older_than: 1d}}} \
            | not a pattern | remediation.actions.a | path=/srv/*
          """)
  void whatTheFirstReleaseAcceptedMeansTheSame(
      String yaml, String error, String key, String value) {
    assertThat(tolerated(yaml, error).chosen().get(key).value()).contains(value);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {webhook: 'https://h/', template: 'on {{ node }}'}      | another tool  | webhook at h
          {webhook: 'https://h/', template: 'on {{text}}'}        | another tool  | webhook at h
          {webhook: 'https://h/', template: '$MESSAGE'}           | another tool  | webhook at h
          {webhook: 'https://h/', template: 'alert %s'}           | another tool  | webhook at h
          {webhook: 'https://h/', template: 'on {Text}'}          | unknown placeholder | webhook at h
          {webhook: 'https://h/', headers: {Title: '%HOST%'}}     | another tool  | webhook at h
          {webhook: 'https://h/?a={ALERT.MESSAGE}'}               | unknown placeholder | webhook at h
          'https://h/?a=$MESSAGE'                                 | another tool  | webhook at h
          'https://h/${TOKEN}'                                    | a variable    | webhook at h
          'https://h/a,https://i/b'                               | one address   | webhook at h
          'ntfy://u:$MY_WORD@h/pumps'                             | a variable    | ntfy at h
          'ntfy://h:80/pumps'                                     | plain HTTP    | ntfy at h
          'ntfy://h/pumps?token='                                 | valid token   | ntfy at h
          'ntfy://h/pumps?token=a&token=b'                        | duplicate option  | ntfy at h
          'smtp://h/?from=a@b&from=c@d&to=e@f'                    | duplicate option  | mail by h
          'smtp://a@b@h/?to=e@f'                                  | both user and | mail by h
          'telegram://1:A/2?server=https://u:p@h'                 | a login       | Telegram at h
          """)
  void theAlertAddressesOfTheThirdReleaseStay(String to, String error, String name) {
    assertThat(tolerated("notices: {to: [" + to + "]}", error).chosen().get("notices.to").value())
        .isEqualTo(name);
  }

  @Test
  void theHeartbeatOfTheThirdReleaseStays() {
    Settings settings = tolerated("notices: {alive: 'https://h/${ID}'}", "a variable").settings();
    assertThat(settings.notices().alive()).contains("https://h/${ID}");
  }

  @Test
  void sizesThatHadNoLimitStillWork() {
    String checks =
        IntStream.range(0, 300)
            .mapToObj(i -> "s" + i + ": running")
            .collect(Collectors.joining(", ", "health: {checks: {service: {", "}}}"));
    assertThat(tolerated(checks, "more than 256 keys").settings().checks().named()).hasSize(300);
    assertThat(tolerated("sync_path: /srv" + "/.".repeat(2_100), "at most 4096").settings().links())
        .singleElement()
        .satisfies(link -> assertThat(link.address()).endsWith("/srv"));
  }

  /** No release ran with these. Most would remove a protection if they were taken literally. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "data_dir: $DATA/node",
        "task_store_path: $DATA/tasks",
        "node_id: “van”",
        "remediation: {hold: [/run/*.lock]}",
        "remediation: {mode: “off”}",
        "remediation: {actions: {a: {handler: clean-directory, path: /a*/.., older_than: 1d}}}",
        "links: [{mqtt: 'mqtts://h', ca_file: $HOME/ca.pem}]",
        "links: [{mqtt: 'mqtt://h', password_file: /$PW}]",
        "links: [{mqtt: 'mqtt://h?password_file=/$PW'}]",
        "notices: {to: 'smtp://u:p@h/?from=a@b&to=e@f&tls=yes&tls=no'}",
        "notices: {to: 'ntfy://h/pumps?scheme=http'}",
        "notices: {to: {webhook: 'https://h/', template: '{txt}'}}",
        "notices: {to: {webhook: 'https://h/', template: '{\"a\": {{ node }}'}}",
        "{sync_path: /media/*, lables: {a: b}}"
      })
  void whatEveryReleaseRefusedPreventsTheStart(String yaml) {
    assertThat(start(yaml)).isInstanceOf(SettingsResult.Faulty.class);
  }

  @Test
  void anOptionMayHaveAnyNameOfAFolderThatExists() {
    AgentFlags flags = AgentFlags.none().with(Flag.DATA_DIR, "$HOME").with(Flag.LINK, "file:$HOME");
    assertThat(machine.settings(flags).dataDir()).isEqualTo(machine.work.resolve("$HOME"));
    assertThat(machine.faults(AgentFlags.none().with(Flag.DATA_DIR, "$DATA"))).hasSize(1);
  }
}
