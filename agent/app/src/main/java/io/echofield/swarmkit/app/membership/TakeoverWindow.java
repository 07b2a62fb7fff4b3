package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The time in which a new machine that has taken over admits any node to its broker and hub (K-22).
 * Its recovery file may be older than the members, and their passwords can be checked only with the
 * roster that they bring.
 *
 * @param beginMillis by the wall clock; 0 if this node did not take over as a new machine
 */
public record TakeoverWindow(long beginMillis) {
  public static final String NAME = "takeover";

  private static final long OPEN_MILLIS = 3_600_000;

  /** Reads when it began. */
  public static TakeoverWindow read(Path keys) {
    try {
      return new TakeoverWindow(Long.parseLong(PrivateText.read(keys.resolve(NAME), 32).strip()));
    } catch (IOException | NumberFormatException e) {
      return new TakeoverWindow(0);
    }
  }

  /** Lets it begin now, for the next start of the node. */
  public static void begin(Path keys) throws KeyException {
    try {
      PrivateText.write(keys.resolve(NAME), System.currentTimeMillis() + "\n");
    } catch (IOException e) {
      throw new KeyException("cannot write " + keys.resolve(NAME) + ": " + FileErrors.of(e), e);
    }
  }

  /** Returns whether it is open: for an hour, or until an earlier member has been heard. */
  public boolean isOpen(NodeDriver driver, long nowMillis) {
    return beginMillis > 0
        && Math.abs(nowMillis - beginMillis) < OPEN_MILLIS
        && !driver.query(TakeoverWindow::hasHeardMember).join();
  }

  private static boolean hasHeardMember(SwarmNode node) {
    RosterState roster = node.roster();
    return node.board().peers().stream()
        .mapToLong(peer -> roster.memberSinceMillis(peer.author()))
        .anyMatch(since -> since > 0 && since <= roster.memberSinceMillis(node.self()));
  }
}
