package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.SettingsTasks;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a job at the start, and whenever new entries may change the shared settings. Has no thread
 * and no timer while no entries arrive.
 */
final class LedgerWatch implements AfterCommitHook, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LedgerWatch.class);

  /** Delay before a poll, so that entries that arrive together are read together. */
  private static final long GATHER_MILLIS = 200;

  /** With more new entries than this, it is cheaper to run the job than to read them. */
  private static final int ENTRIES_MAX = 500;

  /** Delay before the next poll if the job had to wait or very many entries arrived. */
  private static final long AGAIN_MILLIS = 2_000;

  private static final long FAILED_MILLIS = 30_000;
  private static final long CLOSE_MILLIS_MAX = 5_000;

  /** Brings the node up to date. */
  interface Job {
    /** Runs the job. Returns false if it must run again soon. */
    boolean run() throws IOException, InterruptedException;

    /** Whether the last run found settings whose scripts have not fully arrived. */
    boolean lacksScripts();
  }

  // Set at construction.
  private final NodeClient client;
  private final Job job;
  private final ScriptWait orders;
  private final AtomicBoolean planned = new AtomicBoolean();
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, Daemons.named("shared-settings"), new ThreadPoolExecutor.DiscardPolicy());

  // Confined to the driver thread.
  private long noticed = -1;
  private long read = -1;
  private volatile long pauseMillis = GATHER_MILLIS;

  // Used by the job's thread, and by the driver thread while the job's thread waits for it.
  private boolean due;

  LedgerWatch(NodeDriver driver, Job job, ScriptWait orders) {
    this.client = new NodeClient(driver);
    this.job = job;
    this.orders = orders;
    thread.setKeepAliveTime(1, TimeUnit.SECONDS);
    thread.allowCoreThreadTimeOut(true);
  }

  @Override
  public long attend(NodeDriver unused, SwarmNode node, Now now) {
    if (node.ledger().arrivals() != noticed) {
      noticed = node.ledger().arrivals();
      plan(pauseMillis);
    }
    return Long.MAX_VALUE;
  }

  /** Schedules a poll even if no entry arrives. */
  void lookSoon() {
    plan(GATHER_MILLIS);
  }

  private void plan(long millis) {
    if (planned.compareAndSet(false, true)) {
      Future<?> unused = thread.schedule(this::look, millis, TimeUnit.MILLISECONDS);
    }
  }

  private void look() {
    planned.set(false);
    try {
      Start start = client.query(this::start);
      due |= start.news();
      boolean concernsOrders = due || !start.orders().isEmpty();
      due = due && !job.run();
      boolean waits = concernsOrders && release(start.orders(), !due && !job.lacksScripts());
      if (due || waits) {
        plan(AGAIN_MILLIS);
      }
    } catch (IOException | RuntimeException e) {
      if (!thread.isShutdown()) {
        LOG.warn("shared-settings=postponed reason=\"{}\"", e.toString());
        due = true;
        plan(FAILED_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The node is stopping.
    }
  }

  private record Start(boolean news, List<ScriptWait.Order> orders) {}

  private Start start(SwarmNode node) {
    boolean news = hasNews(node);
    return new Start(news, orders.begin(news));
  }

  /** Releases the orders that need not wait any longer. Returns whether any still wait. */
  private boolean release(List<ScriptWait.Order> covered, boolean current) {
    return client.query(
        node -> {
          Ledger ledger = node.ledger();
          // Check again: settings that arrived during the job fill the log gap before an order, but
          // are not applied yet.
          due |= hasNews(node);
          orders.end(
              covered,
              current && !due,
              log -> ledger.log(log).held(),
              key -> requests(ledger, key));
          return orders.hasWaiting();
        });
  }

  private static List<Entry> requests(Ledger ledger, TaskKey key) {
    return ledger.task(key).filter(task -> !task.isSettled()).stream()
        .flatMap(task -> ledger.reader().live(key).stream())
        .map(StoredEntry::entry)
        .filter(entry -> entry.body().requiresSignature())
        .toList();
  }

  private boolean hasNews(SwarmNode node) {
    long from = read;
    read = node.ledger().arrivals();
    boolean many = from >= 0 && read - from > ENTRIES_MAX;
    pauseMillis = many ? AGAIN_MILLIS : GATHER_MILLIS;
    // After a store failure, there may also be fewer entries than before.
    return from < 0
        || from > read
        || many
        || node.ledger().reader().arrivals(from, ENTRIES_MAX).stream()
            .anyMatch(stored -> matters(stored.entry(), node));
  }

  /**
   * Whether an entry may affect the shared settings. A removed member's entry may show which of its
   * other entries are accepted.
   */
  private static boolean matters(Entry entry, SwarmNode node) {
    return entry.body() instanceof Body.RosterItem
        || (entry.body() instanceof Body.Create create && SettingsTasks.isSettingsTask(create))
        || node.roster().revoked().containsKey(entry.author());
  }

  @Override
  public void close() {
    thread.shutdownNow();
    if (!Daemons.awaitEnd(thread, CLOSE_MILLIS_MAX) && !Thread.currentThread().isInterrupted()) {
      LOG.warn("stop=shared-settings reason=\"timed out\"");
    }
  }
}
