package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.RosterState.KeyGrant;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.wire.FrameKeySource;
import io.echofield.swarmkit.wire.FrameKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The swarm keys known to this node: the one it joined with, and those that the roster grants it.
 * The highest version is current; within a version, the highest log epoch wins.
 *
 * <p>After it learns a new key, the node writes frames with the old one for {@value
 * #OVERLAP_MILLIS} ms and reads both, so that the roster reaches members that have only the old
 * key. Then it uses only the new one. In an open swarm the key never changes.
 *
 * <p>The node encrypts as soon as it knows that the swarm does, without an overlap, and never
 * stops.
 *
 * <p>{@link #get}, {@link #currentSwarmKey}, {@link #keyVersion} and {@link #onChange} are
 * thread-safe; the rest is confined to the driver thread.
 */
public final class SwarmKeys implements FrameKeySource {
  /** Version of a swarm's first key. */
  public static final int FIRST_VERSION = 1;

  /** How long both the old and the new key are accepted after a key change. */
  public static final long OVERLAP_MILLIS = 2_000;

  /**
   * Number of previous keys kept to distinguish an outdated member's frames from a non-member's.
   */
  static final int EARLIER_MAX = 8;

  private static final Logger LOG = LoggerFactory.getLogger(SwarmKeys.class);

  /** A swarm key and its version. */
  private record Versioned(Bytes key, int version) {}

  // Set at construction.
  private final SwarmCredentials joined;
  private final Ed25519Signer self;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  // Confined to the driver thread.
  private boolean begun;
  private List<KeyGrant> seen = List.of();
  private Optional<KeyGrant> used = Optional.empty();
  private volatile long switchMono = Long.MAX_VALUE;

  // May be read from any thread.
  private volatile Versioned current;
  private volatile FrameKeys frames;
  private volatile Runnable onEncryption = () -> {};

  /**
   * Creates the keys of a node.
   *
   * @param joined the credentials stored in the keys folder
   * @param version the version of the stored swarm key; older versions from an earlier membership
   *     are ignored
   */
  public SwarmKeys(SwarmCredentials joined, int version, Ed25519Signer self) {
    this.joined = joined;
    this.self = self;
    this.current = new Versioned(joined.accountKey(), version);
    this.frames = FrameKeys.of(joined.frameKey());
  }

  /** Returns the current frame keys. */
  @Override
  public FrameKeys get() {
    return frames;
  }

  /**
   * Encrypts from now on; does nothing in an open swarm, whose key everybody knows. Thread-safe.
   */
  public synchronized void encrypt() {
    if (!joined.open() && !frames.encrypted()) {
      frames = frames.encrypting();
      LOG.info("encryption=on");
      onEncryption.run();
    }
  }

  /**
   * Sets the callback that records the start of encryption. It runs before any encrypted entry is
   * stored.
   */
  public void onEncryption(Runnable record) {
    onEncryption = record;
  }

  /**
   * Enables encryption without waiting for the roster, so that data received encrypted is never
   * forwarded in plain text.
   */
  @Override
  public void encryptedHeard() {
    encrypt();
  }

  /** The newest key of the swarm, 32 bytes; in an open swarm the key for its MQTT accounts. */
  public Bytes currentSwarmKey() {
    return current.key();
  }

  /** Version of {@link #currentSwarmKey}, from {@value #FIRST_VERSION}. */
  public int keyVersion() {
    return current.version();
  }

  /**
   * Registers a callback for each change of the swarm's key. It runs on the driver thread and must
   * not block.
   */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Loads the keys from a restored roster, before the first frame. Later calls do nothing. */
  public void begin(RosterState roster) {
    if (!begun && !joined.open()) {
      follow(roster, 0);
      switchOver();
    }
    begun = true;
  }

  /**
   * Adopts a new key for this node from the current roster.
   *
   * @return whether the key changed
   */
  public boolean follow(RosterState roster, long nowMono) {
    if (roster.encrypts()) {
      encrypt();
    }
    List<KeyGrant> grants = roster.keyGrants();
    if (grants.equals(seen)) {
      return false;
    }
    seen = grants;
    boolean changed = false;
    for (KeyGrant grant : grants.subList(Math.max(0, grants.size() - EARLIER_MAX), grants.size())) {
      boolean newer = used.isEmpty() || grant.compareTo(used.get()) > 0;
      if (newer && grant.keyVersion() >= current.version()) {
        changed |= take(grant, nowMono);
      }
    }
    if (changed) {
      LOG.info("swarm_key=changed version={}", current.version());
      listeners.forEach(Runnable::run);
    }
    return changed;
  }

  /**
   * Returns the monotonic time at which to call {@link #switchIfDue}, or {@link Long#MAX_VALUE} for
   * never.
   */
  public long switchMono() {
    return switchMono;
  }

  /**
   * Ends the overlap for a node that learned the key late: by then only removed members still need
   * the old one.
   */
  public void switchAtOnce() {
    switchMono = Long.MIN_VALUE;
  }

  /**
   * Called when a peer uses the new key: stops writing with the old one, because removed members
   * can still read it. With encryption they can read only the roster, which others may still need.
   */
  @Override
  public synchronized void acceptedHeard() {
    if (!frames.accepted().isEmpty() && !frames.encrypted()) {
      switchOver();
      switchAtOnce(); // The next call of switchIfDue completes the switch.
    }
  }

  /**
   * Starts to write frames with the new key if the overlap is over.
   *
   * @return whether the key was switched, in which case retained messages must be resent
   */
  public boolean switchIfDue(long nowMono) {
    if (nowMono < switchMono) {
      return false;
    }
    switchOver();
    return true;
  }

  private synchronized boolean take(KeyGrant grant, long nowMono) {
    Optional<Bytes> key =
        KeyWrap.unwrap(joined.swarmId(), grant.keyVersion(), grant.wrapped(), self);
    if (key.isEmpty()) {
      LOG.warn("swarm_key=unreadable version={}", grant.keyVersion());
      return false;
    }
    used = Optional.of(grant);
    boolean another = !key.get().equals(current.key());
    current = new Versioned(key.get(), grant.keyVersion());
    if (another) {
      List<Bytes> accepted = new ArrayList<>(frames.accepted());
      accepted.add(SwarmCredentials.frameKeyOf(key.get()));
      frames = new FrameKeys(frames.current(), accepted, frames.earlier(), frames.encrypted());
      switchMono = nowMono + OVERLAP_MILLIS;
    }
    return another;
  }

  private synchronized void switchOver() {
    switchMono = Long.MAX_VALUE;
    Bytes next = SwarmCredentials.frameKeyOf(current.key());
    List<Bytes> earlier = new ArrayList<>(frames.earlier());
    earlier.add(frames.current());
    earlier.addAll(frames.accepted());
    earlier.removeIf(next::equals);
    int from = Math.max(0, earlier.size() - EARLIER_MAX);
    frames =
        new FrameKeys(next, List.of(), earlier.subList(from, earlier.size()), frames.encrypted());
  }
}
