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
 * The period after a new machine takes over the swarm, during which its broker and hub admit any
 * node (K-22). Members may have joined after the recovery file was written, and their passwords can
 * be checked only against the roster that they supply.
 *
 * @param beginMillis the wall-clock start time; 0 if this node did not take over as a new machine
 */
public record TakeoverWindow(long beginMillis) {
  public static final String FILE_NAME = "takeover";

  private static final long DURATION_MILLIS = 3_600_000;

  /** Reads the window's start time from the keys folder. */
  public static TakeoverWindow read(Path keys) {
    try {
      return new TakeoverWindow(
          Long.parseLong(PrivateText.read(keys.resolve(FILE_NAME), 32).strip()));
    } catch (IOException | NumberFormatException e) {
      return new TakeoverWindow(0);
    }
  }

  /** Stores the current time as the window's start. Takes effect at the node's next start. */
  public static void begin(Path keys) throws KeyException {
    try {
      PrivateText.write(keys.resolve(FILE_NAME), System.currentTimeMillis() + "\n");
    } catch (IOException e) {
      throw new KeyException(
          "cannot write " + keys.resolve(FILE_NAME) + ": " + FileErrors.of(e), e);
    }
  }

  /**
   * Returns whether the window is open. It closes after an hour, or when a message from an earlier
   * member arrives.
   */
  public boolean isOpen(NodeDriver driver, long nowMillis) {
    return beginMillis > 0
        && Math.abs(nowMillis - beginMillis) < DURATION_MILLIS
        && !driver.query(TakeoverWindow::hasSeenEarlierMember).join();
  }

  private static boolean hasSeenEarlierMember(SwarmNode node) {
    RosterState roster = node.roster();
    return node.board().peers().stream()
        .mapToLong(peer -> roster.memberSinceMillis(peer.author()))
        .anyMatch(since -> since > 0 && since <= roster.memberSinceMillis(node.self()));
  }
}
