package io.echofield.swarmkit.feature.traffic;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.driver.Clocks;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.traffic.TrafficMeter.SavedUsage;
import io.echofield.swarmkit.link.DataUse;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.machine.Daemons;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the traffic of a running node's links, and throttles those that would exceed their
 * budgets.
 *
 * <p>The counts are written every ten minutes, to reduce wear on SD cards, and when the node stops.
 * A crash loses what was counted since.
 */
public final class TrafficCounter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TrafficCounter.class);
  private static final long POLL_INTERVAL_SECONDS = 60;
  private static final long WRITE_INTERVAL_MILLIS = TimeUnit.MINUTES.toMillis(10);
  private static final long CLOSE_TIMEOUT_MILLIS = 2_000;

  // Set at construction.
  private final NodeDriver driver;
  private final Supplier<Now> clocks = new Clocks();
  private final TrafficFile file;
  private final TrafficMeter meter;
  private final ScheduledExecutorService executor = Daemons.timer("traffic");

  // Confined to the executor's thread.
  private SortedMap<LinkName, SavedUsage> lastWritten;
  private long writtenMono;
  private final Map<LinkName, Integer> slowdownByLink = new TreeMap<>();

  private TrafficCounter(Path file, Map<LinkName, Tariff> tariffs, NodeDriver driver) {
    this.driver = driver;
    this.file = new TrafficFile(file);
    this.lastWritten = this.file.read();
    Now now = clocks.get();
    this.meter = new TrafficMeter(now, ZoneId.systemDefault(), tariffs, lastWritten);
    this.writtenMono = now.monoMillis();
  }

  /**
   * Creates and starts a traffic counter.
   *
   * @param file stores the counts; if it is missing or damaged, they start at 0
   * @param tariffs the tariffs of the metered links; other links are counted too
   */
  public static TrafficCounter start(Path file, Map<LinkName, Tariff> tariffs, NodeDriver driver) {
    TrafficCounter counter = new TrafficCounter(file, tariffs, driver);
    var _ =
        counter.executor.scheduleWithFixedDelay(
            counter::poll, 0, POLL_INTERVAL_SECONDS, TimeUnit.SECONDS);
    return counter;
  }

  private void poll() {
    try {
      Now now = count();
      meter.updateSlowdowns(now).forEach(this::applySlowdown);
      if (now.monoMillis() - writtenMono >= WRITE_INTERVAL_MILLIS) {
        writtenMono = now.monoMillis();
        write();
      }
    } catch (RuntimeException e) {
      LOG.error("traffic=not-counted reason=\"{}\"", e.toString(), e);
    }
  }

  /**
   * Applies a link's slowdown. An active one is reapplied each time, because the core forgets it if
   * the store is reopened after a failure.
   */
  private void applySlowdown(LinkName link, int slowdown) {
    Integer before = slowdownByLink.put(link, slowdown);
    if (slowdown > 1 || (before != null && before > 1)) {
      driver.throttleLink(link, slowdown);
    }
  }

  private synchronized Now count() {
    Now now = clocks.get();
    meter.count(now, driver.links().stream().map(Link::status).toList());
    return now;
  }

  private void write() {
    SortedMap<LinkName, SavedUsage> kept = meter.snapshot();
    if (!kept.equals(lastWritten) && file.write(kept)) {
      lastWritten = kept;
    }
  }

  /** Returns a link's traffic so far; empty if it is not counted. Thread-safe. */
  public Optional<DataUse> usage(LinkName link) {
    return meter.usage(count(), link);
  }

  /**
   * Saves the final counts, waiting at most two seconds for the disk. Call after the links are
   * down.
   */
  @Override
  public void close() {
    executor.execute(() -> {
      var _ = count();
      write();
    });
    executor.shutdown();
    var _ = Daemons.awaitEnd(executor, CLOSE_TIMEOUT_MILLIS);
  }
}
