package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.wire.FrameWire;
import io.echofield.swarmkit.wire.HistoryWire;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges health history summaries with peers, outside the ledger: when a peer returns, when a
 * user requests them, and on the base once a day. Its thread exists only while there is work.
 * Thread-safe.
 */
public final class HistoryExchange implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryExchange.class);

  /** How long nodes keep ten-minute summaries. */
  public static final long RETENTION_MILLIS = TimeUnit.DAYS.toMillis(14);

  /**
   * Length of silence, in multiples of {@code sync.max_age}, after which a node is considered to
   * have been away: an hour by default.
   */
  private static final int AWAY_MAX_AGE_FACTOR = 4;

  /** Time for which fetched history is fresh, so that viewing it again sends no request. */
  private static final long FRESH_MILLIS = 10_000;

  /** Maximum total size of the queued frames; further ones are dropped and requested again. */
  private static final int INBOX_BYTES_MAX = 1 << 20;

  private static final int FRAME_OVERHEAD_BYTES = 256;

  // Set at construction.
  private final Path folder;
  private final Author self;
  private final Supplier<HistoryWire> wire;
  private final HealthHistory history;
  private final ReadingScale.Source scales;
  private final long maxAgeMillis;
  private final DailyFetches dailyFetches;
  private final SilenceTracker silenceTracker = new SilenceTracker();
  private final Semaphore inbox = new Semaphore(INBOX_BYTES_MAX);
  private final long startNanos = System.nanoTime();
  private final ScheduledThreadPoolExecutor executor;

  /** The nodes that returned, and whose history is still to be fetched. */
  private final Set<Author> pendingPeers = ConcurrentHashMap.newKeySet();

  private volatile Optional<NodeDriver> driver = Optional.empty();

  // Confined to the executor's thread, and created on first use.
  private HistoryMessenger messenger;
  private final Map<Resolution, HistoryFetcher> fetchers = new EnumMap<>(Resolution.class);
  private Optional<Future<?>> timer = Optional.empty();

  /** Creates an exchange without accessing the folder yet. */
  public HistoryExchange(
      Path folder,
      Author self,
      Supplier<HistoryWire> wire,
      HealthHistory history,
      ReadingScale.Source scales,
      long maxAgeMillis) {
    this.folder = folder;
    this.self = self;
    this.wire = wire;
    this.history = history;
    this.scales = scales;
    this.maxAgeMillis = maxAgeMillis;
    this.dailyFetches = new DailyFetches(maxAgeMillis);
    this.executor =
        new ScheduledThreadPoolExecutor(
            1, Daemons.threadFactory("health-exchange"), new ThreadPoolExecutor.DiscardPolicy());
    executor.setKeepAliveTime(30, TimeUnit.SECONDS);
    executor.allowCoreThreadTimeOut(true);
    executor.setRemoveOnCancelPolicy(true);
  }

  /** Starts sending and answering requests. Until then, only the stored copies can be read. */
  public void start(NodeDriver running) {
    driver = Optional.of(running);
    if (folder.toFile().isDirectory()) {
      pendingPeers.addAll(HistoryCopy.pendingNodes(folder));
    }
  }

  List<ReadingScale> ownScales() {
    return scales.scales();
  }

  /** Returns the local copy of a peer's history. */
  public HistoryCopy copy(Author peer) {
    return new HistoryCopy(folder, peer, this);
  }

  /** Checks for peers whose history is to be fetched. Call on the driver thread; never blocks. */
  public void checkForReturns(SwarmNode node, Now now) {
    silenceTracker.poll(node, now, (peer, silence) -> onPeerSeen(node, peer, silence));
  }

  private void onPeerSeen(SwarmNode node, Author peer, Window silence) {
    boolean returned =
        silence.until() - silence.from() >= AWAY_MAX_AGE_FACTOR * maxAgeMillis
            && WallTime.isPlausible(silence.from());
    if (returned || pendingPeers.contains(peer)) {
      submit(() -> {
        if (returned) {
          copy(peer).recordAbsence(silence);
          pendingPeers.add(peer);
        }
        // End the period slightly early, so that a reply to a node whose clock is a little
        // behind also satisfies this one.
        long now = System.currentTimeMillis();
        long until = now - Math.min(maxAgeMillis, HistorySlice.CLOCK_SKEW_MILLIS_MAX);
        fetchers
            .get(Resolution.TEN_MINUTES)
            .fetchUnasked(peer, new Window(now - RETENTION_MILLIS, until), monoMillis());
      });
    }
    if (node.roster().base().filter(base -> base.author().equals(self)).isPresent()
        && dailyFetches.begin(peer, returned, monoMillis())) {
      submit(() -> fetchYear(peer));
    }
  }

  private void fetchYear(Author peer) {
    long now = System.currentTimeMillis();
    if (!copy(peer).hasRoom()) {
      dailyFetches.onFinished(peer, monoMillis());
    } else if (WallTime.isPlausible(now)) {
      // A base that restarts often does not ask for each new minute.
      Window year = new Window(now - Resolution.YEAR_MILLIS, now - DailyFetches.RETRY_MILLIS);
      fetchers.get(Resolution.HOUR).fetchUnasked(peer, year, monoMillis());
    }
  }

  /** Handles an incoming frame if it carries health history. Never blocks. */
  public void onFrame(LinkName link, Incoming incoming) {
    if (FrameWire.hasHistory(incoming.payload()) && !incoming.retained()) {
      int bytes = incoming.payload().size() + FRAME_OVERHEAD_BYTES;
      if (inbox.tryAcquire(bytes)) {
        submit(() -> {
          inbox.release(bytes);
          messenger
              .onFrame(link, incoming.payload(), this::isFetching, monoMillis())
              .ifPresent(reply ->
                  fetchers
                      .values()
                      .forEach(fetcher ->
                          fetcher.onReply(reply, System.currentTimeMillis(), monoMillis())));
        });
      }
    }
  }

  private boolean isFetching(Author peer) {
    return fetchers.values().stream().anyMatch(fetcher -> fetcher.isFetching(peer));
  }

  /**
   * Fetches the missing parts of a peer's history, in the {@link Resolution} for that span.
   *
   * @param allowMetered whether a user has accepted the cost of metered links
   * @return a future for the reason why part of the history may still be missing
   */
  public CompletableFuture<HistoryGap> fetch(Author peer, long spanMillis, boolean allowMetered) {
    long now = System.currentTimeMillis();
    if (driver.isEmpty() || !WallTime.isPlausible(now)) {
      return CompletableFuture.completedFuture(
          driver.isEmpty() ? HistoryGap.STOPPED : HistoryGap.NO_CLOCK);
    }
    Window period = new Window(now - spanMillis, now - FRESH_MILLIS);
    CompletableFuture<CompletableFuture<HistoryGap>> outcome = new CompletableFuture<>();
    submit(() ->
        outcome.complete(
            fetchers
                .get(Resolution.of(spanMillis))
                .fetchForUser(peer, period, allowMetered, monoMillis())));
    return outcome.thenCompose(result -> result);
  }

  private void submit(FileStep work) {
    if (driver.isPresent()) {
      executor.execute(() -> run(work));
    }
  }

  private void run(FileStep work) {
    if (messenger == null) {
      messenger = new HistoryMessenger(self, wire.get(), driver.orElseThrow(), history, scales);
      addFetcher(Resolution.TEN_MINUTES, this::onFetchFinished);
      addFetcher(Resolution.HOUR, peer -> dailyFetches.onFinished(peer, monoMillis()));
    }
    try {
      work.run();
    } catch (IOException e) {
      LOG.debug("health-history=not-exchanged reason=\"{}\"", e.toString());
    }
    timer.ifPresent(pending -> pending.cancel(false));
    long dueMono = Long.MAX_VALUE;
    for (HistoryFetcher fetcher : fetchers.values()) {
      dueMono =
          Math.min(dueMono, fetcher.sendDueRequests(System.currentTimeMillis(), monoMillis()));
    }
    timer =
        dueMono == Long.MAX_VALUE
            ? Optional.empty()
            : Optional.of(
                executor.schedule(
                    () -> run(() -> {}), dueMono - monoMillis(), TimeUnit.MILLISECONDS));
  }

  private void addFetcher(Resolution resolution, Consumer<Author> onFinished) {
    fetchers.put(
        resolution, new HistoryFetcher(self, resolution, messenger, this::copy, onFinished));
  }

  private void onFetchFinished(Author peer) {
    pendingPeers.remove(peer);
    try {
      copy(peer).clearPending();
    } catch (IOException e) {
      // Harmless: the history is requested once more after the next start.
    }
  }

  private long monoMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  /** Stops the exchange, waiting at most two seconds for writes in progress. */
  @Override
  public void close() {
    executor.shutdownNow();
    var _ = Daemons.awaitEnd(executor, 2_000);
  }
}
