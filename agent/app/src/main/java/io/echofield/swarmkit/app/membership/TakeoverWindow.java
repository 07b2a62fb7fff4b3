package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The period after {@code swarm recover} on a new machine or a restored base, during which its
 * broker and hub admit any node (K-22). Members may have joined after the recovery file or backup
 * was written, and their passwords can be checked only against the roster that they supply.
 *
 * @param beginMillis the wall-clock start time; 0 if this node has never had such a period
 * @param present the keys of the peers that do not end it, because they were back before it began
 */
public record TakeoverWindow(long beginMillis, Set<String> present) {
  public static final String FILE_NAME = "takeover";

  /** A second file, because earlier releases read only a number from the first. */
  public static final String PRESENT_FILE_NAME = "takeover.present";

  private static final long DURATION_MILLIS = 3_600_000;
  private static final int PRESENT_BYTES_MAX = 1 << 20;

  public TakeoverWindow {
    present = Set.copyOf(present);
  }

  /** Reads the window from the keys folder. */
  public static TakeoverWindow read(Path keys) {
    try {
      long begin = Long.parseLong(PrivateText.read(keys.resolve(FILE_NAME), 32).strip());
      Path peers = keys.resolve(PRESENT_FILE_NAME);
      String present = Files.exists(peers) ? PrivateText.read(peers, PRESENT_BYTES_MAX) : "";
      return new TakeoverWindow(begin, Set.copyOf(present.lines().toList()));
    } catch (IOException | NumberFormatException e) {
      return new TakeoverWindow(0, Set.of());
    }
  }

  /** Stores the current time as the window's start. Takes effect at the node's next start. */
  public static void begin(Path keys, List<Author> present) throws KeyException {
    try {
      PrivateText.write(
          keys.resolve(PRESENT_FILE_NAME),
          present.stream().map(peer -> peer + "\n").collect(Collectors.joining()));
      PrivateText.write(keys.resolve(FILE_NAME), System.currentTimeMillis() + "\n");
    } catch (IOException e) {
      throw new KeyException(
          "cannot write " + keys.resolve(FILE_NAME) + ": " + FileErrors.of(e), e);
    }
  }

  /**
   * Returns whether the window is open. It closes after an hour, or when a message from a further
   * earlier member arrives.
   */
  public boolean isOpen(NodeDriver driver, long nowMillis) {
    return beginMillis > 0
        && Math.abs(nowMillis - beginMillis) < DURATION_MILLIS
        && !driver.query(this::hasSeenEarlierMember).join();
  }

  private boolean hasSeenEarlierMember(SwarmNode node) {
    RosterState roster = node.roster();
    long latest = Math.max(beginMillis, roster.memberSinceMillis(node.self()));
    return node.board().peers().stream()
        .filter(peer -> !present.contains(peer.author().toString()))
        .mapToLong(peer -> roster.memberSinceMillis(peer.author()))
        .anyMatch(since -> since > 0 && since <= latest);
  }
}
