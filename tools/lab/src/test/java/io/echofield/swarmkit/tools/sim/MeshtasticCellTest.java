package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.sim.air.AirUse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes on a simulated Meshtastic channel, and the expectations about it. */
@Shows({"R-6", "R-7"})
class MeshtasticCellTest {
  private static final String TWO = "\nnode a on lora\nnode b on lora\nstart all\n";

  private static SimRun.Result run(Tamper tamper, String cell, String... statements) {
    String text = "cell lora meshtastic " + cell + TWO + String.join("\n", statements);
    return new SimRun(List::of, tamper, seed -> VirtualSettings.withToyKeys(seed, false))
        .run(Scenario.of("test", text));
  }

  private static AirUse passes(String cell, String... statements) {
    SimRun.Result result = run(Tamper.NONE, cell, statements);
    assertThat(result.violations()).isEmpty();
    return result.air().orElseThrow();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"region US signed", "region EU_866 signed", "signed airtime 50"})
  @Needs.Time
  @Gate
  void aBacklogKeepsToDutyCycleAndChannel(String cell) {
    passes(
        cell,
        "a adds 40 times notify for b",
        "expect finished within 12h",
        "expect air lora below 35 percent");
  }

  @Test
  void aLoosePlugBringsNoFurtherBursts() {
    AirUse use =
        passes("", "a adds 99 times noop for b", "wait 4m\ncut a lora\nheal a lora\n".repeat(15));
    assertThat(use.hourPercent()).isLessThan(6.5);
  }

  @Test
  void aRestartedNodeSoonSeesItsPeer() {
    passes("", "wait 20m", "restart a", "expect reachable within 2m");
  }

  @Test
  @Needs.Time
  @Gate
  void aLostStatusLetsNoPeerFallSilent() {
    passes(
        "",
        "wait 10m",
        "mute a lora",
        "expect reachable throughout 15m",
        "unmute a lora",
        "expect reachable throughout 1h");
  }

  @Test
  void aRadioRefusesALinkThatExceedsTheDutyCycle() {
    Tamper greedy =
        new Tamper() {
          @Override
          public Event event(VirtualNode node, Event event) {
            if (event instanceof Event.LinkUp up) {
              return new Event.LinkUp(up.now(), up.link(), LinkLimits.radio(200, 1_000));
            }
            return event instanceof Event.LinkPaced ? new Event.Tick(event.now()) : event;
          }
        };
    SimRun.Result result =
        run(
            greedy,
            "region EU_866",
            "a adds 60 times noop for b",
            "wait 1h",
            "expect air lora below 100 percent");
    assertThat(result.violations()).singleElement().asString().contains("reached its duty cycle");
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource({
    "wait 5m, expect air lora below 5 percent, busy in its busiest minute",
    "mute a lora, expect reachable within 1h, b does not list a",
    "a adds broken for b, expect finished within 1h, a task of a is not done"
  })
  @Needs.Time
  @Gate
  void anExpectationSaysWhatHappenedInstead(String act, String expectation, String instead) {
    assertThat(run(Tamper.NONE, "", act, expectation).violations())
        .first()
        .asString()
        .contains(instead);
  }
}
