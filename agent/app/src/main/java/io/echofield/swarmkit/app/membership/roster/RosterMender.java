package io.echofield.swarmkit.app.membership.roster;

import io.echofield.swarmkit.app.membership.keys.RosterChange;
import io.echofield.swarmkit.app.membership.keys.RosterComposer;
import io.echofield.swarmkit.app.membership.keys.SwarmKeys;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.security.KeyException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs roster changes that an authority made with an incomplete ledger. Rotates the key until
 * exactly the members have it (K-21). Does nothing without the authority key. Confined to the
 * driver thread.
 */
public final class RosterMender implements AfterCommitHook {
  /** Minimum delay before a repair, so that the rest of a roster can arrive. */
  private static final long DELAY_MILLIS_MIN = 2_000;

  /**
   * Limit of the backoff. The maximum delay doubles with each repair, up to 68 minutes, so that two
   * authorities do not keep colliding.
   */
  private static final long JITTER_MILLIS_MAX = 4_096_000;

  private static final long BACKOFF_RESET_MILLIS = 86_400_000;
  private static final long NEVER = Long.MAX_VALUE;
  private static final Logger LOG = LoggerFactory.getLogger(RosterMender.class);

  /** Creates a composer from the authority key, if this node has it. */
  public interface ComposerFactory {
    Optional<RosterComposer> create() throws KeyException;
  }

  // Set at construction.
  private final ComposerFactory composerFactory;
  private final SwarmKeys keys;
  private final RandomGenerator random;

  // Mutable state, not persisted.
  private Optional<RosterComposer> composer = Optional.empty();
  private int lastRevision;
  private long dueMono = NEVER;
  private long lastRepairMono;
  private int repairs;

  public RosterMender(ComposerFactory composerFactory, SwarmKeys keys, RandomGenerator random) {
    this.composerFactory = composerFactory;
    this.keys = keys;
    this.random = random;
  }

  @Override
  public long afterCommit(NodeDriver driver, SwarmNode node, Now now) {
    return attend(RosterPort.of(driver), node, now);
  }

  /** Repairs the roster if that is due, and returns the monotonic time of the next call. */
  public long attend(RosterPort port, SwarmNode node, Now now) {
    RosterState roster = node.roster();
    if (roster.member(node.self()).filter(Member::hasAuthority).isEmpty()) {
      return NEVER;
    }
    long mono = now.monoMillis();
    if (roster.revision() != lastRevision) {
      lastRevision = roster.revision();
      repairs = mono - lastRepairMono > BACKOFF_RESET_MILLIS ? 0 : repairs;
      long jitterMillis = Backoff.delayMillis(repairs + 1, 2 * DELAY_MILLIS_MIN, JITTER_MILLIS_MAX);
      dueMono = mono + DELAY_MILLIS_MIN + random.nextLong(jitterMillis);
    } else if (mono >= dueMono) {
      dueMono = NEVER;
      if (!roster.keyHolders(node.ledger().reader()).consistent()) {
        lastRepairMono = mono;
        repairs++;
        write(RosterChange.rotate(), port, node, now);
      }
    }
    return dueMono;
  }

  private void write(RosterChange change, RosterPort port, SwarmNode node, Now now) {
    try {
      composer = composer.isPresent() ? composer : composerFactory.create();
      if (composer.isPresent()) {
        RosterComposer.Base base = composer.get().readBase(node.roster(), node.ledger(), keys);
        port.importEntries(
            composer.get().compose(base, change, HybridTime.ofWall(now.wallMillis())));
        LOG.info("roster={} action=change-key reason=changed-while-apart", base.version() + 1);
      }
    } catch (KeyException e) {
      LOG.warn("swarm_key=unchanged reason=\"{}\" next=\"echofield swarm rotate\"", e.getMessage());
    }
  }
}
