package io.echofield.swarmkit.feature.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.node.Overview;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which changes of the machines' states become events. */
class OverviewDiffTest {
  private final OverviewDiff difference = new OverviewDiff();

  @Test
  void aMachineThatIsListedBeforeItsFirstReportIsAnnouncedOnce() {
    assertThat(next()).isEmpty();
    assertThat(next("silent")).isEmpty();
    assertThat(next("ok")).containsExactly("b is new here.");
    assertThat(next("ok")).isEmpty();
  }

  @Test
  void aMachineThatWasKnownAtTheStartIsNotNew() {
    assertThat(next("silent")).isEmpty();
    assertThat(next("ok")).isEmpty();
  }

  @Test
  void aRestartOfTheAgentSaysNothingAboutPower() {
    assertThat(next("ok")).isEmpty();
    assertThat(next("offline")).containsExactly("The agent of b stopped.");
    assertThat(next("ok")).singleElement().asString().startsWith("b is back after");
  }

  /** Returns the events for an overview in which machine b has this state, or is not listed. */
  private List<String> next(String... state) {
    List<Map<String, Object>> nodes =
        Stream.of(state)
            .map(word -> Map.<String, Object>of("node", "b", "key", "0b", "state", word))
            .toList();
    Overview overview = JsonRecords.read(Overview.class, Map.of("nodes", nodes));
    return difference.next(overview, 0).stream().map(FleetEvent::text).toList();
  }
}
