package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.app.membership.keys.Invitations;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.EnrolMessage;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers machines that ask to join with an invitation of this node. They repeat the request until
 * an answer arrives, so a lost message does no harm.
 */
public final class JoinResponder implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(JoinResponder.class);
  private static final int QUEUED_REQUESTS_MAX = 64;

  private final Invitations invitations;
  private final Authority authority;
  private final Supplier<ClosedSwarm> swarm;
  private final NodeId self;
  private final Supplier<List<String>> links;
  private final BiConsumer<LinkName, Bytes> sender;
  private final Runnable onJoined;
  private final SecureRandom random = new SecureRandom();
  private final ThreadPoolExecutor executor =
      new ThreadPoolExecutor(
          1,
          1,
          10,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(QUEUED_REQUESTS_MAX),
          Daemons.threadFactory("join-responder"),
          new ThreadPoolExecutor.DiscardPolicy());

  /** Arrival time of each rename request, by nonce. Confined to the executor's thread. */
  private final Map<Bytes, Long> firstRequestNanosByNonce = BoundedMap.fifo(QUEUED_REQUESTS_MAX);

  /**
   * Creates a responder that is ready for requests.
   *
   * @param swarm supplies the swarm with its current key
   * @param links supplies the URIs with which new members connect to this node's broker
   * @param sender sends an answer
   * @param onJoined called before a new member is told that it has joined
   */
  public JoinResponder(
      Invitations invitations,
      Authority authority,
      Supplier<ClosedSwarm> swarm,
      NodeId self,
      Supplier<List<String>> links,
      BiConsumer<LinkName, Bytes> sender,
      Runnable onJoined) {
    this.invitations = invitations;
    this.authority = authority;
    this.swarm = swarm;
    this.self = self;
    this.links = links;
    this.sender = sender;
    this.onJoined = onJoined;
    executor.allowCoreThreadTimeOut(true);
  }

  /** Answers a request in the background if it refers to an invitation from this node. */
  public void onRequest(LinkName link, EnrolMessage.JoinRequest request) {
    if (invitations.findById(request.invitation()).isPresent()) {
      executor.execute(() -> answer(link, request));
    }
  }

  private void answer(LinkName link, EnrolMessage.JoinRequest request) {
    Optional<Invitation> invitation = invitations.findById(request.invitation());
    Optional<EnrolMessage.JoinDetails> wish =
        invitation.flatMap(known -> JoinMessages.openRequest(known, request));
    if (wish.isEmpty()) {
      return;
    }
    EnrolMessage.Grant grant;
    try {
      KeyUse use = keyUse(invitation.get(), wish.get(), request.nonce());
      if (use == KeyUse.UNCLEAR) {
        return; // The applicant will repeat its request.
      }
      grant = decide(invitation.get(), wish.get(), use);
    } catch (AgentException | KeyException | RuntimeException e) {
      LOG.warn("join node={} reason=\"{}\"", wish.get().name(), e.getMessage());
      grant =
          EnrolMessage.Grant.refused(
              self + " could not add it: " + e.getMessage(), "check the log of " + self);
    }
    Bytes joiner = wish.get().publicKey();
    sender.accept(
        link, JoinMessages.createAnswer(invitation.get(), request, joiner, grant, random));
  }

  /**
   * Checks whether another machine uses the applicant's key. Only a rename needs this check,
   * because it would lock that machine out.
   */
  private KeyUse keyUse(Invitation invitation, EnrolMessage.JoinDetails wish, Bytes nonce) {
    Author author = new Ed25519Verifier().author(wish.publicKey());
    boolean renames =
        wish.swarm().isPresent()
            && invitation.node().flatMap(name -> otherName(author, name.text())).isPresent();
    if (!renames) {
      return KeyUse.APPLICANT_ONLY;
    }
    long first = firstRequestNanosByNonce.computeIfAbsent(nonce, any -> System.nanoTime());
    return authority.keyUse(
        author, wish.session(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - first));
  }

  /** Returns the name of the member with this key, if it differs from {@code name}. */
  private Optional<NodeId> otherName(Author author, String name) {
    return authority
        .member(author)
        .map(Member::name)
        .filter(memberName -> !memberName.text().equals(name));
  }

  private EnrolMessage.Grant decide(
      Invitation invitation, EnrolMessage.JoinDetails wish, KeyUse use)
      throws AgentException, KeyException {
    Author author = new Ed25519Verifier().author(wish.publicKey());
    Optional<Invitation.EndReason> end = invitation.endReason(System.currentTimeMillis());
    if (invitation.joinedNodes().contains(author)) {
      // The machine has already used this invitation: it is repeating its request, or has since
      // been removed.
      end =
          authority.member(author).isPresent()
              ? Optional.empty()
              : Optional.of(Invitation.EndReason.WITHDRAWN);
    }
    if (end.isPresent()) {
      return EnrolMessage.Grant.refused(end.get().text(), newInvitationAdvice(invitation.node()));
    }
    ClosedSwarm currentSwarm = swarm.get();
    if (wish.swarm()
        .filter(other -> !other.equals(currentSwarm.credentials().swarmId()))
        .isPresent()) {
      return EnrolMessage.Grant.refused(
          "this machine is a member of another closed swarm",
          "to leave that one for \"%s\": echofield join --leave CODE"
              .formatted(currentSwarm.title()));
    }
    if (currentSwarm.encrypted() && !wish.readsEncrypted()) {
      LOG.warn(
          "join node={} reason=\"its version cannot read encrypted messages\"",
          NodeId.nearest(wish.name()));
      return EnrolMessage.Grant.refused(
          "\"%s\" encrypts its messages, and this version of EchoField cannot read them"
              .formatted(currentSwarm.title()),
          "upgrade this machine, then join with the same code");
    }
    if (!wish.knowsFloors() && authority.floorHead().isPresent()) {
      LOG.warn(
          "join node={} reason=\"its version cannot forget tasks\"", NodeId.nearest(wish.name()));
      return EnrolMessage.Grant.refused(
          "\"%s\" forgets old tasks, and this version of EchoField cannot"
              .formatted(currentSwarm.title()),
          "upgrade this machine, then join with the same code");
    }
    String wanted = invitation.node().map(NodeId::text).orElse(wish.name());
    boolean hasCopiedKey = wish.swarm().isEmpty() && otherName(author, wanted).isPresent();
    // A thief of the other swarm's base may have copied that key with a script.
    boolean hasForeignKey = wish.usedKey() && !authority.wasEverMember(author);
    // If a former operator's key rejoined as an ordinary member, all nodes would discard its shared
    // settings and cancellations.
    if (hasCopiedKey || hasForeignKey || authority.wasOperator(author)) {
      return EnrolMessage.Grant.refusedKey("upgrade this machine, then join with the same code");
    }
    Optional<NodeId> known = invitation.node().or(() -> authority.member(author).map(Member::name));
    if (known.isEmpty() && !NodeId.isLegal(wish.name())) {
      return EnrolMessage.Grant.refused("this machine has no valid name", "choose one with -n");
    }
    NodeId name = known.orElseGet(() -> new NodeId(wish.name()));
    Optional<String> conflictingKey = authority.findConflictingKey(name, author);
    if (conflictingKey.isPresent()) {
      return EnrolMessage.Grant.refused(
          "the name %s belongs to another machine (%s)".formatted(name, conflictingKey.get()),
          "on %s: echofield swarm invite ANOTHER-NAME; if that machine is gone: echofield swarm replace %s %s"
              .formatted(self, name, name));
    }
    Optional<NodeId> displaced = otherName(author, name.text());
    if (displaced.isPresent() && use == KeyUse.ELSEWHERE) {
      return EnrolMessage.Grant.refused(
          "this machine has the key of %s, which is running elsewhere".formatted(displaced.get()),
          "to join with a key of its own, repeat the command with --leave");
    }
    authority.admit(name, wish.publicKey());
    displaced.ifPresent(old -> LOG.warn("join node={} replaces={}", name, old));
    try {
      invitations.recordJoin(invitation, author);
    } catch (KeyException e) {
      // The machine has already been admitted, so reply despite the failure.
      LOG.warn("join node={} invitations=not-stored reason=\"{}\"", name, e.getMessage());
    }
    onJoined.run();
    LOG.info("join node={} key={}", name, author);
    return grant(name, currentSwarm);
  }

  private String newInvitationAdvice(Optional<NodeId> node) {
    return "ask for a new one; on %s: echofield swarm invite%s"
        .formatted(self, node.map(n -> " " + n).orElse(""));
  }

  private EnrolMessage.Grant grant(NodeId name, ClosedSwarm currentSwarm) {
    return new EnrolMessage.Grant(
        "",
        "",
        name.text(),
        currentSwarm.title(),
        currentSwarm.credentials().name(),
        currentSwarm.credentials().swarmId().bytes(),
        currentSwarm.credentials().accountKey(),
        currentSwarm.keyVersion(),
        currentSwarm.credentials().authorityPublicKey().orElseThrow(),
        self.text(),
        links.get(),
        authority.floorHead().map(Entry::canonical).stream().toList(),
        currentSwarm.encrypted());
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
