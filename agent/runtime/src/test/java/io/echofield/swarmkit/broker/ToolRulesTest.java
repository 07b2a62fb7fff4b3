package io.echofield.swarmkit.broker;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ToolRulesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"homeassistant/#", "sensors/temp", "site/+/temp", "swarm2/#", "/x", "a//b"})
  void aToolWritesOutsideTheSwarm(String filter) {
    assertThatCode(() -> ToolRules.validate("swarm", "home", List.of("swarm/#"), List.of(filter)))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"swarm/#", "swarm", "swarm/health/x", "+/health/x", "+", "#", "+/#"})
  void aToolNeverWritesBelowTheRoot(String filter) {
    assertThatThrownBy(() -> ToolRules.validate("swarm", "home", List.of(), List.of(filter)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "\"%s\" includes topics below swarm/, where only nodes may write; use other"
                + " topics, such as home/#",
            filter);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a#", "a/#/b", "a+/b", "$SYS/#", "$share/g/a", "a\nb", "a\0"})
  void anInvalidTopicFilterIsRefused(String filter) {
    assertThatThrownBy(() -> ToolRules.validate("swarm", "home", List.of(filter), List.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-x", "a b", "ä", "a/b", "a~b", "123456789012345678901234567890123"})
  void anInvalidNameIsRefused(String name) {
    assertThatThrownBy(() -> ToolRules.validate("swarm", name, List.of("a"), List.of()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void anAccountWithoutRightsIsRefused() {
    assertThatThrownBy(() -> ToolRules.validate("swarm", "home", List.of(), List.of()))
        .hasMessageContaining("needs a topic filter to read or write");
  }
}
