package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.broker.UnknownLogins;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The period after {@code swarm recover} on a new machine or a restored base, during which its
 * broker and hub admit any node (K-22). Members may have joined after the recovery file or backup
 * was written, and their passwords can be checked only against the roster that they supply.
 *
 * @param keys the keys folder
 * @param beginMillis the wall-clock start time; 0 if this node has never had such a period
 * @param present the keys of the peers that do not end it, because they were back before it began
 */
public record TakeoverWindow(Path keys, long beginMillis, Set<String> present) {
  public static final String FILE_NAME = "takeover";

  /** A second file, because earlier releases read only a number from the first. */
  public static final String PRESENT_FILE_NAME = "takeover.present";

  /** The machines that were admitted without being in the roster. */
  public static final String ADMITTED_FILE_NAME = "takeover.admitted";

  private static final Logger LOG = LoggerFactory.getLogger(TakeoverWindow.class);

  /** The start time of a window that was ended early. Earlier releases see it as long past. */
  private static final long ENDED_MILLIS = 1;

  private static final long DURATION_MILLIS = 3_600_000;

  public TakeoverWindow {
    present = Set.copyOf(present);
  }

  /** Reads the window from the keys folder. */
  public static TakeoverWindow read(Path keys) {
    try {
      long begin = Long.parseLong(PrivateText.read(keys.resolve(FILE_NAME), 32).strip());
      return new TakeoverWindow(
          keys, begin, Set.copyOf(LineSet.read(keys.resolve(PRESENT_FILE_NAME))));
    } catch (IOException | NumberFormatException e) {
      return new TakeoverWindow(keys, 0, Set.of());
    }
  }

  /** Stores the current time as the window's start. Takes effect at the node's next start. */
  public static synchronized void begin(Path keys, List<Author> present) throws KeyException {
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
   * Returns whether the window is open. It closes after an hour, by {@link #end}, or when a message
   * from a further earlier member arrives. It then stays closed, also after a restart.
   */
  public boolean isOpen(NodeDriver driver, long nowMillis) {
    if (beginMillis <= ENDED_MILLIS || remainingMillis(nowMillis) <= 0 || !isStored()) {
      return false;
    } else if (!driver.query(this::hasSeenEarlierMember).join()) {
      return true;
    }
    try {
      end();
    } catch (IOException e) {
      LOG.warn("takeover end=not-stored reason=\"{}\"", FileErrors.of(e));
    }
    return false;
  }

  /** Returns the time until the hour is over; 0 or less afterwards. */
  public long remainingMillis(long nowMillis) {
    return DURATION_MILLIS - Math.abs(nowMillis - beginMillis);
  }

  /** Closes this window, but not a later one. The broker and hub notice within a second. */
  public void end() throws IOException {
    synchronized (TakeoverWindow.class) {
      if (beginMillis > ENDED_MILLIS && isStored()) {
        PrivateText.write(keys.resolve(FILE_NAME), ENDED_MILLIS + "\n");
      }
    }
  }

  private boolean isStored() {
    return read(keys).beginMillis == beginMillis;
  }

  /** Stores the names that a broker or hub has admitted. After a failure, the next call retries. */
  public void recordAdmitted(UnknownLogins logins) {
    List<String> names = logins.unstored();
    try {
      if (!names.isEmpty() && Files.exists(keys.resolve(FILE_NAME))) {
        LineSet.add(keys.resolve(ADMITTED_FILE_NAME), names);
      }
      logins.markStored(names);
    } catch (IOException e) {
      LOG.debug("takeover admitted=not-stored reason=\"{}\"", FileErrors.of(e));
    }
  }

  /** Returns the stored names of this window and earlier ones. */
  public List<String> admitted() {
    return LineSet.read(keys.resolve(ADMITTED_FILE_NAME));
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
