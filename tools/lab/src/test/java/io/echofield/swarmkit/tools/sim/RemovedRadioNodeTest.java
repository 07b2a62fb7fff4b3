package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.sim.check.Checkers;
import org.junit.jupiter.api.Test;

/** A gateway was about to report a node behind its radio when that node was removed. */
class RemovedRadioNodeTest {
  @Test
  void theGatewayDoesNotSpin() {
    String text =
        """
        seed 148
        cell lan
        cell air radio frame 495 share 1317 rate 14487
        node base on lan
        node gate on lan air
        node far on air
        start all
        wait 1s
        remove far
        wait 5m
        """;
    assertThat(SimRun.withRealKeys(Checkers::all).run(Scenario.of("removal", text)).violations())
        .isEmpty();
  }
}
