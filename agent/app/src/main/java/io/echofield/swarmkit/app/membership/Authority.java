package io.echofield.swarmkit.app.membership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.membership.keys.RosterChange;
import io.echofield.swarmkit.app.membership.keys.RosterComposer;
import io.echofield.swarmkit.app.membership.roster.RosterWriter;
import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Body.RosterItem;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.RemovalCut;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.EntryWire;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Changes the membership of a closed swarm, if this node has the authority's key. Thread-safe, but
 * must not be called on the driver thread.
 */
public final class Authority {
  /** Capabilities of the member that created the swarm or took it over. */
  public static final List<Capability> OPERATOR =
      List.of(Capability.R0, Capability.R1, Capability.R2, Capability.R3, Capability.OPERATOR);

  /**
   * Capabilities of an operator without the authority key. Only their order distinguishes them from
   * {@link #OPERATOR}.
   */
  public static final List<Capability> SECOND_OPERATOR =
      List.of(Capability.OPERATOR, Capability.R0, Capability.R1, Capability.R2, Capability.R3);

  private static final List<Capability> MEMBER = List.of(Capability.R0, Capability.R1);

  // Set at construction.
  private final Path keysFolder;
  private final Identity identity;
  private final NodeDriver driver;

  private volatile boolean removalReported;

  // Guarded by this object's monitor.
  @GuardedBy("this")
  private Optional<RosterWriter> writer = Optional.empty();

  public Authority(Path keysFolder, Identity identity, NodeDriver driver) {
    this.keysFolder = keysFolder;
    this.identity = identity;
    this.driver = driver;
  }

  /**
   * Returns whether this node was removed from its swarm, according to the roster or to a member's
   * broker that refused it. A refused node no longer receives roster updates.
   */
  public boolean wasRemoved() {
    if (driver.links().stream()
        .flatMap(link -> link.denial().stream())
        .anyMatch(BrokerAccess.REMOVED::equals)) {
      markRemoved();
    }
    return removalReported
        || driver.query(node -> node.roster().revoked().containsKey(node.self())).join();
  }

  /**
   * Checks that this node is still a member. No member would accept changes from a removed node.
   *
   * @throws AgentException if this node was removed
   */
  public void requireMember() throws AgentException {
    if (wasRemoved()) {
      throw new AgentException(
          Exit.DENIED,
          "this node was removed from the swarm, so it cannot change it",
          "join again with a new invitation: echofield join CODE");
    }
  }

  /**
   * Returns the authority's key.
   *
   * @throws AgentException if this node does not have the key, or is not a member
   */
  public Ed25519Signer signer() throws AgentException, KeyException {
    requireMember();
    return identity
        .authority(keysFolder)
        .orElseThrow(() ->
            new AgentException(
                Exit.DENIED,
                "this node cannot change the swarm's members",
                "run the command on "
                    + keyHolderNames()
                    + "; if that node is lost: echofield swarm recover FILE"));
  }

  private String keyHolderNames() {
    String names = driver.query(NodeNames::authorities).join();
    return names.isEmpty() ? "the node that has the authority key" : names;
  }

  /** Returns whether this node has the authority's key. */
  public boolean hasKey() throws KeyException {
    return identity.authority(keysFolder).isPresent();
  }

  /**
   * Returns the head of the newest retention floor; a new member starts no old task until it has
   * that floor.
   */
  public Optional<Entry> floorHead() {
    return driver.query(node -> node.ledger().floors().newestHead()).join();
  }

  /** Returns the member of this name. */
  public Optional<Member> findByName(NodeId name) {
    return find(each -> each.name().equals(name));
  }

  /** Returns the member with this key. */
  Optional<Member> member(Author author) {
    return find(each -> each.author().equals(author));
  }

  /**
   * Returns whether another machine uses the key of a member that requests a new name; see {@link
   * KeyUse#of}.
   */
  KeyUse keyUse(Author author, Optional<Long> session, long watchedMillis) {
    if (author.equals(identity.signer().author())) {
      return KeyUse.ELSEWHERE;
    }
    long now = System.currentTimeMillis();
    return driver
        .query(node -> node.board().view(author, now))
        .join()
        .map(view -> KeyUse.of(view, session, watchedMillis))
        .orElse(KeyUse.APPLICANT_ONLY);
  }

  /** Whether this key belongs to a member, or to one that was removed. */
  boolean wasEverMember(Author author) {
    return driver.query(node -> node.roster().isVerifiableByAll(author)).join();
  }

  /** Whether this key belongs to an operator that was removed. */
  boolean wasOperator(Author author) {
    return driver
        .query(node ->
            node.roster()
                .formerMember(author)
                .filter(one -> one.hasCapability(Capability.OPERATOR)))
        .join()
        .isPresent();
  }

  /** Records that a member has reported that this node was removed. */
  public void markRemoved() {
    removalReported = true;
  }

  /** Returns the key of another machine that already has this name. */
  public Optional<String> findConflictingKey(NodeId name, Author author) {
    return findByName(name)
        .filter(each -> !each.author().equals(author))
        .map(each -> each.author().toString());
  }

  private Optional<Member> find(Predicate<Member> wanted) {
    return driver.query(node -> node.roster().members().stream().filter(wanted).findFirst()).join();
  }

  /**
   * Adds a member under this name, durably. An existing member keeps its capabilities.
   *
   * @throws AgentException if this node has no authority
   * @throws KeyException if the ledger refuses writes
   */
  public void admit(NodeId name, Bytes publicKey) throws AgentException, KeyException {
    putMember(name, publicKey, MEMBER);
  }

  /**
   * Durably makes a member an operator without the authority key. An existing operator is
   * unchanged.
   */
  public void appointOperator(Member member) throws AgentException, KeyException {
    putMember(member.name(), member.publicKey(), SECOND_OPERATOR);
  }

  /** Makes a member an operator that has the authority's key, durably. */
  public void promote(NodeId name, Bytes publicKey) throws AgentException, KeyException {
    putMember(name, publicKey, OPERATOR);
  }

  private synchronized void putMember(
      NodeId name, Bytes publicKey, List<Capability> minimumCapabilities)
      throws AgentException, KeyException {
    Optional<Member> existing = find(each -> each.publicKey().equals(publicKey));
    List<Capability> capabilities =
        existing
            .map(Member::capabilities)
            .filter(current ->
                current.containsAll(minimumCapabilities) && !minimumCapabilities.equals(OPERATOR))
            .orElse(minimumCapabilities);
    // The latest roster item determines which holder of the authority key is the swarm's base node.
    boolean takesOver =
        minimumCapabilities.equals(OPERATOR)
            && !driver.query(node -> node.roster().base()).join().equals(existing);
    if (!takesOver
        && existing
            .filter(same -> same.name().equals(name))
            .map(Member::capabilities)
            .equals(Optional.of(capabilities))) {
      return;
    }
    RosterItem.Member item = new RosterItem.Member(name, publicKey, capabilities, List.of(), 0);
    // A node that lacks the newest key cannot pass it on.
    var _ =
        changeRoster(node ->
            new RosterChange(
                List.of(item),
                List.of(),
                Optional.empty(),
                node.roster().keyVersion() > identity.keys().keyVersion()));
  }

  /**
   * Removes a member and changes the swarm's key. Entries that the member wrote before stay valid.
   *
   * @param lost whether the member's entries that this node has not received yet also stay valid
   * @return the version of the roster
   */
  public long remove(Author author, boolean lost) throws AgentException, KeyException {
    return changeRoster(node ->
        RosterChange.remove(
            lost
                ? RemovalCut.openEnded(node.ledger(), author)
                : RemovalCut.atCurrentEntries(node.ledger(), author)));
  }

  /** Changes the swarm's key and returns the new version of the roster. */
  public long rotateKey() throws AgentException, KeyException {
    return changeRoster(node -> RosterChange.rotate());
  }

  /**
   * Permanently enables encryption for the swarm, and returns the new roster version.
   *
   * @param check a precondition that runs on the driver thread before the roster changes; may throw
   */
  public long encrypt(Consumer<SwarmNode> check) throws AgentException, KeyException {
    return changeRoster(node -> {
      check.accept(node);
      return RosterChange.encryption();
    });
  }

  /**
   * Pauses or resumes the swarm, and returns the new version of the roster.
   *
   * @throws AgentException if this node has no authority
   */
  public long pause(boolean paused) throws AgentException, KeyException {
    return changeRoster(
        node -> RosterChange.pause(new RosterItem.Pause(node.roster().pauseVersion() + 1, paused)));
  }

  private synchronized long changeRoster(Function<SwarmNode, RosterChange> change)
      throws AgentException, KeyException {
    if (writer.isEmpty()) {
      RosterComposer composer =
          new RosterComposer(
              identity.swarm().swarmId(),
              signer(),
              new EntryWire(identity.hash()),
              new SecureRandom());
      writer = Optional.of(new RosterWriter(driver, composer, identity.keys()));
    }
    return writer.get().change(change);
  }
}
