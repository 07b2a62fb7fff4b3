package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.sim.check.Checkers;
import org.junit.jupiter.api.Test;

/** Metered nodes to which nobody sends a feed. */
class UnfedNodesTest {
  @Test
  @Needs.Time
  @Gate
  void theirHeadsPromptNoRequestsForEntriesThatARestoreLost() {
    Scenario restore = Schedule.of(910598, Schedule.Nodes.DEFAULT, Schedule.OPERATIONS);
    assertThat(SimRun.withRealKeys(Checkers::all).run(restore).violations()).isEmpty();
  }

  @Test
  void theyDoNotTakeEachOtherForUpToDate() {
    String text =
        """
        seed 1
        cell far
        cell lan forgetful
        node office on far
        node gate metered on far lan
        node a metered on lan
        node b metered on lan
        node c metered on lan
        start all
        wait 2m
        office adds noop for office
        wait 1s
        expect equal within 2m
        """;
    assertThat(SimRun.withRealKeys(Checkers::all).run(Scenario.of("unfed", text)).violations())
        .isEmpty();
  }

  @Test
  void theirHeadsPromptNoRequestsForAGapThatAllHave() {
    String text =
        """
        seed 1229349
        cell c0
        cell c1 frame 7786
        cell c2
        bridge b0 c0 c2
        node n0 metered on c2
        node n1 metered on c2
        node n2 metered on c0 c1
        node n3 metered on c1
        node n4 on c1
        node n5 metered on c2
        link c0 bad
        link c1 loss 0.05 dup 0.02 delay 5ms 200ms
        link c2 good
        remedy n1 96s
        remedy n3 30s
        start all
        wait 388ms
        crash n3 at start
        wait 1358ms
        n3 adds unheard-of for n2 as t2
        wait 543ms
        n3 adds broken for any as t3
        wait 879ms
        wait 785ms
        n2 adds unheard-of for n2 as t4
        wait 294ms
        hostile c1 foreign
        heal all
        wait 5s
        expect equal within 30m
        expect silent for 2m
        """;

    assertThat(SimRun.withRealKeys(Checkers::all).run(Scenario.of("gap", text)).violations())
        .isEmpty();
  }
}
