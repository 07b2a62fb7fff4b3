package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.tools.show.WatchFrames.View;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchFramesTest {
  private static final Instant NOW = Instant.parse("2026-12-20T03:12:04Z");
  private static final String SINCE = "2026-12-20T01:47:00Z";

  /** In the time zone of the machine that runs the test. */
  private static final String CLOCK = TimeText.clock(SINCE, NOW);

  private final WatchFrames frames = new WatchFrames(new Colours(false));

  @Test
  void theHeadlineComesFirstAndTheKeysLast() throws IOException {
    assertThat(lines(View.FLEET, 80, 24))
        .containsExactly(
            "3 things need you; 23 of 30 machines are well.           north by base "
                + TimeText.timeOfDay(NOW),
            "|X?!|",
            "",
            "X " + CLOCK + "  barn-3 has 2 % of its disk left.",
            "?        ws-07 and ws-08 are cut off.",
            "! " + CLOCK + "  van-2 has 18 % battery left and is not charging.",
            "> " + CLOCK + "  ship-petrel has not the same tasks yet.",
            "> " + CLOCK + "  ws-11 repairs itself.",
            "h health  t tasks  l links  q quit                     5 under way, 214 pending");
  }

  @Test
  void aNarrowScreenGetsShorterText() throws IOException {
    assertThat(lines(View.FLEET, 40, 24))
        .containsExactly(
            "3 need you; 23 of 30 are well. " + TimeText.timeOfDay(NOW),
            "|X?!|",
            "",
            "X barn-3 has 2 % of its disk left.",
            "? ws-07 and ws-08 are cut off.",
            "! van-2 has 18 % battery left and is n~",
            "> 2 need no action.",
            "h t l q         5 under way 214 pending");
  }

  @ParameterizedTest
  @CsvSource({"80, 24", "80, 6", "40, 7", "20, 5", "9, 4", "200, 60"})
  void noFrameIsHigherOrWiderThanTheTerminal(int columns, int height) throws IOException {
    for (int machines : List.of(5, 300)) {
      for (View view : View.values()) {
        List<String> lines = lines(view, columns, height, machines);
        assertThat(lines).hasSizeLessThan(height);
        assertThat(lines)
            .allSatisfy(line -> assertThat(Columns.of(line)).isLessThan(columns))
            .noneMatch(line -> line.contains("\u001b"));
      }
    }
  }

  @Test
  void machinesWithProblemsStayVisible() throws IOException {
    assertThat(lines(View.HEALTH, 80, 12, 300))
        .anyMatch(line -> line.startsWith("barn-3  critical"))
        .contains("+ 294 ok");
    assertThat(lines(View.FLEET, 80, 24, 300)).contains("297 ok X?!");
  }

  @Test
  void theSameKeyReturnsToTheOverview() {
    assertThat(View.FLEET.afterKey('t')).isEqualTo(View.TASKS);
    assertThat(View.TASKS.afterKey('t')).isEqualTo(View.FLEET);
    assertThat(View.TASKS.afterKey('l')).isEqualTo(View.LINKS);
    assertThat(View.TASKS.afterKey(-1)).isEqualTo(View.TASKS);
  }

  private List<String> lines(View view, int columns, int height) throws IOException {
    return lines(view, columns, height, 5);
  }

  private List<String> lines(View view, int columns, int height, int machines) throws IOException {
    Map<String, Object> overview = JSON.std.mapFrom(OVERVIEW.replace("SINCE", SINCE));
    List<Object> nodes = new ArrayList<>((List<?>) overview.get("nodes"));
    for (int i = nodes.size(); i < machines; i++) {
      nodes.add(Map.of("node", "ws-" + i, "state", "ok"));
    }
    overview.put("nodes", nodes);
    AnswerFields tasks =
        new AnswerFields(
            Map.of("tasks", List.of(Map.of("id", "0123456789", "action", "a\u001b[2J"))));
    return frames.lines(
        view, new AnswerFields(overview), tasks, "", new ScreenSize(columns, height), NOW);
  }

  private static final String OVERVIEW =
      """
      {"node":"base","swarm":"swarm","title":"north","owed":214,
       "tasks":{"open":4,"claimed":1,"running":2,"expired":1,"blocked":1,"under_way":5},
       "headline":{"needs":"3 things need you;","text":"23 of 30 machines are well.",
         "short_needs":"3 need you;","short_text":"23 of 30 are well."},
       "nodes":[{"node":"base","state":"ok","self":true},
         {"node":"barn-3","state":"critical","reason":"disk_free_pct 2.1"},
         {"node":"ws-07","state":"silent"},{"node":"van-2","state":"degraded"},
         {"node":"ws-11","state":"ok"}],
       "links":[{"name":"ridge","state":"down","reason":"connection refused","owed":11}],
       "problems":[
         {"state":"critical","since":"SINCE","what":"barn-3 has 2 % of its disk left."},
         {"state":"silent","what":"ws-07 and ws-08 are cut off."},
         {"state":"degraded","since":"SINCE",
          "what":"van-2 has 18 % battery left and is not charging."},
         {"state":"running","since":"SINCE","what":"ship-petrel has not the same tasks yet.",
          "by_itself":true},
         {"state":"running","since":"SINCE","what":"ws-11 repairs itself.","by_itself":true}]}
      """;
}
