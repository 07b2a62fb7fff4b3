package io.echofield.swarmkit.feature.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthBoard;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventLoggerTest {
  private static final long STEP_MILLIS = 1_000;

  @Test
  void itRestsExactlyWhileSilenceChangesNoState() {
    VirtualSwarm swarm = VirtualSwarm.closed(5);
    VirtualCell lan = swarm.cell("lan");
    VirtualNode base = swarm.node("base", lan);
    VirtualNode van = swarm.node("van", lan);
    base.start();
    van.start();
    swarm.run(120_000);
    HealthBoard board = base.core().board();
    long start = base.wallMillis();

    // Nothing arrives from now on: only the time passes.
    int changes = 0;
    int rests = 0;
    for (long now = start; now < start + 3_600_000; now += STEP_MILLIS) {
      boolean stays = true;
      for (long ahead = 0; ahead <= EventLogger.IDLE_SCAN_INTERVAL_MILLIS; ahead += STEP_MILLIS) {
        stays &= states(board, now + ahead).equals(states(board, now));
      }
      assertThat(EventLogger.arePeerStatesStable(board, now))
          .as("after %s ms", now - start)
          .isEqualTo(stays);
      changes += stays ? 0 : 1;
      rests += stays ? 1 : 0;
    }

    assertThat(states(board, start + 3_600_000)).containsExactly(PeerState.SILENT);
    assertThat(changes).isPositive();
    assertThat(rests).isGreaterThan(3_500);
  }

  private static List<PeerState> states(HealthBoard board, long wallMillis) {
    return board.views(wallMillis).stream().map(PeerView::state).toList();
  }
}
