package io.echofield.swarmkit.feature.collect.home;

import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.data.delivery.Sources;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Counts the collected folder in the background, and only while somebody asks. So a large or hung
 * disk delays no answer for long. Thread-safe.
 */
public final class Holdings implements AutoCloseable {
  /** An answer waits this long for a count that it has started. */
  private static final long WAIT_MILLIS = 1_000;

  /** After a count that took longer than this, the disk rests for a multiple of that time. */
  private static final long QUICK_MILLIS = 100;

  private static final int PAUSE_FACTOR = 20;

  private final Supplier<FileTree> collected;
  private final Supplier<FileTree> arrivalLogs;
  private final Worker worker = new Worker("collect-count", () -> {});
  private final Map<SourceKey, Holding> holdingBySource = new ConcurrentHashMap<>();
  private volatile Optional<Sources.Disk> disk = Optional.empty();

  /** When the next count may begin; never while one is running. */
  private long nextMillis = Long.MIN_VALUE;

  /** Each supplier returns a new tree. */
  public Holdings(Supplier<FileTree> collected, Supplier<FileTree> arrivalLogs) {
    this.collected = collected;
    this.arrivalLogs = arrivalLogs;
  }

  /** Adds to the rows of a base what it has, as far as that has been counted. */
  public Sources describe(List<SourceRow> rows, List<KnownSource> received, long nowMillis) {
    if (beginCount()) {
      CountDownLatch ended = new CountDownLatch(1);
      worker.execute(() -> count(received, nowMillis, ended));
      Daemons.await(ended, WAIT_MILLIS);
    }
    return new Sources(HomeRows.of(rows, received, Map.copyOf(holdingBySource), nowMillis), disk);
  }

  private synchronized boolean beginCount() {
    boolean isDue = LinkThread.monoMillis() >= nextMillis;
    nextMillis = isDue ? Long.MAX_VALUE : nextMillis;
    return isDue;
  }

  private synchronized void endCount(long startMillis) {
    long now = LinkThread.monoMillis();
    nextMillis = now + PAUSE_FACTOR * Math.max(0, now - startMillis - QUICK_MILLIS);
  }

  private void count(List<KnownSource> sources, long nowMillis, CountDownLatch ended) {
    long startMillis = LinkThread.monoMillis();
    FileTree tree = collected.get();
    String folder = tree.locate("").toString();
    try (tree;
        FileTree logs = arrivalLogs.get()) {
      disk = Optional.of(Sources.Disk.of(folder, tree.space()));
      holdingBySource
          .keySet()
          .retainAll(sources.stream().map(SourceKey::of).collect(Collectors.toSet()));
      sources.forEach(source -> count(tree, logs, source, nowMillis));
    } catch (IOException e) {
      holdingBySource.clear();
      disk = Optional.of(Sources.Disk.unreadable(folder, FileErrors.of(e)));
    } finally {
      endCount(startMillis);
      ended.countDown();
    }
  }

  private void count(FileTree tree, FileTree logs, KnownSource source, long nowMillis) {
    SourceKey key = SourceKey.of(source);
    try {
      holdingBySource.put(
          key, Holding.count(tree, logs, key, SourceKind.of(source.getSummary()), nowMillis));
    } catch (IOException e) {
      // No number is better than a wrong one.
      holdingBySource.remove(key);
    }
  }

  @Override
  public void close() {
    worker.close();
  }
}
