package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.RosterState.KeyGrant;
import io.echofield.swarmkit.core.text.Tails;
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
 * <p>The node starts encrypting as soon as it learns that the swarm uses encryption. There is no
 * transition period, and encryption is never disabled.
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
  static final int PREVIOUS_KEYS_MAX = 8;

  private static final Logger LOG = LoggerFactory.getLogger(SwarmKeys.class);

  /** A swarm key and its version. */
  private record VersionedKey(Bytes key, int version) {}

  // Set at construction.
  private final SwarmCredentials credentials;
  private final Ed25519Signer signer;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  // Confined to the driver thread.
  private boolean initialised;
  private List<KeyGrant> lastGrants = List.of();
  private Optional<KeyGrant> appliedGrant = Optional.empty();
  private volatile long switchDueMono = Long.MAX_VALUE;

  // May be read from any thread.
  private volatile VersionedKey current;
  private volatile FrameKeys frameKeys;
  private volatile Runnable onEncryption = () -> {};

  /**
   * Creates the keys of a node.
   *
   * @param credentials the credentials stored in the keys folder
   * @param version the version of the stored swarm key; older versions from an earlier membership
   *     are ignored
   */
  public SwarmKeys(SwarmCredentials credentials, int version, Ed25519Signer signer) {
    this.credentials = credentials;
    this.signer = signer;
    this.current = new VersionedKey(credentials.accountKey(), version);
    this.frameKeys = FrameKeys.of(credentials.frameKey());
  }

  /** Returns the current frame keys. */
  @Override
  public FrameKeys get() {
    return frameKeys;
  }

  /**
   * Encrypts from now on; does nothing in an open swarm, whose key everybody knows. Thread-safe.
   */
  public synchronized void enableEncryption() {
    if (!credentials.open() && !frameKeys.encrypted()) {
      frameKeys = frameKeys.withEncryption();
      LOG.info("encryption=on");
      onEncryption.run();
    }
  }

  /**
   * Sets the callback that records the start of encryption. It runs before any encrypted entry is
   * stored.
   */
  public void onEncryption(Runnable callback) {
    onEncryption = callback;
  }

  /**
   * Enables encryption without waiting for the roster, so that data received encrypted is never
   * forwarded in plain text.
   */
  @Override
  public void onEncryptedFrame() {
    enableEncryption();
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
  public void initialise(RosterState roster) {
    if (!initialised && !credentials.open()) {
      updateFrom(roster, 0);
      switchOver();
    }
    initialised = true;
  }

  /**
   * Adopts a new key for this node from the current roster.
   *
   * @return whether the key changed
   */
  public boolean updateFrom(RosterState roster, long nowMono) {
    if (roster.encrypts()) {
      enableEncryption();
    }
    List<KeyGrant> grants = roster.keyGrants();
    if (grants.equals(lastGrants)) {
      return false;
    }
    lastGrants = grants;
    boolean changed = false;
    for (KeyGrant grant : Tails.last(grants, PREVIOUS_KEYS_MAX)) {
      boolean newer = appliedGrant.isEmpty() || grant.compareTo(appliedGrant.get()) > 0;
      if (newer && grant.keyVersion() >= current.version()) {
        changed |= applyGrant(grant, nowMono);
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
  public long switchDueMono() {
    return switchDueMono;
  }

  /**
   * Ends the key transition period early. Used when the node learns the new key late, by which time
   * only removed members need the old key.
   */
  public void endOverlap() {
    switchDueMono = Long.MIN_VALUE;
  }

  /**
   * Called when a peer uses the new key: stops writing with the old one, because removed members
   * can still read it. With encryption they can read only the roster, which others may still need.
   */
  @Override
  public synchronized void onAcceptedKeyUsed() {
    if (!frameKeys.accepted().isEmpty() && !frameKeys.encrypted()) {
      switchOver();
      endOverlap(); // The next call of switchIfDue completes the switch.
    }
  }

  /**
   * Starts to write frames with the new key if the overlap is over.
   *
   * @return whether the key was switched, in which case retained messages must be resent
   */
  public boolean switchIfDue(long nowMono) {
    if (nowMono < switchDueMono) {
      return false;
    }
    switchOver();
    return true;
  }

  private synchronized boolean applyGrant(KeyGrant grant, long nowMono) {
    Optional<Bytes> key =
        KeyWrap.unwrap(credentials.swarmId(), grant.keyVersion(), grant.wrappedKey(), signer);
    if (key.isEmpty()) {
      LOG.warn("swarm_key=unreadable version={}", grant.keyVersion());
      return false;
    }
    appliedGrant = Optional.of(grant);
    boolean keyChanged = !key.get().equals(current.key());
    current = new VersionedKey(key.get(), grant.keyVersion());
    if (keyChanged) {
      List<Bytes> accepted = new ArrayList<>(frameKeys.accepted());
      accepted.add(SwarmCredentials.frameKeyOf(key.get()));
      frameKeys =
          new FrameKeys(frameKeys.current(), accepted, frameKeys.earlier(), frameKeys.encrypted());
      switchDueMono = nowMono + OVERLAP_MILLIS;
    }
    return keyChanged;
  }

  private synchronized void switchOver() {
    switchDueMono = Long.MAX_VALUE;
    Bytes next = SwarmCredentials.frameKeyOf(current.key());
    List<Bytes> earlier = new ArrayList<>(frameKeys.earlier());
    earlier.add(frameKeys.current());
    earlier.addAll(frameKeys.accepted());
    earlier.removeIf(next::equals);
    int from = Math.max(0, earlier.size() - PREVIOUS_KEYS_MAX);
    frameKeys =
        new FrameKeys(
            next, List.of(), earlier.subList(from, earlier.size()), frameKeys.encrypted());
  }
}
