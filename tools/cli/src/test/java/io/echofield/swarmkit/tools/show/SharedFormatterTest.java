package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code config share} and {@code config shared} advise. */
class SharedFormatterTest {
  private static final Colours PLAIN = new Colours(false);

  @Test
  void sourcesToCollectAreCounted() {
    AnswerFields answer =
        new AnswerFields(Map.of("file", "fleet.yaml", "checks", 1, "rules", 1, "sources", 1));
    assertThat(SharedFormatter.share(answer, PLAIN))
        .contains("fleet.yaml is valid: 1 check, 1 rule, 1 source to collect.");
  }

  @Test
  void replacingAnotherOperatorsSettingsComesWithTheWayBack() {
    AnswerFields answer = new AnswerFields(Map.of("id", "1", "replaces_operator", "laptop"));

    assertThat(String.join(" ", SharedFormatter.share(answer, PLAIN)))
        .contains("This replaces what laptop shared.", "--previous");
  }

  @Test
  void aDryRunHasNothingToUndo() {
    AnswerFields answer = new AnswerFields(Map.of("replaces_operator", "laptop"));

    assertThat(SharedFormatter.share(answer, PLAIN))
        .contains("This replaces what laptop shared.")
        .noneMatch(line -> line.contains("--previous"));
  }

  @Test
  void strongerSettingsComeWithTheCommandsThatEndThem() {
    List<String> labels = List.of("node=van-1", "node=van-2", "site=far north");
    AnswerFields answer =
        new AnswerFields(Map.of("id", "1", "nodes", List.of("van-1"), "stronger", labels));

    assertThat(SharedFormatter.share(answer, PLAIN))
        .anyMatch(
            line -> line.startsWith("Earlier settings for site=far north, van-1 and van-2 stay"))
        .contains(
            "  echofield config share --stop --label 'site=far north'",
            "  echofield config share --stop --on van-1,van-2");
  }

  @Test
  void onlyAnAnswerShowsThatRulesRepairNothing() {
    Map<String, Object> forAll =
        settings(
            List.of(
                node("base", "applied", false),
                node("van-1", "applied", false),
                node("van-2", "away", false),
                node("van-3", "sent", false)));
    Map<String, Object> forOne = settings(List.of(node("van-1", "applied", true)));
    AnswerFields answer = new AnswerFields(Map.of("settings", List.of(forAll, forOne)));

    assertThat(SharedFormatter.formatShared(answer, PLAIN, Instant.EPOCH))
        .filteredOn(line -> line.startsWith("Rules repair nothing"))
        .singleElement()
        .asString()
        .startsWith("Rules repair nothing on base until");
  }

  private static Map<String, Object> settings(List<Map<String, Object>> nodes) {
    return Map.of("rules", 1, "complete", true, "time", Instant.EPOCH.toString(), "nodes", nodes);
  }

  private static Map<String, Object> node(String name, String state, boolean repairs) {
    return Map.of("node", name, "state", state, "mode", "dry-run", "repairs", repairs);
  }
}
