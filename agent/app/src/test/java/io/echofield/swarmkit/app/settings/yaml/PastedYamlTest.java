package io.echofield.swarmkit.app.settings.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import org.junit.jupiter.api.Test;

class PastedYamlTest {
  @Test
  void aFaultNamesThePastedCharacterOfItsLineButNotOfAComment() {
    Faults faults = new Faults();
    assertThat(YamlReader.read("a.yaml", "every: 5m\u200b\nname: Köln # a – b\n", faults))
        .isPresent();
    faults.add(Origin.file("a.yaml", 1, 8), "wrong");
    faults.add(Origin.file("a.yaml", 2, 7), "wrong");
    assertThat(faults.inOrder())
        .extracting("message")
        .containsExactly("wrong; the line contains U+200B (zero width space)", "wrong");
  }
}
