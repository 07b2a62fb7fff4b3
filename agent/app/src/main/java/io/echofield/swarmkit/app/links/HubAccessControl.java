package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.membership.HubLogin;
import io.echofield.swarmkit.broker.UnknownLogins;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.link.http.HubAuthenticator;
import io.echofield.swarmkit.link.http.HubCredentials.Proof;
import io.echofield.swarmkit.security.Ed25519Verifier;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Admits members, and machines with an invitation, to the node's hub.
 *
 * <p>A member proves that it knows the newest key of the swarm, or that its own key is in the
 * roster: either node may have missed the newest key.
 */
public final class HubAccessControl implements HubAuthenticator {
  /** Maximum number of unknown keys admitted during a takeover. Further ones are refused. */
  private static final int UNVERIFIED_CLIENTS_MAX = 4_096;

  private final Verifier verifier = new Ed25519Verifier();
  private final Bytes swarmId;
  private final Supplier<Bytes> swarmKey;
  private final Supplier<List<Bytes>> guestKeys;
  private final BiPredicate<Bytes, Bytes> enrolmentCheck;
  private volatile MemberSets memberSets;
  private volatile boolean takingOver;

  /** The clients that were admitted only because a takeover is in progress. */
  private final Set<Author> unverifiedClients = ConcurrentHashMap.newKeySet();

  private final UnknownLogins unknownLogins = new UnknownLogins();

  /** Members and former members of the swarm, from the roster. */
  public record MemberSets(Set<Author> members, Set<Author> removed) {
    public static MemberSets of(SwarmNode node) {
      Set<Author> members = new HashSet<>();
      node.roster().members().stream().map(Member::author).forEach(members::add);
      return new MemberSets(members, new HashSet<>(node.roster().revoked().keySet()));
    }
  }

  /**
   * Creates the access control for a hub in the given swarm.
   *
   * @param swarmKey supplies the newest swarm key, or the account key in an open swarm
   * @param guestKeys the account keys of the open invitations
   * @param enrolmentCheck tests whether an entry is from the authority and enrols a public key;
   *     admits members that the hub's roster does not list yet
   */
  public HubAccessControl(
      Bytes swarmId,
      Supplier<Bytes> swarmKey,
      Supplier<List<Bytes>> guestKeys,
      MemberSets memberSets,
      BiPredicate<Bytes, Bytes> enrolmentCheck) {
    this.enrolmentCheck = enrolmentCheck;
    this.swarmId = swarmId;
    this.swarmKey = swarmKey;
    this.guestKeys = guestKeys;
    this.memberSets = memberSets;
  }

  public void setMemberSets(MemberSets value) {
    memberSets = value;
  }

  /**
   * Sets whether a takeover is in progress, during which any key is admitted unless it is known to
   * be removed (K-22).
   */
  void setTakingOver(boolean value) {
    takingOver = value;
  }

  /** Returns the keys that signed for this swarm, but were not known as members. */
  UnknownLogins unknownLogins() {
    return unknownLogins;
  }

  @Override
  public Optional<Rank> admit(Bytes publicKey, Bytes statement, Proof proof) {
    Bytes covered = HubLogin.signedBytes(swarmId, statement);
    boolean known =
        hasValidMac(swarmKey.get(), covered, proof)
            || memberSets.members().contains(verifier.author(publicKey))
            || enrolmentCheck.test(proof.membership(), publicKey);
    Author author = verifier.author(publicKey);
    if (!isRemoved(author) && verifier.verify(publicKey, covered, proof.signature())) {
      boolean admitted = known || (takingOver && unverifiedClients.size() < UNVERIFIED_CLIENTS_MAX);
      if (!known) {
        unknownLogins.add(author.toString(), admitted);
      }
      if (admitted) {
        var _ = known ? unverifiedClients.remove(author) : unverifiedClients.add(author);
        return Optional.of(Rank.MEMBER);
      }
    }
    Bytes asGuest = HubLogin.signedBytes(Bytes.EMPTY, statement);
    boolean invited = guestKeys.get().stream().anyMatch(key -> hasValidMac(key, asGuest, proof));
    return invited && verifier.verify(publicKey, asGuest, proof.signature())
        ? Optional.of(Rank.GUEST)
        : Optional.empty();
  }

  @Override
  public boolean mayStay(Bytes publicKey, Rank rank) {
    Author author = verifier.author(publicKey);
    return switch (rank) {
      case GUEST -> !guestKeys.get().isEmpty();
      case MEMBER ->
          memberSets.members().contains(author)
              || (!isRemoved(author) && (takingOver || !unverifiedClients.contains(author)));
    };
  }

  private boolean isRemoved(Author author) {
    return memberSets.removed().contains(author) && !memberSets.members().contains(author);
  }

  private static boolean hasValidMac(Bytes secret, Bytes covered, Proof proof) {
    return MessageDigest.isEqual(HubLogin.mac(secret, covered).toArray(), proof.mac().toArray());
  }
}
