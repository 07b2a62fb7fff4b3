package io.echofield.swarmkit.app.settings.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.app.settings.yaml.YamlReader;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RiskClass;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InlineActionTest {
  private final Faults faults = new Faults();
  private final SortedMap<String, Optional<Action>> known = new TreeMap<>();

  @Test
  void aVariableValueStaysBelowTheFolderThatPrecedesIt() {
    Action action =
        read("{command: '/bin/show {a} /srv/{b} /srv/{c}', a: {default: x}, b: {default: x},"
                + " c: {one_of: [x, ../y], default: ../y}}")
            .orElseThrow();
    assertThat(action.variable())
        .containsExactly(
            Parameter.optional("a", new Parameter.Argument(256), "x"),
            Parameter.optional("b", new Parameter.Below(256), "x"),
            Parameter.optional("c", new Parameter.OneOf(List.of("x", "../y")), "../y"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "{restart: web} | restart-web | restart | R2 | {service=web}",
        "{restart: wg-quick@wg0} | restart-wg-quick-wg0 | restart | R2 | {service=wg-quick@wg0}",
        "reboot | reboot | reboot | R2 | {}",
        "{reboot: /opt/bin/reset} | reboot | reboot | R2 | {program=/opt/bin/reset}",
        "poweroff | poweroff | poweroff | R2 | {}",
        "{clean-directory: /srv/video, older_than: 3 days} | clean-video | clean-directory | R1 | {older_than=3d, path=/srv/video}",
        "{clean-directory: /opt/x, older_than: 1d, sure: yes} | clean-x | clean-directory | R1 | {older_than=1d, path=/opt/x, sure=true}",
        "{command: /usr/local/sbin/reset-modem ttyUSB2} | reset-modem-ttyusb2 | command | R2 | {command=/usr/local/sbin/reset-modem ttyUSB2}",
        "{command: /bin/x, disruptive: no} | x | command | R1 | {command=/bin/x}",
        "{notify: The disk is full!} | notify-the-disk-is-full | notify | R0 | {text=The disk is full!}",
        "{notify: Übertragung läuft nicht} | notify-ubertragung-lauft-nicht | notify | R0 |"
            + " {text=Übertragung läuft nicht}",
        "{notify: '!'} | notify | notify | R0 | {text=!}",
        "{collect-diagnostics: } | collect-diagnostics | collect-diagnostics | R0 | {}"
      })
  void theKeyIsTheHandlerAndItsValueTheMainParameter(
      String yaml, String name, String handler, RiskClass risk, String fixed) {
    Action action = read(yaml).orElseThrow(() -> new AssertionError(faults.inOrder()));
    assertThat(action.name().text()).isEqualTo(name);
    assertThat(action.handler()).isEqualTo(handler);
    assertThat(action.risk()).isEqualTo(risk);
    assertThat(action.fixed()).hasToString(fixed);
    assertThat(action.ownRulesOnly()).isTrue();
    assertThat(faults.inOrder()).isEmpty();
  }

  @Test
  void equalActionsAreMergedAndOthersGetANumber() {
    Action first = read("{command: /usr/local/sbin/a-very-long-name-of-a-program x}").orElseThrow();
    assertThat(first.name().text()).isEqualTo("a-very-long-name-of-a-program-x");
    known.put(first.name().text(), Optional.of(first));
    assertThat(read("{command: /usr/local/sbin/a-very-long-name-of-a-program x}")).contains(first);
    Action other = read("{command: /opt/a-very-long-name-of-a-program x}").orElseThrow();
    assertThat(other.name().text()).isEqualTo("a-very-long-name-of-a-program-2");
  }

  @Test
  void aCommandHasPlaceholdersForRestrictedValues() {
    Action action =
        read("{command: '/bin/reset {port} {n}', port: {one_of: [a, --b], default: a}, n: {min: 1, max: 3, default: 2}}")
            .orElseThrow();
    assertThat(action.variable())
        .containsExactly(
            Parameter.optional("n", new Parameter.WholeNumber(1, 3), "2"),
            Parameter.optional("port", new Parameter.OneOf(List.of("a", "--b")), "a"));
    assertThat(read("{command: '/bin/reset {port}', port: ttyUSB2}").orElseThrow().fixed())
        .isEqualTo(Map.of("command", "/bin/reset {port}", "port", "ttyUSB2"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "{restrt: web} | names no handler; begin with one of clean-directory, collect-diagnostics, command,",
        "{restart: web, reboot: } | names several handlers; write a list, [{restart: web}, reboot]",
        "{restart: ../x} | do.restart: must be the name of a service",
        "{restart: } | do.service: is missing; restart needs it",
        "{clean-directory: /srv/video} | do.older_than: is missing",
        "{clean-directory: /x/y, older_than: 1d, sure: {default: no}} | do.sure: must be a"
            + " constant, since tasks may not set it",
        "{clean-directory: /x/y, older_than: 1d, sure: {one_of: [true]}} | do.sure: must be"
            + " a constant, since tasks may not set it",
        "{command: reset} | do.command: must begin with the absolute path of a program",
        "{command: /bin/a ; /bin/b} | do.command: has ;, but there is no shell",
        "{command: '/bin/a {port}'} | do.port: is missing, but the command has a placeholder"
            + " for it",
        "{command: '/bin/a {port}', port: {one_of: [a]}} | do.port: a rule cannot supply it",
        "{notify: x, webhook: file:///etc/passwd} | do.webhook: must be an address like https://",
        "{notify: x, topic: 'alarms/#'} | do.topic: must be an MQTT topic like alarms/pump",
        "{notify: x, topic: $SYS/x} | do.topic: must be an MQTT topic like alarms/pump",
        "{notify: x, topic: {min: a}} | do.topic: tasks may only choose from a list",
        "[reboot] | do: must be a mapping",
        "shutdown | do: must be a mapping"
      })
  void mistakesAreReported(String yaml, String fault) {
    assertThat(read(yaml)).isEmpty();
    assertThat(faults.inOrder()).hasSize(1);
    assertThat(faults.inOrder().get(0).line()).contains(fault);
  }

  @Test
  void anUnknownKeyIsReported() {
    read("{restart: web, now: yes}");
    assertThat(faults.inOrder().get(0).line()).contains("unknown key `rules[0].do.now`");
  }

  private Optional<Action> read(String yaml) {
    Yaml.Mapping rule = YamlReader.read("c.yaml", "do: " + yaml, faults).orElseThrow();
    Section section = new Section("rules[0].", rule, faults);
    Yaml value = section.entry("do").orElseThrow().value();
    return InlineAction.read(section, "rules[0].do", value, known);
  }
}
