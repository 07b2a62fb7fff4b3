package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.membership.JoinMessages;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RoundTrip;
import io.echofield.swarmkit.wire.EnrolMessage;
import io.echofield.swarmkit.wire.EnrolWire;
import io.echofield.swarmkit.wire.HealthJson;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Sends a join request over several links in parallel, until the inviting node answers on one.
 *
 * <p>The client uses a temporary name to avoid conflicts with existing nodes. Confined to the
 * calling thread.
 */
final class JoinClient {
  private static final long RETRY_MILLIS = 1_000;

  /** Prefix of the temporary name that a machine uses while joining. */
  private static final String GUEST_PREFIX = "join-";

  /** Timeout for reaching any node. Waiting longer would not help. */
  private static final long CONNECT_TIMEOUT_MILLIS = 30_000;

  /**
   * Timeout that replaces the connect and answer timeouts once a server responds over a slow
   * connection.
   */
  private static final long SLOW_LINK_TIMEOUT_MILLIS = 420_000;

  /** Approximate number of round trips that a request and its answer take on a slow connection. */
  private static final int ROUND_TRIPS_PER_REQUEST = 8;

  private static final long RETRY_MILLIS_MAX = 60_000;

  private static final long STOP_GRACE_MILLIS = 500;

  /** Maximum wait for links that are still connecting, once the reply has arrived. */
  private static final long SETTLE_MILLIS_MAX = 3_000;

  /**
   * Maximum wait for the reply on a preferred link, which may be slow, after it has arrived on
   * another link.
   */
  private static final long PREFERRED_LINK_WAIT_MILLIS = 8_000;

  private static final long SETTLE_POLL_MILLIS = 50;

  private final Invitation invitation;
  private final Signer signer;
  private final List<Link> links;
  private final Set<LinkName> preferredLinks;
  private final Predicate<Link> usesExternalLogin;
  private final Supplier<List<Link>> extraLinks;
  private final Predicate<Map<LinkName, LinkStatus>> areLinksSettled;
  private final Set<LinkName> reachedLinks = ConcurrentHashMap.newKeySet();
  private final Map<LinkName, Long> lastRequestMillisByLink = new HashMap<>();
  private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();

  /**
   * The inviting node's answer.
   *
   * @param link the link that received the answer
   * @param links the states of all attempted links at that time
   * @param reachedLinks the links whose server responded at any time. The states do not show this,
   *     because the broker disconnects guests once an invitation is used up.
   */
  record Answer(
      LinkName link,
      EnrolMessage.Grant grant,
      Map<LinkName, LinkStatus> links,
      Set<LinkName> reachedLinks) {}

  /**
   * Creates a client. The links must not have been started.
   *
   * @param preferredLinks links whose answer is used even if another link receives it slightly
   *     earlier
   * @param usesExternalLogin returns whether a link logs in without the invitation or the swarm's
   *     key
   * @param extraLinks supplies additional links; called while no link is up
   * @param areLinksSettled tests whether the link states are final enough to stop waiting after the
   *     answer
   */
  JoinClient(
      Invitation invitation,
      Signer signer,
      List<Link> links,
      Set<LinkName> preferredLinks,
      Predicate<Link> usesExternalLogin,
      Supplier<List<Link>> extraLinks,
      Predicate<Map<LinkName, LinkStatus>> areLinksSettled) {
    this.invitation = invitation;
    this.signer = signer;
    this.links = new CopyOnWriteArrayList<>(links);
    this.preferredLinks = Set.copyOf(preferredLinks);
    this.usesExternalLogin = usesExternalLogin;
    this.extraLinks = extraLinks;
    this.areLinksSettled = areLinksSettled;
  }

  /** Returns the states of all links being tried. Thread-safe. */
  List<LinkStatus> linkStatuses() {
    return links.stream().map(Link::status).toList();
  }

  /** Returns the temporary name that a machine uses while joining. */
  static NodeId guestName(Invitation invitation, Signer signer) {
    String keyPrefix = signer.author().toString().substring(0, 8);
    return new NodeId(GUEST_PREFIX + invitation.id().hex().substring(0, 8) + "-" + keyPrefix);
  }

  /**
   * Requests membership and returns the inviting node's answer, which may be a refusal.
   *
   * @param name the requested node name
   * @param swarm the swarm that the machine already belongs to, if any
   * @param session the session of the machine's agent; 0 if none is running
   * @param usedKey whether the key has been in a closed swarm before
   * @param cancelled returns whether the caller has given up; called every second
   * @throws AgentException if the request times out; the message explains which machine needs
   *     attention
   */
  Answer requestJoin(
      NodeId name,
      Optional<SwarmId> swarm,
      long session,
      boolean usedKey,
      long timeoutMillis,
      BooleanSupplier cancelled)
      throws AgentException {
    NodeId guest = guestName(invitation, signer);
    LinkHello hello =
        new LinkHello(guest, 1, HealthJson.offline(guest, 1, System.currentTimeMillis()));
    EnrolMessage.JoinRequest request =
        JoinMessages.createRequest(
            invitation, name, swarm, session, usedKey, signer, new SecureRandom());
    Bytes message = EnrolWire.encode(request);
    Consumer<Link> starter = link -> link.start(hello, new Listener(link.name(), request));
    links.forEach(starter);
    try {
      long begin = System.nanoTime();
      long limitMillis = Math.min(timeoutMillis, CONNECT_TIMEOUT_MILLIS);
      while (System.nanoTime() - begin < TimeUnit.MILLISECONDS.toNanos(limitMillis)
          && !cancelled.getAsBoolean()) {
        for (Link link : links) {
          // A refused message is sent again in the next round.
          if (trySend(link, message)) {
            limitMillis = Math.max(limitMillis, timeoutMillis);
          }
          if (roundTripMillis(link) >= LineSpeed.LATE_ANSWER_MILLIS) {
            limitMillis = SLOW_LINK_TIMEOUT_MILLIS;
          }
        }
        Answer answer = answers.poll(RETRY_MILLIS, TimeUnit.MILLISECONDS);
        if (answer != null) {
          return awaitConnectingLinks(awaitPreferredAnswer(answer, message));
        }
        boolean denied =
            !denials().isEmpty()
                && System.nanoTime() - begin > TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        if (denied || invitationEnd(denials()).isPresent()) {
          break;
        }
        if (links.stream().noneMatch(link -> link.status().state() == LinkStatus.State.UP)) {
          List<Link> found = extraLinks.get();
          found.forEach(starter);
          links.addAll(found);
        }
      }
      throw noAnswerError(
          linkStatuses(), denials(), links.stream().allMatch(usesExternalLogin), limitMillis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AgentException(Exit.UNAVAILABLE, "interrupted while joining", "join again", e);
    } finally {
      links.forEach(link -> link.stop(STOP_GRACE_MILLIS));
    }
  }

  /**
   * Sends the request unless the previous one may still be in flight. Returns whether it was sent.
   */
  private boolean trySend(Link link, Bytes request) {
    long now = LinkThread.monoMillis();
    long pauseMillis = Math.min(RETRY_MILLIS_MAX, ROUND_TRIPS_PER_REQUEST * roundTripMillis(link));
    Long last = lastRequestMillisByLink.get(link.name());
    if ((last != null && now - last < pauseMillis)
        || !link.offer(new Outgoing(Channel.SYNC, 0, request))) {
      return false;
    }
    lastRequestMillisByLink.put(link.name(), now);
    return true;
  }

  private static long roundTripMillis(Link link) {
    return link.status().roundTrip().map(RoundTrip::millis).orElse(0L);
  }

  /** Returns the answer on a preferred link if one comes soon, otherwise the first one. */
  private Answer awaitPreferredAnswer(Answer first, Bytes request) throws InterruptedException {
    long begin = System.nanoTime();
    Answer last = first;
    while (first.grant().error().isEmpty() && !preferredLinks.contains(last.link())) {
      List<Link> candidates =
          links.stream()
              .filter(link -> preferredLinks.contains(link.name()))
              .filter(link -> link.status().state() != LinkStatus.State.DOWN)
              .toList();
      boolean slow = candidates.stream().anyMatch(link -> link.status().isSlow());
      if (candidates.isEmpty()
          || System.nanoTime() - begin
              > TimeUnit.MILLISECONDS.toNanos(
                  slow ? LineSpeed.LOGIN_MILLIS_MAX : PREFERRED_LINK_WAIT_MILLIS)) {
        return first;
      }
      Answer next = answers.poll(RETRY_MILLIS, TimeUnit.MILLISECONDS);
      if (next == null) {
        candidates.forEach(link -> trySend(link, request));
      } else if (next.grant().error().isEmpty()) {
        last = next;
      }
    }
    return last;
  }

  /** Waits a moment for links that are still connecting. */
  private Answer awaitConnectingLinks(Answer answer) throws InterruptedException {
    long begin = System.nanoTime();
    Answer now = withStates(answer);
    while (answer.grant().error().isEmpty()
        && !areLinksSettled.test(now.links())
        && System.nanoTime() - begin < TimeUnit.MILLISECONDS.toNanos(SETTLE_MILLIS_MAX)) {
      TimeUnit.MILLISECONDS.sleep(SETTLE_POLL_MILLIS);
      now = withStates(answer);
    }
    return now;
  }

  private Answer withStates(Answer answer) {
    Map<LinkName, LinkStatus> states = new TreeMap<>();
    links.forEach(link -> states.put(link.name(), link.status()));
    links.stream()
        .filter(link -> link.denial().isPresent())
        .forEach(link -> reachedLinks.add(link.name()));
    return new Answer(answer.link(), answer.grant(), states, Set.copyOf(reachedLinks));
  }

  /** Returns the reasons given by servers that rejected the invitation, by address. */
  private Map<String, String> denials() {
    Map<String, String> denials = new LinkedHashMap<>();
    for (Link link : links) {
      if (!usesExternalLogin.test(link)) {
        link.denial().ifPresent(denial -> denials.put(link.status().address(), denial));
      }
    }
    return denials;
  }

  /** Returns why the invitation is no longer valid, if the inviting node's broker gave a reason. */
  private static Optional<Invitation.EndReason> invitationEnd(Map<String, String> denials) {
    return denials.values().stream()
        .flatMap(denial -> Invitation.EndReason.parse(denial).stream())
        .findFirst();
  }

  /**
   * Returns an error that explains why no answer arrived.
   *
   * @param allForeign whether no link leads to a broker or hub of the swarm itself
   */
  static AgentException noAnswerError(
      List<LinkStatus> links, Map<String, String> denials, boolean allForeign, long timeoutMillis) {
    String advice = "ask for a new one; on the inviting machine: echofield swarm invite";
    Optional<Invitation.EndReason> end = invitationEnd(denials);
    if (end.isPresent()) {
      return new AgentException(Exit.DENIED, end.get().text(), advice);
    }
    if (!denials.isEmpty()) {
      return new AgentException(
          Exit.DENIED,
          "%s does not accept this code: it was withdrawn, has been used or has expired"
              .formatted(denials.keySet().iterator().next()),
          advice);
    }
    List<String> reached = new ArrayList<>();
    List<String> failed = new ArrayList<>();
    for (LinkStatus status : links) {
      if (status.state() == LinkStatus.State.UP) {
        reached.add(status.address());
      } else {
        failed.add(status.address() + " (" + status.reason() + ")");
      }
    }
    if (!reached.isEmpty()) {
      return new AgentException(
          Exit.UNAVAILABLE,
          Texts.format(
              "reached %s, but the inviting node did not answer within %d s",
              String.join(", ", reached), timeoutMillis / 1_000),
          "on the machine that issued the invitation, check that the agent is running and has the"
              + " same link: echofield link list; gateways do not forward invitations."
              + " Without a common link, use a file: echofield swarm invite NODE --file FILE"
              + " --offline");
    }
    Optional<String> linkAdvice =
        links.stream()
            .map(LinkStatus::next)
            .filter(next -> allForeign && !next.isEmpty())
            .findFirst();
    return new AgentException(
        Exit.UNAVAILABLE,
        "cannot reach the inviting node: " + String.join(", ", failed),
        linkAdvice.orElse(
            "check that the agent runs on the inviting machine and that both are on the same"
                + " network, or specify another link with --link or --sync-path"));
  }

  /** Collects the answers from the received messages. */
  private final class Listener implements LinkEvents {
    private final LinkName link;
    private final EnrolMessage.JoinRequest request;

    Listener(LinkName link, EnrolMessage.JoinRequest request) {
      this.link = link;
      this.request = request;
    }

    @Override
    public void up() {
      reachedLinks.add(link);
    }

    @Override
    public void down(String reason) {
      // The link reconnects automatically.
    }

    @Override
    public boolean received(Incoming incoming) {
      if (EnrolWire.isEnrolment(incoming.payload())
          && EnrolWire.decode(incoming.payload()) instanceof Decoded.Accepted<EnrolMessage> message
          && message.value() instanceof EnrolMessage.JoinAnswer answer) {
        Optional<EnrolMessage.Grant> grant =
            JoinMessages.openAnswer(invitation, request, signer, answer);
        grant.ifPresent(given -> answers.add(new Answer(link, given, Map.of(), Set.of())));
      }
      return true;
    }

    @Override
    public boolean awaitsEnrolment() {
      return true;
    }

    @Override
    public void vanished(NodeId node, long session) {
      // Peers are not tracked before this machine is a member.
    }
  }
}
