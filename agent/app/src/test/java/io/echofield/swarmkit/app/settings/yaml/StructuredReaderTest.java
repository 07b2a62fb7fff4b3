package io.echofield.swarmkit.app.settings.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.SettingItem;
import io.echofield.swarmkit.setting.ValueReader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StructuredReaderTest {
  private record Tank(String name, List<Integer> marks) {}

  private static final Setting.Structured<Tank> TANKS =
      new Setting.Structured<>(
          "farm.tanks", 2, StructuredReaderTest::tank, Tank::name, Tank::toString);

  private final Faults faults = new Faults();

  private static Optional<Tank> tank(SettingItem item, List<Tank> earlier) {
    List<Integer> marks = item.values("marks", 3, text -> ValueReader.integer(text, 0, 9));
    return item.required("name", ValueReader::nonBlank, "write name: north")
        .map(name -> new Tank(name, marks));
  }

  @Test
  void readsEachItemWithItsLine() {
    List<SourcedValue<Tank>> tanks = read("\n- {name: a, marks: [1, 2]}\n- name: b\n  marks: 3");

    assertThat(faults.inOrder()).isEmpty();
    assertThat(tanks)
        .extracting(SourcedValue::value)
        .containsExactly(new Tank("a", List.of(1, 2)), new Tank("b", List.of(3)));
    assertThat(tanks).extracting(tank -> tank.origin().line()).containsExactly(2, 3);
    assertThat(TANKS.key(tanks.get(1).value())).isEqualTo("farm.tanks.b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{marks: 1}]                      | farm.tanks[0].name: is missing; write name: north
          [{name: a, marks: []}]            | farm.tanks[0].marks: has no value
          [{name: a, marks: }]              | farm.tanks[0].marks: has no value
          [{name: a, marks: 10}]            | farm.tanks[0].marks: must be
          [{name: a, mark: 1}]              | unknown key `farm.tanks[0].mark`
          [{name: a}, {name: a}]            | farm.tanks[1]: `a` appears twice
          [{name: a}, {name: b}, {name: c}] | farm.tanks: more than 2 items
          [a]                               | farm.tanks[0]: must be a mapping
          {name: a}                         | farm.tanks: must be a list
          """)
  void namesWhatIsWrong(String yaml, String message) {
    var _ = read(yaml);

    assertThat(faults.inOrder()).singleElement().asString().contains(message);
  }

  private List<SourcedValue<Tank>> read(String yaml) {
    Yaml.Mapping farm = YamlReader.read("a.yaml", "tanks: " + yaml, faults).orElseThrow();
    return StructuredReader.read(new Section("farm.", farm, faults), TANKS)
        .map(SourcedValue::value)
        .orElse(List.of());
  }
}
