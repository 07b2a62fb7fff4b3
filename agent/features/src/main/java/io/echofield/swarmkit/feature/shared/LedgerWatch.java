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
  private static final long DEBOUNCE_MILLIS = 200;

  /**
   * Maximum number of new entries to inspect. Above this limit, it is cheaper to just run the job.
   */
  private static final int ENTRIES_MAX = 500;

  /** Delay before the next poll if the job had to wait or very many entries arrived. */
  private static final long REPOLL_DELAY_MILLIS = 2_000;

  private static final long RETRY_DELAY_MILLIS = 30_000;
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
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(
          1, Daemons.threadFactory("shared-settings"), new ThreadPoolExecutor.DiscardPolicy());

  // Confined to the driver thread.
  private long lastSeenArrival = -1;
  private long lastReadArrival = -1;
  private volatile long pauseMillis = DEBOUNCE_MILLIS;

  // Used by the job's thread, and by the driver thread while the job's thread waits for it.
  private boolean jobDue;

  LedgerWatch(NodeDriver driver, Job job, ScriptWait orders) {
    this.client = new NodeClient(driver);
    this.job = job;
    this.orders = orders;
    executor.setKeepAliveTime(1, TimeUnit.SECONDS);
    executor.allowCoreThreadTimeOut(true);
  }

  @Override
  public long afterCommit(NodeDriver unused, SwarmNode node, Now now) {
    if (node.ledger().arrivals() != lastSeenArrival) {
      lastSeenArrival = node.ledger().arrivals();
      schedule(pauseMillis);
    }
    return Long.MAX_VALUE;
  }

  /** Schedules a poll even if no entry arrives. */
  void pollSoon() {
    schedule(DEBOUNCE_MILLIS);
  }

  private void schedule(long millis) {
    if (scheduled.compareAndSet(false, true)) {
      var _ = executor.schedule(this::poll, millis, TimeUnit.MILLISECONDS);
    }
  }

  private void poll() {
    scheduled.set(false);
    try {
      PollStart start = client.query(this::beginPoll);
      jobDue |= start.hasChanges();
      boolean concernsOrders = jobDue || !start.orders().isEmpty();
      jobDue = jobDue && !job.run();
      boolean waits = concernsOrders && release(start.orders(), !jobDue && !job.lacksScripts());
      if (jobDue || waits) {
        schedule(REPOLL_DELAY_MILLIS);
      }
    } catch (IOException | RuntimeException e) {
      if (!executor.isShutdown()) {
        LOG.warn("shared-settings=postponed reason=\"{}\"", e.toString());
        jobDue = true;
        schedule(RETRY_DELAY_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The node is stopping.
    }
  }

  private record PollStart(boolean hasChanges, List<ScriptWait.Order> orders) {}

  private PollStart beginPoll(SwarmNode node) {
    boolean hasChanges = readChanges(node);
    return new PollStart(hasChanges, orders.beginPoll(hasChanges));
  }

  /** Releases the orders that need not wait any longer. Returns whether any still wait. */
  private boolean release(List<ScriptWait.Order> covered, boolean current) {
    return client.query(node -> {
      Ledger ledger = node.ledger();
      // Check again: settings that arrived during the job fill the log gap before an order, but
      // are not applied yet.
      jobDue |= readChanges(node);
      orders.endPoll(
          covered, current && !jobDue, log -> ledger.log(log).held(), key -> requests(ledger, key));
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

  private boolean readChanges(SwarmNode node) {
    long from = lastReadArrival;
    lastReadArrival = node.ledger().arrivals();
    boolean many = from >= 0 && lastReadArrival - from > ENTRIES_MAX;
    pauseMillis = many ? REPOLL_DELAY_MILLIS : DEBOUNCE_MILLIS;
    // After a store failure, there may also be fewer entries than before.
    return from < 0
        || from > lastReadArrival
        || many
        || node.ledger().reader().arrivals(from, ENTRIES_MAX).stream()
            .anyMatch(stored -> isRelevant(stored.entry(), node));
  }

  /**
   * Whether an entry may affect the shared settings. A removed member's entry may show which of its
   * other entries are accepted.
   */
  private static boolean isRelevant(Entry entry, SwarmNode node) {
    return entry.body() instanceof Body.RosterItem
        || (entry.body() instanceof Body.Create create && SettingsTasks.isSettingsTask(create))
        || node.roster().revoked().containsKey(entry.author());
  }

  @Override
  public void close() {
    executor.shutdownNow();
    if (!Daemons.awaitEnd(executor, CLOSE_MILLIS_MAX) && !Thread.currentThread().isInterrupted()) {
      LOG.warn("stop=shared-settings reason=\"timed out\"");
    }
  }
}
