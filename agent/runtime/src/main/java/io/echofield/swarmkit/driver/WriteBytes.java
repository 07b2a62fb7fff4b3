package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.heal.ActionRun;
import io.echofield.swarmkit.core.heal.EpisodeState;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.node.event.Write;
import java.util.List;

/**
 * Computes an upper bound for the size of writes in the journal, without encoding them.
 * WriteBytesTest compares the estimate with the real encoding. Has no side effects.
 */
final class WriteBytes {

  private static final long FRAME_BYTES = 64;
  private static final long ID_BYTES = 40;
  private static final long RANGE_BYTES = 24;
  private static final long PROOF_BYTES = 192;
  private static final long PEER_BYTES = 256;
  private static final long READING_BYTES = 64;

  private WriteBytes() {}

  static long of(List<Write> writes) {
    long bytes = 0;
    for (Write write : writes) {
      bytes += FRAME_BYTES + of(write);
    }
    return bytes;
  }

  private static long of(Write write) {
    return switch (write) {
      case Write.Append(var stored) -> stored.entry().canonical().size();
      case Write.Live(_, var entries) -> ID_BYTES * entries.size();
      case Write.Log(var state) -> ofLog(state);
      case Write.PutPeer(var peer) ->
          PEER_BYTES
              + READING_BYTES * peer.report().map(HealthReport::readings).map(List::size).orElse(0);
      case Write.Healing healing -> ofHealing(healing);
      case Write.PutFloor(var stored) -> ID_BYTES + stored.floor().encode().size();
      case Write.Remove(var arrivals) -> (long) Long.BYTES * arrivals.size();
      case Write.Digest _, Write.Due _, Write.Cursor _, Write.ForgetPeer _, Write.Counter _ ->
          ID_BYTES;
    };
  }

  private static long ofLog(LogState state) {
    boolean hasTwoProofs = state.proof().isPresent() && !state.proof().equals(state.signature());
    return (hasTwoProofs ? 2 : 1) * PROOF_BYTES
        + ID_BYTES
        + RANGE_BYTES * state.held().ranges().size();
  }

  private static long ofHealing(Write.Healing healing) {
    long bytes = ID_BYTES;
    for (EpisodeState episode : healing.state().episodes()) {
      bytes += PEER_BYTES + 3L * (episode.rule().length() + episode.text().length());
    }
    for (ActionRun past : healing.state().actionRuns()) {
      bytes += READING_BYTES + 3L * past.rule().length();
    }
    return bytes;
  }
}
