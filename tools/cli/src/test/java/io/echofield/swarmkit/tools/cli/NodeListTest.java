package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The readings of {@code node list}, with a scripted agent. */
class NodeListTest {
  private final ScriptedAgent agent = new ScriptedAgent();

  @BeforeEach
  void knowsFourMachines() throws IOException {
    agent.answers(
        "node.list",
        """
        {"nodes":[
         {"node":"base","state":"ok","self":true,"readings":{"load1":0.4,"disk_pct":7.2}},
         {"node":"buoy","state":"silent"},
         {"node":"ship","state":"silent","report_age_s":7200,
          "readings":{"disk_pct":50,"battery_pct":12}},
         {"node":"van","state":"critical","age_s":5,"report_age_s":1200,
          "readings":{"load1":2,"disk_pct":97.6,"battery_pct":80,"services_down":1}}]}
        """);
  }

  @Test
  void theFullestDiskComesFirstAndOldValuesHaveBrackets() {
    assertThat(agent.run("node", "list", "--sort", "disk")).isZero();
    assertThat(agent.out().lines())
        .containsExactly(
            "NODE  STATE     MEASURED    LOAD   DISK  BATTERY  DOWN",
            "van   critical    20 min  (2.00)  (98%)    (80%)   (1)",
            "ship  silent         2 h       -  (50%)    (12%)     -",
            "base  ok               -    0.40     7%        -     -",
            "buoy  silent           -       -      -        -     -");
  }

  @Test
  void theEmptiestBatteryComesFirstAlsoInJson() {
    assertThat(agent.run("node", "list", "--sort", "battery", "-o", "jsonl")).isZero();
    assertThat(agent.out()).containsSubsequence("\"ship\"", "\"van\"", "\"base\"", "\"buoy\"");
  }

  @Test
  void namedReadingsHaveColumnsAndSortLowestFirst() throws IOException {
    ScriptedAgent fleet = new ScriptedAgent();
    fleet.answers(
        "node.list",
        """
        {"nodes":[
         {"node":"base","state":"ok","readings":{}},
         {"node":"north","state":"ok","readings":{},"named":{"tank":42.5,"ups_v":12}},
         {"node":"south","state":"silent","readings":{},"named":{"tank":7}}]}
        """);
    assertThat(fleet.run("node", "list", "--sort", "tank")).isZero();
    assertThat(fleet.out().lines())
        .containsExactly(
            "NODE   STATE   MEASURED  TANK  UPS_V",
            "south  silent         -   (7)      -",
            "north  ok             -  42.5     12",
            "base   ok             -     -      -");
  }

  @Test
  void aStationShowsItsHealthAtTheLastVisit() throws IOException {
    ScriptedAgent fleet = new ScriptedAgent();
    fleet.answers(
        "node.list",
        """
        {"nodes":[
         {"node":"hut","state":"offline","reason":"no news since the last visit","score":40,"visit_state":"critical",
          "readings":{},"unwell":{"disk_free_pct":"critical","temp_c":"degraded"}},
         {"node":"mast","state":"offline","reason":"no news since the last visit","score":100,"visit_state":"ok"},
         {"node":"ship","state":"offline","reason":"no news since the last visit","score":100}]}
        """);

    assertThat(fleet.run("node", "list")).isZero();

    assertThat(fleet.out().lines().map(line -> line.replaceAll(" +", " ")))
        .contains(
            "hut offline 40 - - - - no news since the last visit, when it was critical: disk_free_pct, temp_c",
            "mast offline 100 - - - - no news since the last visit, when it was well",
            "ship offline - - - - - no news since the last visit");
  }

  @Test
  void withoutSortingTheOrderStays() {
    assertThat(agent.run("node", "list", "--readings")).isZero();
    assertThat(agent.out()).containsSubsequence("DISK", "base", "buoy", "ship", "van");
  }

  @Test
  void anUnknownColumnIsAUsageError() {
    assertThat(agent.run("node", "list", "--sort", "colour")).isEqualTo(Exit.USAGE);
    assertThat(agent.err()).containsIgnoringCase("battery");
  }
}
