package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body.RosterItem;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.RemovalCut;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.security.KeyException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Composes the next version of a roster with the authority's key.
 *
 * <p>Each composer writes in its own log epoch, so that two processes with one authority never
 * write entries with the same sequence numbers. A new member's entry includes the current key,
 * because the roster may still have old keys for it. When the key changes, all members get the new
 * one.
 */
public final class RosterComposer {
  // Set at construction.
  private final SwarmId swarm;
  private final Ed25519Signer authority;
  private final EntryCodec codec;
  private final RandomGenerator random;
  private final LogId log;

  /**
   * The state that a change starts from.
   *
   * @param version the version of the current roster
   * @param keyVersion greatest version of a swarm key in the roster
   * @param swarmKey the swarm key with version {@code keyVersion}
   * @param nextSeq the next sequence number in the composer's log
   * @param encrypts whether the roster says that the swarm encrypts
   */
  public record Base(
      long version,
      List<Member> members,
      int keyVersion,
      Bytes swarmKey,
      long nextSeq,
      boolean encrypts) {
    public Base {
      members = List.copyOf(members);
    }

    /** Omits the key, because the result may be logged. */
    @Override
    public String toString() {
      return "roster version " + version;
    }
  }

  /**
   * Creates a composer.
   *
   * @param random a {@link java.security.SecureRandom} outside tests
   */
  public RosterComposer(
      SwarmId swarm, Ed25519Signer authority, EntryCodec codec, RandomGenerator random) {
    this.swarm = swarm;
    this.authority = authority;
    this.codec = codec;
    this.random = random;
    this.log = new LogId(authority.author(), random.nextInt());
  }

  /** Reads the state that a change starts from, on the driver thread. */
  public Base readBase(RosterState roster, Ledger ledger, SwarmKeys keys) {
    return new Base(
        roster.version(),
        roster.members(),
        Math.max(keys.keyVersion(), roster.keyVersion()),
        keys.currentSwarmKey(),
        ledger.log(log).maxSeq() + 1,
        roster.encrypts());
  }

  /**
   * Returns the entries of the next roster version, to be merged together.
   *
   * @param now the time stamp of the entries
   * @throws KeyException if the change conflicts with the current members; the message is one line
   *     for an operator
   */
  public List<Entry> compose(Base base, RosterChange change, HybridTime now) throws KeyException {
    SortedMap<Author, Recipient> members = membersAfter(base, change);
    List<RosterItem.Item> items = new ArrayList<>();
    items.addAll(change.removed());
    items.addAll(change.added());
    change.pause().ifPresent(items::add);
    Bytes swarmKey =
        change.newKey() ? Secrets.random(random, SwarmCredentials.KEY_BYTES) : base.swarmKey();
    int keyVersion = base.keyVersion() + (change.newKey() ? 1 : 0);
    for (Recipient member :
        change.newKey()
            ? members.values()
            : change.added().stream().map(RosterComposer::recipient).toList()) {
      items.add(wrap(member, keyVersion, swarmKey));
    }
    if (change.encrypt() || (change.newKey() && base.encrypts())) {
      items.add(KeyChain.link(authority.author(), keyVersion, swarmKey, base.swarmKey()));
    }
    List<Entry> entries = new ArrayList<>();
    for (RosterItem.Item item : items) {
      RosterItem body = new RosterItem((int) base.version() + 1, items.size(), item);
      Draft draft =
          new Draft(log, base.nextSeq() + entries.size(), 0, TaskId.ROSTER.bytes(), now, body);
      entries.add(compose(draft));
    }
    return entries;
  }

  /** A member that gets a key. */
  private record Recipient(String name, Author author, Bytes publicKey) {}

  private static Recipient recipient(RosterItem.Member member) {
    return new Recipient(
        member.name().text(), Ed25519Verifier.keyId(member.publicKey()), member.publicKey());
  }

  private static SortedMap<Author, Recipient> membersAfter(Base base, RosterChange change)
      throws KeyException {
    SortedMap<Author, Recipient> members = new TreeMap<>();
    for (Member member : base.members()) {
      members.put(
          member.author(),
          new Recipient(member.name().text(), member.author(), member.publicKey()));
    }
    for (RosterItem.Revoke revoke : change.removed()) {
      members.remove(revoke.author());
      // A lost member is revoked again if another of its logs is discovered.
      if (base.members().stream().noneMatch(member -> member.author().equals(revoke.author()))
          && revoke.heads().stream().noneMatch(RemovalCut::isOpenEnded)) {
        throw new KeyException(revoke.author() + " is not a member of the swarm");
      }
    }
    for (RosterItem.Member added : change.added()) {
      Recipient member = recipient(added);
      members.put(member.author(), member);
      if (members.values().stream().filter(m -> m.name().equals(member.name())).count() > 1) {
        throw new KeyException("the swarm already has a member " + member.name());
      }
    }
    if (members.isEmpty()) {
      throw new KeyException("the last member cannot be removed");
    }
    return members;
  }

  private RosterItem.WrappedKey wrap(Recipient member, int keyVersion, Bytes swarmKey)
      throws KeyException {
    Bytes wrapped = KeyWrap.wrap(swarm, keyVersion, swarmKey, member.publicKey(), random);
    return new RosterItem.WrappedKey(keyVersion, member.author(), wrapped);
  }

  private Entry compose(Draft draft) throws KeyException {
    try {
      return codec.compose(draft, authority);
    } catch (IllegalArgumentException e) {
      throw new KeyException("cannot change the roster: " + e.getMessage(), e);
    }
  }
}
