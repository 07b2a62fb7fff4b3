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
 * <p>{@link #received} and {@link #awaitsAnswer} are thread-safe; the rest is confined to the
 * driver thread.
 */
public final class RosterResender {
  /** Capacity of the inbox. Further messages are dropped, and peers resend them. */
  static final int MESSAGES_MAX = 32;

  /** Delay after the first unreadable frame, because the roster may already be in transit. */
  static final long FIRST_PAUSE_MILLIS = 1_000;

  /** Backoff between two requests, doubled after each. */
  static final long PAUSE_MILLIS = 10_000;

  static final long PAUSE_MILLIS_MAX = 600_000;

  /** Maximum random delay before an answer, so that usually only one member sends it. */
  static final long ANSWER_WAIT_MILLIS = 1_000;

  /**
   * Interval between two answers on one link, shorter than that between two requests of a member.
   */
  static final long ANSWER_PAUSE_MILLIS = 8_000;

  /** How long this node listens for an answer; it covers the interval between two answers. */
  private static final long AWAIT_MILLIS = 30_000;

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
  private static final int ANSWER_BYTES = 24;

  /** Encoding overhead per entry: its tag and length. */
  private static final int FIELD_BYTES = 3;

  // Set at construction.
  private final KeyRequests requests;
  private final Author authority;
  private final EntryCodec codec;
  private final RandomGenerator random;
  private final ArrayBlockingQueue<Received> inbox = new ArrayBlockingQueue<>(MESSAGES_MAX);

  // State of the requests that this node sends.
  private long unreadable;

  /** Whether unreadable frames have arrived since the last key change. */
  private boolean others;

  private boolean late;
  private long askMono = NEVER;
  private long askedMono = -PAUSE_MILLIS_MAX;
  private long pauseMillis = PAUSE_MILLIS;
  private boolean removed;
  private volatile long awaitMono = NEVER;

  // State of the answers that this node sends.
  private final SortedMap<LinkName, Answer> answers = new TreeMap<>();
  private final SortedMap<LinkName, Long> answeredMono = new TreeMap<>();
  private final SortedMap<LinkName, Deque<Bytes>> unsent = new TreeMap<>();
  private long burstMono = Long.MIN_VALUE;
  private final SortedSet<LinkName> yielded = new TreeSet<>();
  private final Map<Bytes, Boolean> nonces = BoundedMap.fifo(NONCES_MAX);
  private final TokenBucket checks = new TokenBucket(64, 8);

  private record Received(LinkName link, EnrolMessage message) {}

  /** A scheduled answer and the roster version that it starts from. */
  private record Answer(long atMono, int fromVersion) {}

  /** Creates a resender. {@code authority} is the author of the roster's entries. */
  public RosterResender(
      KeyRequests requests, Author authority, EntryCodec codec, RandomGenerator random) {
    this.requests = requests;
    this.authority = authority;
    this.codec = codec;
    this.random = random;
  }

  /** Queues a request or an answer; a full inbox drops it. Thread-safe. */
  public void received(LinkName link, EnrolMessage message) {
    boolean unused = inbox.offer(new Received(link, message));
  }

  /** Whether this node has recently requested the roster and is listening for the answer. */
  public boolean awaitsAnswer() {
    return awaitMono != NEVER;
  }

  /**
   * Whether this node had to request the roster, which means that its peers already use the new
   * key.
   */
  boolean isLate() {
    return late;
  }

  /**
   * Resets the request state after a local key change. Unreadable frames may now come from members
   * with the old key.
   */
  void keyChanged(long nowMono) {
    others = false;
    late = false;
    pauseMillis = PAUSE_MILLIS;
    askMono = NEVER;
    askedMono = nowMono;
  }

  /** Handles a message and sends what is due; returns when to call again. */
  long attend(RosterPort port, SwarmNode node, Now now) {
    long mono = now.monoMillis();
    boolean gone = node.roster().revoked().containsKey(node.self());
    if (gone && !removed) {
      port.reportRemoval(node.roster().version());
    }
    removed = gone;
    Received received = inbox.poll();
    if (received != null && checks.take(1, mono)) {
      take(received, port, node, mono);
    }
    ask(port, node, mono);
    answer(port, node, mono);
    sendBurst(port, mono);
    return inbox.isEmpty() ? dueMono() : mono;
  }

  private long dueMono() {
    long due = Math.min(Math.min(askMono, awaitMono), unsent.isEmpty() ? NEVER : burstMono);
    for (Answer answer : answers.values()) {
      due = Math.min(due, answer.atMono());
    }
    return due;
  }

  private void take(Received received, RosterPort port, SwarmNode node, long mono) {
    if (received.message() instanceof EnrolMessage.KeyRequest request) {
      takeRequest(received.link(), request, node, mono);
    } else if (received.message() instanceof EnrolMessage.KeyAnswer answer) {
      takeAnswer(received.link(), answer, port, node, mono);
    }
  }

  private void takeRequest(
      LinkName link, EnrolMessage.KeyRequest request, SwarmNode node, long mono) {
    RosterState roster = node.roster();
    boolean hasAsMany =
        request.rosterVersion() >= roster.version() && request.rosterItems() >= roster.items();
    // After two changes during a partition, both sides have equal versions but different keys.
    boolean apart = others && request.rosterVersion() == roster.version();
    if ((hasAsMany && !apart)
        || request.author().equals(node.self())
        || nonces.containsKey(request.nonce())
        || !roster.vouchesFor(request.author())
        || !requests.isValid(request, roster.publicKey(request.author()).orElseThrow())) {
      return;
    }
    nonces.put(request.nonce(), true);
    long earliest = answeredMono.getOrDefault(link, -ANSWER_PAUSE_MILLIS) + ANSWER_PAUSE_MILLIS;
    long atMono = Math.max(earliest, mono + random.nextLong(ANSWER_WAIT_MILLIS));
    // Equal versions mean that the version with the newest key was written twice, for example by an
    // authority restored from a backup.
    int from =
        request.rosterVersion() == roster.version()
            ? roster.versionOfNewestKey()
            : request.rosterVersion();
    answers.merge(
        link,
        new Answer(atMono, from),
        (a, b) -> new Answer(a.atMono(), Math.min(a.fromVersion(), b.fromVersion())));
  }

  /** Imports new roster entries, and drops the whole message if one of them is invalid. */
  private void takeAnswer(
      LinkName link, EnrolMessage.KeyAnswer answer, RosterPort port, SwarmNode node, long mono) {
    List<Entry> fresh = new ArrayList<>();
    for (Bytes canonical : answer.entries()) {
      if (!(codec.decode(canonical) instanceof Decoded.Accepted<Entry> decoded)
          || !(decoded.value().body() instanceof Body.RosterItem)
          || !decoded.value().author().equals(authority)) {
        return;
      }
      if (!node.ledger().reader().contains(decoded.value().id())) {
        if (!node.roster().valid(decoded.value())) {
          boolean unused = checks.take(8, mono);
          return;
        }
        fresh.add(decoded.value());
      }
    }
    if (fresh.isEmpty() && answer.rosterVersion() >= node.roster().version()) {
      yieldTo(link);
    } else if (!fresh.isEmpty()) {
      LOG.info("link={} roster_entries={} roster={}", link, fresh.size(), answer.rosterVersion());
      late = true;
      port.importEntries(fresh);
    }
  }

  /**
   * Cancels a scheduled answer because another member has sent it. If the request is repeated, this
   * node answers too.
   */
  private void yieldTo(LinkName link) {
    if (answers.containsKey(link) && yielded.add(link)) {
      answers.remove(link);
    }
  }

  private void ask(RosterPort port, SwarmNode node, long mono) {
    long count = node.rejections().counts().getOrDefault(FrameCodec.WRONG_MAC, 0L);
    if (count != unreadable) {
      unreadable = count;
      others = true;
      if (askMono == NEVER) {
        boolean quiet = mono - askedMono > 2 * pauseMillis;
        pauseMillis = quiet ? PAUSE_MILLIS : pauseMillis;
        askMono = Math.max(mono + FIRST_PAUSE_MILLIS, askedMono + pauseMillis);
        if (!removed && (pauseMillis > PAUSE_MILLIS || node.ledger().operator(node.self()))) {
          introduce(port, node);
        }
      }
    }
    if (removed) {
      askMono = NEVER;
    }
    if (mono >= awaitMono) {
      awaitMono = NEVER;
    }
    if (mono >= askMono) {
      awaitMono = mono + AWAIT_MILLIS;
      askMono = NEVER;
      askedMono = mono;
      pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis);
      int version = (int) node.roster().version();
      LOG.info("frames=unreadable action=ask-for-roster after_version={}", version);
      port.postAll(EnrolWire.encode(requests.make(version, node.roster().items(), random)));
    }
  }

  /**
   * Proves that this node is a member, because peers answer only members that they know. They do
   * not know one that another authority admitted, or that has taken over with the recovery file.
   */
  private static void introduce(RosterPort port, SwarmNode node) {
    List<Bytes> own =
        node.roster().ownAdmission(node.ledger().reader()).stream().map(Entry::canonical).toList();
    if (!own.isEmpty()) {
      // Version 1 keeps peers from mistaking this for the answer that they were about to send.
      port.postAll(EnrolWire.encode(new EnrolMessage.KeyAnswer(1, own)));
    }
  }

  private void answer(RosterPort port, SwarmNode node, long mono) {
    for (LinkName link : List.copyOf(answers.keySet())) {
      Answer answer = answers.get(link);
      if (mono >= answer.atMono()) {
        answers.remove(link);
        yielded.remove(link);
        answeredMono.put(link, mono);
        List<Entry> entries = missing(node, answer.fromVersion());
        port.frameBytesMax(link)
            .ifPresent(bytes -> queue(link, bytes, (int) node.roster().version(), entries));
      }
    }
  }

  /**
   * Returns the entries for a member whose roster is at this version. Those of that version come
   * last: the member lacks some only if two authorities wrote it.
   */
  private static List<Entry> missing(SwarmNode node, int version) {
    LedgerReader reader = node.ledger().reader();
    List<Entry> entries = new ArrayList<>(node.roster().read(reader, version + 1, ANSWER_ENTRIES));
    if (version > 0) {
      entries.addAll(node.roster().read(reader, version, 1));
    }
    return entries;
  }

  private void queue(LinkName link, int frameBytesMax, int version, List<Entry> entries) {
    int bytesMax = frameBytesMax - ANSWER_BYTES;
    Deque<Bytes> messages = new ArrayDeque<>();
    List<Bytes> message = new ArrayList<>();
    int bytes = 0;
    for (Entry entry : entries) {
      int more = entry.canonical().size() + FIELD_BYTES;
      if (bytes + more > bytesMax && !message.isEmpty()) {
        messages.add(EnrolWire.encode(new EnrolMessage.KeyAnswer(version, message)));
        message.clear();
        bytes = 0;
      }
      message.add(entry.canonical());
      bytes += more;
    }
    if (!message.isEmpty()) {
      messages.add(EnrolWire.encode(new EnrolMessage.KeyAnswer(version, message)));
    }
    unsent.put(link, messages);
    LOG.info("link={} action=send-roster entries={} roster={}", link, entries.size(), version);
  }

  private void sendBurst(RosterPort port, long mono) {
    if (unsent.isEmpty() || mono < burstMono) {
      return;
    }
    burstMono = mono + BURST_PAUSE_MILLIS;
    unsent.forEach(
        (link, messages) -> {
          int bytes = 0;
          while (bytes < BURST_BYTES && !messages.isEmpty()) {
            bytes += messages.element().size();
            port.post(link, messages.remove());
          }
        });
    unsent.values().removeIf(Deque::isEmpty);
  }
}
