package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Body.RosterItem.Member;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Creates a closed swarm: its ID, key, authority and first roster.
 *
 * <p>The authority is an author like any other; its log has roster items only. This class writes
 * nothing to disk: see {@link NewSwarm}.
 */
public final class SwarmGenesis {
  private static final int FIRST_VERSION = 1;

  private final RandomGenerator random;
  private final Function<SwarmId, EntryCodec> codecFactory;

  /**
   * Creates an instance.
   *
   * @param random a {@link java.security.SecureRandom} outside tests
   * @param codecFactory creates the entry codec for a swarm ID
   */
  public SwarmGenesis(RandomGenerator random, Function<SwarmId, EntryCodec> codecFactory) {
    this.random = random;
    this.codecFactory = codecFactory;
  }

  /**
   * Creates a swarm whose roster, version 1, has these members.
   *
   * @param members one or more, with distinct names and keys
   * @param now the time stamp of the roster's entries
   * @throws KeyException if the swarm's name or the list of members is invalid
   */
  public NewSwarm create(String swarmName, List<Member> members, HybridTime now)
      throws KeyException {
    return create(swarmName, members, now, false);
  }

  /** Creates a swarm with these members, optionally encrypted from its first message. */
  public NewSwarm create(String swarmName, List<Member> members, HybridTime now, boolean encrypted)
      throws KeyException {
    if (!SwarmCredentials.isLegalName(swarmName)) {
      throw new KeyException(
          "a swarm name must be 1 to 8 letters a-z, digits and hyphens, not \"" + swarmName + "\"");
    }
    validateMembers(members);
    SwarmId swarmId = new SwarmId(Secrets.random(random, SwarmId.BYTES));
    Bytes swarmKey = Secrets.random(random, SwarmCredentials.KEY_BYTES);
    Ed25519Signer authority = Ed25519Signer.generate(random);
    SwarmCredentials credentials =
        SwarmCredentials.closed(swarmName, swarmId, swarmKey, authority.publicKey());
    List<Body.RosterItem.Item> items = new ArrayList<>(members);
    if (encrypted) {
      items.add(KeyChain.link(authority.author(), SwarmKeys.FIRST_VERSION, swarmKey, swarmKey));
    }
    List<Entry> roster = compose(codecFactory.apply(swarmId), authority, items, now);
    return new NewSwarm(credentials, roster, authority, encrypted);
  }

  private List<Entry> compose(
      EntryCodec codec, Ed25519Signer authority, List<Body.RosterItem.Item> items, HybridTime now)
      throws KeyException {
    LogId log = new LogId(authority.author(), random.nextInt());
    List<Entry> roster = new ArrayList<>();
    for (Body.RosterItem.Item each : items) {
      Body item = new Body.RosterItem(FIRST_VERSION, items.size(), each);
      Draft draft = new Draft(log, roster.size() + 1L, 0, TaskId.ROSTER.bytes(), now, item);
      try {
        roster.add(codec.compose(draft, authority));
      } catch (IllegalArgumentException e) {
        throw new KeyException(
            "cannot add "
                + (each instanceof Member member ? member.name() : "the key")
                + ": "
                + e.getMessage(),
            e);
      }
    }
    return roster;
  }

  private static void validateMembers(List<Member> members) throws KeyException {
    if (members.isEmpty() || members.size() > RosterFile.ENTRIES_MAX) {
      throw new KeyException(
          "a roster must have 1 to "
              + RosterFile.ENTRIES_MAX
              + " members but this one has "
              + members.size());
    }
    if (members.stream().map(Member::name).distinct().count() < members.size()) {
      throw new KeyException("two members of the roster have the same name");
    }
    if (members.stream().map(Member::publicKey).distinct().count() < members.size()) {
      throw new KeyException("two members of the roster have the same key");
    }
  }
}
