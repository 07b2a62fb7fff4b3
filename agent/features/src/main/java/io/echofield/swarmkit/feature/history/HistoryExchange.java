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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges summaries of past health with other nodes, beside the ledger: when a node returns, and
 * when a person looks. Its thread exists only while there is something to do. Any thread.
 */
public final class HistoryExchange implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryExchange.class);

  /** How far back nodes keep summaries of ten minutes. */
  public static final long KEPT_MILLIS = TimeUnit.DAYS.toMillis(14);

  /** A node was away if it was silent for this many maximum ages of health: an hour, by default. */
  private static final int AWAY_AGES = 4;

  /** A person who looks again within this time causes no request. */
  private static final long FRESH_MILLIS = 10_000;

  /** Size of the frames that wait for the thread; further ones are dropped and requested again. */
  private static final int INBOX_BYTES_MAX = 1 << 20;

  private static final int FRAME_OVERHEAD_BYTES = 256;

  // fixed
  private final Path folder;
  private final Author self;
  private final Supplier<HistoryWire> wire;
  private final HealthHistory history;
  private final long maxAgeMillis;
  private final SilenceTracker returns = new SilenceTracker();
  private final Semaphore inbox = new Semaphore(INBOX_BYTES_MAX);
  private final long startNanos = System.nanoTime();
  private final ScheduledThreadPoolExecutor thread;

  /** The nodes that returned, and whose history is still to be fetched. */
  private final Set<Author> wanted = ConcurrentHashMap.newKeySet();

  private volatile Optional<NodeDriver> driver = Optional.empty();

  // of the thread, made when first needed
  private HistoryMessenger post;
  private HistoryFetcher fetcher;
  private Optional<Future<?>> timer = Optional.empty();

  /** Does not touch the folder yet. */
  public HistoryExchange(
      Path folder,
      Author self,
      Supplier<HistoryWire> wire,
      HealthHistory history,
      long maxAgeMillis) {
    this.folder = folder;
    this.self = self;
    this.wire = wire;
    this.history = history;
    this.maxAgeMillis = maxAgeMillis;
    this.thread =
        new ScheduledThreadPoolExecutor(
            1, Daemons.named("health-exchange"), new ThreadPoolExecutor.DiscardPolicy());
    thread.setKeepAliveTime(30, TimeUnit.SECONDS);
    thread.allowCoreThreadTimeOut(true);
    thread.setRemoveOnCancelPolicy(true);
  }

  /** Begins to ask and answer. Without this, only the stored copies can be read. */
  public void start(NodeDriver running) {
    driver = Optional.of(running);
    if (folder.toFile().isDirectory()) {
      wanted.addAll(HistoryCopy.wanted(folder));
    }
  }

  /** Returns what this node has of another one's history. */
  public HistoryCopy copy(Author of) {
    return new HistoryCopy(folder, of, this);
  }

  /** Looks for nodes that returned. The node's thread; never blocks. */
  public void attend(SwarmNode node, Now now) {
    returns.look(node, now, this::heard);
  }

  private void heard(Author peer, Window silence) {
    boolean returned =
        silence.until() - silence.from() >= AWAY_AGES * maxAgeMillis
            && WallTime.isPossible(silence.from());
    if (returned || wanted.contains(peer)) {
      submit(
          () -> {
            if (returned) {
              copy(peer).returned(silence);
              wanted.add(peer);
            }
            // An answer to a node whose clock is a little behind serves this one too.
            long now = System.currentTimeMillis();
            long until = now - Math.min(maxAgeMillis, HistorySlice.CLOCK_MILLIS);
            fetcher.afterReturn(peer, new Window(now - KEPT_MILLIS, until), mono());
          });
    }
  }

  /** Takes what a link received, if it is about past health. Never blocks. */
  public void coming(LinkName link, Incoming incoming) {
    if (FrameWire.hasHistory(incoming.payload()) && !incoming.retained()) {
      int bytes = incoming.payload().size() + FRAME_OVERHEAD_BYTES;
      if (inbox.tryAcquire(bytes)) {
        submit(
            () -> {
              inbox.release(bytes);
              post.take(link, incoming.payload(), fetcher::wishes, mono())
                  .ifPresent(reply -> fetcher.take(reply, System.currentTimeMillis(), mono()));
            });
      }
    }
  }

  /**
   * Fetches what is missing of a node's last days.
   *
   * @param paid whether a person has accepted the cost of metered links
   * @return completes with the reason why something may still be missing
   */
  public CompletableFuture<HistoryGap> fetch(Author of, long spanMillis, boolean paid) {
    long now = System.currentTimeMillis();
    if (driver.isEmpty() || !WallTime.isPossible(now)) {
      return CompletableFuture.completedFuture(
          driver.isEmpty() ? HistoryGap.STOPPED : HistoryGap.NO_CLOCK);
    }
    Window period = new Window(now - Math.min(spanMillis, KEPT_MILLIS), now - FRESH_MILLIS);
    CompletableFuture<CompletableFuture<HistoryGap>> outcome = new CompletableFuture<>();
    submit(() -> outcome.complete(fetcher.forPerson(of, period, paid, mono())));
    return outcome.thenCompose(wish -> wish);
  }

  private void submit(FileStep work) {
    if (driver.isPresent()) {
      thread.execute(() -> run(work));
    }
  }

  private void run(FileStep work) {
    if (post == null) {
      post = new HistoryMessenger(self, wire.get(), driver.orElseThrow(), history);
      fetcher = new HistoryFetcher(self, post, this::copy, this::settled);
    }
    try {
      work.run();
    } catch (IOException e) {
      LOG.debug("health-history=not-exchanged reason=\"{}\"", e.toString());
    }
    timer.ifPresent(pending -> pending.cancel(false));
    long dueMono = fetcher.pump(System.currentTimeMillis(), mono());
    timer =
        dueMono == Long.MAX_VALUE
            ? Optional.empty()
            : Optional.of(
                thread.schedule(() -> run(() -> {}), dueMono - mono(), TimeUnit.MILLISECONDS));
  }

  private void settled(Author peer) {
    wanted.remove(peer);
    try {
      copy(peer).notWanted();
    } catch (IOException e) {
      // The next start asks once more.
    }
  }

  private long mono() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  /** Returns when nothing is written any more, if the disk is fast enough. */
  @Override
  public void close() {
    thread.shutdownNow();
    boolean unused = Daemons.awaitEnd(thread, 2_000);
  }
}
