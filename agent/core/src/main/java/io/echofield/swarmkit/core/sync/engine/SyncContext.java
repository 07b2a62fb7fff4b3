package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.tree.FingerprintTree;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.HeadsIndex;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SyncHost;
import io.echofield.swarmkit.core.sync.SyncSettings;
import io.echofield.swarmkit.core.sync.peers.ConfirmedEntries;
import java.util.random.RandomGenerator;

/** The collaborators that all links of a node share. Not thread-safe. */
public final class SyncContext {
  private final Author self;
  private final SwarmHash hash;
  private final Ledger ledger;
  private final HeadsIndex heads;
  private final FrameCodec codec;
  private final RandomGenerator random;
  private final SyncSettings settings;
  private final SyncHost host;
  private final Sessions sessions;
  private final ConfirmedEntries confirmed;

  public SyncContext(
      Author self,
      SwarmHash hash,
      Ledger ledger,
      HeadsIndex heads,
      FrameCodec codec,
      RandomGenerator random,
      SyncSettings settings,
      SyncHost host,
      Sessions sessions,
      ConfirmedEntries confirmed) {
    this.self = self;
    this.hash = hash;
    this.ledger = ledger;
    this.heads = heads;
    this.codec = codec;
    this.random = random;
    this.settings = settings;
    this.host = host;
    this.sessions = sessions;
    this.confirmed = confirmed;
  }

  public Author self() {
    return self;
  }

  public Ledger ledger() {
    return ledger;
  }

  public HeadsIndex heads() {
    return heads;
  }

  public FrameCodec codec() {
    return codec;
  }

  public RandomGenerator random() {
    return random;
  }

  public SyncSettings settings() {
    return settings;
  }

  public SyncHost host() {
    return host;
  }

  public Sessions sessions() {
    return sessions;
  }

  public ConfirmedEntries confirmed() {
    return confirmed;
  }

  /** Returns a copy with a different host. */
  SyncContext withHost(SyncHost other) {
    return new SyncContext(
        self, hash, ledger, heads, codec, random, settings, other, sessions, confirmed);
  }

  /** Returns the salted fingerprint of a key range. */
  long fingerprint(Message.Ranges.Space space, long salt, FingerprintTree.Summary part) {
    return hash.fingerprint(space.number(), salt, part.sum(), part.count());
  }

  /** Returns this node's digest of the given set: HEADS or LIVE. */
  Digests.Digest digest(Message.Ranges.Space space, long salt) {
    FingerprintTree.Summary all =
        space == Message.Ranges.Space.HEADS
            ? new FingerprintTree.Summary(heads.tree().count(), heads.tree().sum())
            : new FingerprintTree.Summary(ledger.live().count(), ledger.live().sum());
    return new Digests.Digest(all.count(), fingerprint(space, salt, all));
  }

  /** Returns this node's LIVE and HEADS digests. */
  Digests digests(long salt) {
    return new Digests(
        digest(Message.Ranges.Space.LIVE, salt), digest(Message.Ranges.Space.HEADS, salt));
  }
}
