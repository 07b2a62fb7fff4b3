package io.echofield.swarmkit.core.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a base makes of the will and the last beacon that a broker has retained of a station. */
@Shows("T-5")
class RetainedWillTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long MAX_AGE = 15 * MINUTE;

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell broker = swarm.cell("broker");
  private final VirtualNode base = swarm.node("base", broker);
  private final VirtualNode station = swarm.node("station", broker);

  @BeforeEach
  void start() {
    broker.publishesWills = true;
    swarm.nodes().forEach(node -> node.maxAgeMillis = MAX_AGE);
    swarm.startAll();
    swarm.run(MINUTE);
  }

  @ParameterizedTest(name = "the will takes {0} ms")
  @ValueSource(longs = {0, 2_000})
  void aDeadStationStaysGoneInWhateverOrderTheyCome(long willMillis) {
    base.crash();
    restartAndKillTheStation();
    broker.health.delayMillis = willMillis;

    base.start();
    swarm.run(5 * SECOND);

    assertThat(isStationReachable()).isFalse();
    assertThat(base.core().board().isHeardSinceStart(station.author())).isFalse();
  }

  private void restartAndKillTheStation() {
    station.restart();
    swarm.run(10 * SECOND);
    station.crash();
    swarm.run(SECOND);
  }

  @Test
  void aStationThatLeftNoWillIsSuspectAMinuteAfterTheStart() {
    broker.publishesWills = false;
    base.crash();
    restartAndKillTheStation();

    base.start();
    swarm.run(MINUTE + 5 * SECOND);

    PeerView view = base.core().board().view(station.author(), base.wallMillis()).orElseThrow();
    assertThat(view.state()).isEqualTo(PeerState.SUSPECT);
    assertThat(view.reason()).isEqualTo("nothing received from it since this node started");
  }

  @ParameterizedTest(name = "{0} further nodes")
  @ValueSource(ints = {0, 1, 20})
  void aRunningStationIsNeverSuspectAfterTheStart(int further) {
    for (int number = 0; number < further; number++) {
      VirtualNode other = swarm.node("n" + number, broker);
      other.maxAgeMillis = MAX_AGE;
      other.start();
    }
    swarm.run(14 * MINUTE);
    base.crash();
    base.start();

    for (int second = 0; second < 400; second++) {
      swarm.run(SECOND);
      assertThat(isStationReachable()).as("after %d s", second).isTrue();
    }
  }

  @Test
  void aWillFromAnEarlierConnectionDoesNotHideAReturn() {
    station.cutWithWill(broker, SECOND);
    swarm.run(5 * SECOND);
    assertThat(isStationReachable()).isFalse();
    base.cut(broker);
    station.heal(broker);
    swarm.run(MINUTE);
    broker.mute(station, true);

    base.heal(broker);
    swarm.run(5 * SECOND);

    assertThat(isStationReachable()).isTrue();
  }

  private boolean isStationReachable() {
    return base.core().board().viewIfReachable(station.author(), base.wallMillis()).isPresent();
  }
}
