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

/** A value that could be taken literally, but is meant otherwise, is one error with its remedy. */
class PastedMistakesTest {
  @TempDir Path folder;
  private SettingsFixture machine;

  @BeforeEach
  void machine() {
    machine = new SettingsFixture(folder);
    SettingsFixture.make(machine.work.resolve("$HOME"));
  }

  private void assertRefused(String yaml, int column, String correction) {
    assertThat(machine.file(yaml).faults(AgentFlags.none()))
        .singleElement()
        .asString()
        .startsWith("echo_config.yaml:1:" + column + ": ")
        .contains(correction);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          data_dir: $HOME                                                | 11 | replace them with their values
          task_store_path: $HOME/tasks                                   | 18 | replace them with their values
          state_store_path: $HOME/state                                  | 19 | replace them with their values
          sync_path: ~bob/swarm                                          | 12 | write out that user's home
          sync_path: '/media/usb '                                       | 12 | remove them
          sync_path: '"/srv/swarm"'                                      | 12 | remove them
          sync_path: smb://nas/swarm                                     | 12 | like /srv/swarm
          sync_path: //nas/swarm                                         | 12 | mount the share
          sync_path: C:\\swarm                                           | 12 | like /srv/swarm
          links: [{files: '/srv/{site}'}]                                | 17 | replace them with their values
          links: [{files: /media/*}]                                     | 17 | write it without *
          links: [{mqtt: 'mqtt://u@h', password_file: /$PW}]             | 45 | replace them with their values
          links: [{mqtt: 'mqtt://u@h?password_file=/$PW'}]               | 16 | replace them with their values
          links: [{mqtt: 'mqtts://h', ca_file: $HOME/ca.pem}]            | 38 | replace them with their values
          labels: {site: “north”}                                        | 16 | write a straight one
          node_id: “van”                                                 | 10 | write a straight one
          remediation: {mode: “off”}                                     | 21 | write a straight one
          remediation: {hold: [/run/*.lock]}                             | 22 | write it without *
          remediation: {actions: {a: {handler: notify, text: „voll“}}}   | 52 | write a straight one
          remediation: {actions: {a: {handler: clean-directory, path: /srv/*, older_than: 1d}}} | 61 | write it without *
          """)
  void aPathOrAQuoteIsRefused(String yaml, int column, String correction) {
    assertRefused(yaml, column, correction);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          to: {webhook: 'https://h/', template: 'on {{ node }}'}         | 49 | write {text} for the alert
          to: {webhook: 'https://h/', template: 'on {{text}}'}           | 49 | write {text} for the alert
          to: {webhook: 'https://h/', template: '$MESSAGE'}              | 49 | write {text} for the alert
          to: {webhook: 'https://h/', template: 'alert %s'}              | 49 | write {text} for the alert
          to: {webhook: 'https://h/', template: 'on {Text}'}             | 49 | use one of {text}
          to: {webhook: 'https://h/', headers: {Title: '%HOST%'}}        | 56 | write {text} for the alert
          to: {webhook: 'https://h/?a={ALERT.MESSAGE}'}                  | 25 | use one of {text}
          to: 'https://h/?a=$MESSAGE'                                    | 15 | write {text} for the alert
          to: 'https://h/${TOKEN}'                                       | 15 | write its value
          to: 'https://h/a,https://i/b'                                  | 15 | write several as a list
          to: 'ntfy://u:$MY_WORD@h/pumps'                                | 15 | write its value
          to: 'ntfy://h:80/pumps'                                        | 15 | write ntfy+http://
          to: 'ntfy://h/pumps?token='                                    | 15 | begins with tk_
          to: 'ntfy://h/pumps?token=a&token=b'                           | 15 | remove one
          to: 'smtp://h/?from=a@b&from=c@d&to=e@f'                       | 15 | remove one
          to: 'smtp://u:p@h/?from=a@b&to=e@f&tls=yes&tls=no'             | 15 | remove one
          to: 'smtp://a@b@h/?to=e@f'                                     | 15 | write USER:PASSWORD@HOST
          to: 'telegram://1:A/2?server=https://u:p@h'                    | 15 | write server=https://HOST
          alive: 'https://h/${ID}'                                       | 18 | write its value
          """)
  void anAlertAddressIsRefused(String keys, int column, String correction) {
    assertRefused("notices: {" + keys + "}", column, correction);
  }

  @Test
  void tooManyChecksAndALongPathAreRefused() {
    String checks =
        IntStream.range(0, 300)
            .mapToObj(i -> "s" + i + ": running")
            .collect(Collectors.joining(", ", "health: {checks: {service: {", "}}}"));
    assertRefused(checks, checks.indexOf("s256") + 1, "256 keys in one section; remove some");
    assertRefused("sync_path: /srv" + "/.".repeat(2_100), 12, "shorten it");
  }

  @Test
  void anOptionMayHaveAnyNameOfAFolderThatExists() {
    AgentFlags flags = AgentFlags.none().with(Flag.DATA_DIR, "$HOME").with(Flag.LINK, "file:$HOME");
    assertThat(machine.settings(flags).dataDir()).isEqualTo(machine.work.resolve("$HOME"));
    assertThat(machine.faults(AgentFlags.none().with(Flag.DATA_DIR, "$DATA"))).hasSize(1);
  }
}
