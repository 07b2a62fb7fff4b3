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
 * The swarm keys that this node knows: the one with which it joined, then those that the roster has
 * for it. The greatest version is in force; within a version, the one of the greatest log epoch.
 *
 * <p>After it learns a new key, the node writes frames with the old one for {@value
 * #OVERLAP_MILLIS} ms and reads both, so that the roster reaches members that have only the old
 * key. Then it uses only the new one. In an open swarm the key never changes.
 *
 * <p>It encrypts as soon as it knows that the swarm does, without an overlap, and never stops.
 *
 * <p>{@link #get}, {@link #currentSwarmKey}, {@link #keyVersion} and {@link #onChange}: any thread;
 * the rest: the node's thread.
 */
public final class SwarmKeys implements FrameKeySource {
  /** Version of a swarm's first key. */
  public static final int FIRST_VERSION = 1;

  /** How long both keys are read after a change. */
  public static final long OVERLAP_MILLIS = 2_000;

  /** This many earlier keys are kept, to tell an outdated member's frames from a stranger's. */
  static final int EARLIER_MAX = 8;

  private static final Logger LOG = LoggerFactory.getLogger(SwarmKeys.class);

  /** A swarm key and its version. */
  private record Versioned(Bytes key, int version) {}

  // fixed
  private final SwarmCredentials joined;
  private final Ed25519Signer self;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  // the node's thread
  private boolean begun;
  private List<KeyGrant> seen = List.of();
  private Optional<KeyGrant> used = Optional.empty();
  private volatile long switchMono = Long.MAX_VALUE;

  // any thread reads
  private volatile Versioned current;
  private volatile FrameKeys frames;
  private volatile Runnable onEncryption = () -> {};

  /**
   * Creates the keys of a node.
   *
   * @param joined as the keys folder has them
   * @param version of the swarm key among them; older versions, of an earlier membership, are
   *     ignored
   */
  public SwarmKeys(SwarmCredentials joined, int version, Ed25519Signer self) {
    this.joined = joined;
    this.self = self;
    this.current = new Versioned(joined.accountKey(), version);
    this.frames = FrameKeys.of(joined.frameKey());
  }

  /** Returns the keys for frames at this moment. */
  @Override
  public FrameKeys get() {
    return frames;
  }

  /** Encrypts from now on; does nothing in an open swarm, whose key everybody knows. Any thread. */
  public synchronized void encrypt() {
    if (!joined.open() && !frames.encrypted()) {
      frames = frames.encrypting();
      LOG.info("encryption=on");
      onEncryption.run();
    }
  }

  /**
   * Sets what records the beginning of encryption. It runs before any encrypted entry is stored.
   */
  public void onEncryption(Runnable record) {
    onEncryption = record;
  }

  /**
   * Does not wait for the roster: this node must not pass on in plain text what it has just read.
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
   * Registers a callback for each change of the swarm's key. It runs on the node's thread and must
   * not block.
   */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Takes the keys from a restored roster, before the first frame. Later calls do nothing. */
  public void begin(RosterState roster) {
    if (!begun && !joined.open()) {
      follow(roster, 0);
      switchOver();
    }
    begun = true;
  }

  /**
   * Adopts a new key for this node from the roster in force.
   *
   * @return whether there was one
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

  /** When {@link #switchIfDue} must be called; {@link Long#MAX_VALUE}: never. */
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
      switchAtOnce(); // the rest is done by switchIfDue
    }
  }

  /**
   * Starts to write frames with the new key if the overlap is over.
   *
   * @return whether it did: retained data must then be sent again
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
