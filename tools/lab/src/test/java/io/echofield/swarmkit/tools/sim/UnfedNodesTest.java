package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.sim.check.Checkers;
import org.junit.jupiter.api.Test;

/** Metered nodes to which nobody sends a feed. */
class UnfedNodesTest {
  @Test
  void theirHeadsPromptNoRequestsForEntriesThatARestoreLost() {
    Scenario restore = Schedule.of(910598, Schedule.Nodes.USUAL, Schedule.OPERATIONS);
    assertThat(SimRun.earnest(Checkers::all).run(restore).violations()).isEmpty();
  }

  @Test
  void theyDoNotTakeEachOtherForUpToDate() {
    String text =
        """
        seed 1
        cell far
        cell lan forgetful
        node office on far
        node gate earlier on far lan
        node a metered on lan
        node b metered on lan
        node c metered on lan
        start all
        wait 2m
        office adds noop for office
        wait 1s
        expect equal within 2m
        """;
    assertThat(SimRun.earnest(Checkers::all).run(Scenario.of("unfed", text)).violations())
        .isEmpty();
  }
}
