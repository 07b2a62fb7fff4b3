package io.echofield.swarmkit.feature.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The dashboard's scripts look for these exact words in events and advice. */
class ReleasedDashboardTextsTest {
  @Test
  void aStoredEventSaysThatAMachineIsNew() throws IOException {
    assertThat(FleetEvent.ARRIVED).isEqualTo(" is new here.");
    assertThat(resource("page/strip.js")).contains("'" + FleetEvent.ARRIVED + "'");
  }

  @Test
  void adviceSaysWhenACommandIsForAnotherMachine() throws IOException {
    assertThat(resource("api/reasons.properties"))
        .contains("type on {type_on}:")
        .doesNotContainPattern("(?<!type on )\\{\\w*type_on}");
    assertThat(resource("page/task-buttons.js")).contains("'type on '");
    assertThat(resource("page/parts.js")).contains("/type on (.+?):/");
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = FleetEvent.class.getResourceAsStream("/io/echofield/swarmkit/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
