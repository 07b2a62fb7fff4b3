package io.echofield.swarmkit.app.membership.roster;

import io.echofield.swarmkit.app.membership.keys.KeyRequests;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.core.time.TokenBucket;
import io.echofield.swarmkit.wire.EnrolMessage;
import io.echofield.swarmkit.wire.EnrolWire;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the roster to members that missed a change of the swarm's key.
 *
 * <p>A member with an old key cannot exchange frames with the others. It sends a signed request.
 * After a random wait, one of the members with a newer roster sends the entries, which are signed
 * by the authority. Anyone can send such messages, so the number of waiting messages, checked
 * signatures and answers for each link is limited.
 *
 * <p>{@link #onMessage} and {@link #awaitsAnswer} are thread-safe; the rest is confined to the
 * driver thread.
 */
public final class RosterResender {
  /** Capacity of the inbox. Further messages are dropped, and peers resend them. */
  static final int INBOX_CAPACITY = 32;

  /** Delay after the first unreadable frame, because the roster may already be in transit. */
  static final long FIRST_REQUEST_DELAY_MILLIS = 1_000;

  /** Backoff between two requests, doubled after each. */
  static final long BACKOFF_MILLIS = 10_000;

  static final long BACKOFF_MILLIS_MAX = 600_000;

  /** Maximum random delay before an answer, so that usually only one member sends it. */
  static final long ANSWER_JITTER_MILLIS = 1_000;

  /**
   * Minimum interval between answers on one link. Shorter than the interval between a member's
   * requests.
   */
  static final long ANSWER_INTERVAL_MILLIS = 8_000;

  /** How long this node listens for an answer; it covers the interval between two answers. */
  private static final long ANSWER_TIMEOUT_MILLIS = 30_000;

  /** Number of request nonces remembered, so that replayed requests are ignored. */
  static final int NONCES_MAX = 1_024;

  /**
   * Soft limit on entries per answer, about 2 MB; the last roster version is always sent in full. A
   * member that is further behind asks again.
   */
  static final int ANSWER_ENTRIES = 8_192;

  /** Size of each burst of an answer, limited so that queues along the route do not overflow. */
  private static final int BURST_BYTES = 131_072;

  private static final long BURST_PAUSE_MILLIS = 250;

  private static final Logger LOG = LoggerFactory.getLogger(RosterResender.class);
  private static final long NEVER = Long.MAX_VALUE;

  /** Encoding overhead of a key answer: its tag, length and version, and the message prefix. */
  private static final int ANSWER_OVERHEAD_BYTES = 24;

  /** Encoding overhead per entry: its tag and length. */
  private static final int ENTRY_OVERHEAD_BYTES = 3;

  // Set at construction.
  private final KeyRequests requests;
  private final Author authority;
  private final EntryCodec codec;
  private final RandomGenerator random;
  private final ArrayBlockingQueue<ReceivedMessage> inbox =
      new ArrayBlockingQueue<>(INBOX_CAPACITY);

  // State of the requests that this node sends.
  private long unreadableFrameCount;

  /** Whether unreadable frames have arrived since the last key change. */
  private boolean sawUnreadableFrames;

  private boolean caughtUpByRequest;
  private long nextRequestMono = NEVER;
  private long lastRequestMono = -BACKOFF_MILLIS_MAX;
  private int unansweredRequests;
  private boolean removed;
  private volatile long answerDeadlineMono = NEVER;

  // State of the answers that this node sends.
  private final SortedMap<LinkName, ScheduledAnswer> scheduledAnswerByLink = new TreeMap<>();
  private final SortedMap<LinkName, Long> lastAnswerMonoByLink = new TreeMap<>();
  private final SortedMap<LinkName, Deque<Bytes>> unsentMessagesByLink = new TreeMap<>();
  private long nextBurstMono = Long.MIN_VALUE;
  private final SortedSet<LinkName> suppressedLinks = new TreeSet<>();
  private final Map<Bytes, Boolean> seenNonces = BoundedMap.fifo(NONCES_MAX);
  private final TokenBucket verificationLimiter = new TokenBucket(64, 8);

  private record ReceivedMessage(LinkName link, EnrolMessage message) {}

  /** A scheduled answer and the roster version that it starts from. */
  private record ScheduledAnswer(long atMono, int fromVersion) {}

  /** Creates a resender. {@code authority} is the author of the roster's entries. */
  public RosterResender(
      KeyRequests requests, Author authority, EntryCodec codec, RandomGenerator random) {
    this.requests = requests;
    this.authority = authority;
    this.codec = codec;
    this.random = random;
  }

  /** Queues a request or an answer; a full inbox drops it. Thread-safe. */
  public void onMessage(LinkName link, EnrolMessage message) {
    var _ = inbox.offer(new ReceivedMessage(link, message));
  }

  /** Whether this node has recently requested the roster and is listening for the answer. */
  public boolean awaitsAnswer() {
    return answerDeadlineMono != NEVER;
  }

  /**
   * Whether this node had to request the roster, which means that its peers already use the new
   * key.
   */
  boolean hasCaughtUpByRequest() {
    return caughtUpByRequest;
  }

  /**
   * Resets the request state after a local key change. Unreadable frames may now come from members
   * with the old key.
   */
  void onKeyChanged(long nowMono) {
    sawUnreadableFrames = false;
    caughtUpByRequest = false;
    unansweredRequests = 0;
    nextRequestMono = NEVER;
    lastRequestMono = nowMono;
  }

  /** Handles a received message, sends any due messages, and returns the time of the next call. */
  long process(RosterPort port, SwarmNode node, Now now) {
    long mono = now.monoMillis();
    boolean revoked = node.roster().revoked().containsKey(node.self());
    if (revoked && !removed) {
      port.reportRemoval(node.roster().version());
    }
    removed = revoked;
    ReceivedMessage received = inbox.poll();
    if (received != null && verificationLimiter.tryAcquire(1, mono)) {
      handleMessage(received, port, node, mono);
    }
    requestIfDue(port, node, mono);
    queueDueAnswers(port, node, mono);
    sendBurst(port, mono);
    return inbox.isEmpty() ? dueMono() : mono;
  }

  private long dueMono() {
    long due =
        Math.min(
            Math.min(nextRequestMono, answerDeadlineMono),
            unsentMessagesByLink.isEmpty() ? NEVER : nextBurstMono);
    for (ScheduledAnswer answer : scheduledAnswerByLink.values()) {
      due = Math.min(due, answer.atMono());
    }
    return due;
  }

  private void handleMessage(ReceivedMessage received, RosterPort port, SwarmNode node, long mono) {
    if (received.message() instanceof EnrolMessage.KeyRequest request) {
      handleRequest(received.link(), request, node, mono);
    } else if (received.message() instanceof EnrolMessage.KeyAnswer answer) {
      handleAnswer(received.link(), answer, port, node, mono);
    }
  }

  private void handleRequest(
      LinkName link, EnrolMessage.KeyRequest request, SwarmNode node, long mono) {
    RosterState roster = node.roster();
    boolean hasAsMany =
        request.rosterVersion() >= roster.version() && request.rosterItems() >= roster.itemCount();
    // After two changes during a partition, both sides have equal versions but different keys.
    boolean diverged = sawUnreadableFrames && request.rosterVersion() == roster.version();
    if ((hasAsMany && !diverged)
        || request.author().equals(node.self())
        || seenNonces.containsKey(request.nonce())
        || !roster.isVerifiableByAll(request.author())
        || !requests.isValid(request, roster.publicKey(request.author()).orElseThrow())) {
      return;
    }
    seenNonces.put(request.nonce(), true);
    long earliest =
        lastAnswerMonoByLink.getOrDefault(link, -ANSWER_INTERVAL_MILLIS) + ANSWER_INTERVAL_MILLIS;
    long atMono = Math.max(earliest, mono + random.nextLong(ANSWER_JITTER_MILLIS));
    // Equal versions mean that the version with the newest key was written twice, for example by an
    // authority restored from a backup.
    int from =
        request.rosterVersion() == roster.version()
            ? roster.versionOfNewestKey()
            : request.rosterVersion();
    scheduledAnswerByLink.merge(
        link,
        new ScheduledAnswer(atMono, from),
        (a, b) -> new ScheduledAnswer(a.atMono(), Math.min(a.fromVersion(), b.fromVersion())));
  }

  /** Imports new roster entries, and drops the whole message if one of them is invalid. */
  private void handleAnswer(
      LinkName link, EnrolMessage.KeyAnswer answer, RosterPort port, SwarmNode node, long mono) {
    List<Entry> newEntries = new ArrayList<>();
    for (Bytes canonical : answer.entries()) {
      if (!(codec.decode(canonical) instanceof Decoded.Accepted<Entry> decoded)
          || !(decoded.value().body() instanceof Body.RosterItem)
          || !decoded.value().author().equals(authority)) {
        return;
      }
      if (!node.ledger().reader().contains(decoded.value().id())) {
        if (!node.roster().hasValidSignature(decoded.value())) {
          var _ = verificationLimiter.tryAcquire(8, mono);
          return;
        }
        newEntries.add(decoded.value());
      }
    }
    if (newEntries.isEmpty() && answer.rosterVersion() >= node.roster().version()) {
      suppressAnswer(link);
    } else if (!newEntries.isEmpty()) {
      LOG.info(
          "link={} roster_entries={} roster={}", link, newEntries.size(), answer.rosterVersion());
      caughtUpByRequest = true;
      port.importEntries(newEntries);
    }
  }

  /**
   * Cancels a scheduled answer because another member has sent it. If the request is repeated, this
   * node answers too.
   */
  private void suppressAnswer(LinkName link) {
    if (scheduledAnswerByLink.containsKey(link) && suppressedLinks.add(link)) {
      scheduledAnswerByLink.remove(link);
    }
  }

  private void requestIfDue(RosterPort port, SwarmNode node, long mono) {
    long count = node.rejections().counts().getOrDefault(FrameCodec.WRONG_MAC, 0L);
    if (count != unreadableFrameCount) {
      unreadableFrameCount = count;
      sawUnreadableFrames = true;
      if (nextRequestMono == NEVER) {
        boolean quiet = mono - lastRequestMono > 2 * backoffMillis();
        unansweredRequests = quiet ? 0 : unansweredRequests;
        nextRequestMono =
            Math.max(mono + FIRST_REQUEST_DELAY_MILLIS, lastRequestMono + backoffMillis());
        if (!removed && (unansweredRequests > 0 || node.ledger().isOperator(node.self()))) {
          sendMembershipProof(port, node);
        }
      }
    }
    if (removed) {
      nextRequestMono = NEVER;
    }
    if (mono >= answerDeadlineMono) {
      answerDeadlineMono = NEVER;
    }
    if (mono >= nextRequestMono) {
      answerDeadlineMono = mono + ANSWER_TIMEOUT_MILLIS;
      nextRequestMono = NEVER;
      lastRequestMono = mono;
      unansweredRequests++;
      int version = (int) node.roster().version();
      LOG.info("frames=unreadable action=ask-for-roster after_version={}", version);
      port.postAll(EnrolWire.encode(requests.create(version, node.roster().itemCount(), random)));
    }
  }

  /**
   * Sends proof of this node's membership, because peers only answer known members. Peers may not
   * know a member that was admitted by another authority or took over with the recovery file.
   */
  private static void sendMembershipProof(RosterPort port, SwarmNode node) {
    List<Bytes> own =
        node.roster().ownAdmission(node.ledger().reader()).stream().map(Entry::canonical).toList();
    if (!own.isEmpty()) {
      // Version 1 keeps peers from mistaking this for the answer that they were about to send.
      port.postAll(EnrolWire.encode(new EnrolMessage.KeyAnswer(1, own)));
    }
  }

  private void queueDueAnswers(RosterPort port, SwarmNode node, long mono) {
    for (LinkName link : List.copyOf(scheduledAnswerByLink.keySet())) {
      ScheduledAnswer answer = scheduledAnswerByLink.get(link);
      if (mono >= answer.atMono()) {
        scheduledAnswerByLink.remove(link);
        suppressedLinks.remove(link);
        lastAnswerMonoByLink.put(link, mono);
        List<Entry> entries = missingEntries(node, answer.fromVersion());
        port.frameBytesMax(link)
            .ifPresent(bytes -> queue(link, bytes, (int) node.roster().version(), entries));
      }
    }
  }

  /**
   * Returns the roster entries that a member at the given version may lack. Entries of that same
   * version come last, since they are only missing if two authorities wrote it.
   */
  private static List<Entry> missingEntries(SwarmNode node, int version) {
    LedgerReader reader = node.ledger().reader();
    List<Entry> entries = new ArrayList<>(node.roster().read(reader, version + 1, ANSWER_ENTRIES));
    if (version > 0) {
      entries.addAll(node.roster().read(reader, version, 1));
    }
    return entries;
  }

  private void queue(LinkName link, int frameBytesMax, int version, List<Entry> entries) {
    int bytesMax = frameBytesMax - ANSWER_OVERHEAD_BYTES;
    Deque<Bytes> messages = new ArrayDeque<>();
    List<Bytes> message = new ArrayList<>();
    int bytes = 0;
    for (Entry entry : entries) {
      int entryBytes = entry.canonical().size() + ENTRY_OVERHEAD_BYTES;
      if (bytes + entryBytes > bytesMax && !message.isEmpty()) {
        messages.add(EnrolWire.encode(new EnrolMessage.KeyAnswer(version, message)));
        message.clear();
        bytes = 0;
      }
      message.add(entry.canonical());
      bytes += entryBytes;
    }
    if (!message.isEmpty()) {
      messages.add(EnrolWire.encode(new EnrolMessage.KeyAnswer(version, message)));
    }
    unsentMessagesByLink.put(link, messages);
    LOG.info("link={} action=send-roster entries={} roster={}", link, entries.size(), version);
  }

  private void sendBurst(RosterPort port, long mono) {
    if (unsentMessagesByLink.isEmpty() || mono < nextBurstMono) {
      return;
    }
    nextBurstMono = mono + BURST_PAUSE_MILLIS;
    unsentMessagesByLink.forEach((link, messages) -> {
      int bytes = 0;
      while (bytes < BURST_BYTES && !messages.isEmpty()) {
        bytes += messages.element().size();
        port.post(link, messages.remove());
      }
    });
    unsentMessagesByLink.values().removeIf(Deque::isEmpty);
  }

  private long backoffMillis() {
    return Backoff.delayMillis(unansweredRequests + 1, BACKOFF_MILLIS, BACKOFF_MILLIS_MAX);
  }
}
