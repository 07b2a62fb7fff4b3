package io.echofield.swarmkit.security;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.Daemons;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Caches precomputed tables: a narrow one for each point, and a wide one while a point is used
 * heavily.
 *
 * <p>Narrow and wide tables give the same results, so the choice affects only speed. Thread-safe.
 * Tables are built without a lock, so other threads do not wait.
 */
final class PointTables {
  /**
   * Maximum number of cached points: 8 kB each, in at most an eighth of the heap. The least
   * recently used is evicted; recomputing it takes as long as five verifications.
   */
  static final int POINTS_MAX = (int) Math.min(2_048, Runtime.getRuntime().maxMemory() / 8 / 8_192);

  /**
   * Maximum number of wide tables (2.5 MB): for the base point and four authors. Further busy
   * points use their narrow tables.
   */
  static final int WIDE_MAX = 5;

  /**
   * Number of uses in one period after which a point gets a wide table. About this many uses repay
   * the cost of building it.
   */
  static final int BUSY_USES = 256;

  static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** The cache shared by this process. It runs a thread only while a wide table exists. */
  static final PointTables SHARED = new PointTables(System::nanoTime, PointTables::runAfterPeriod);

  private final LongSupplier clockNanos;
  private final Executor delayedExecutor;
  private final Semaphore widePermits = new Semaphore(WIDE_MAX);

  // LRU cache; guarded by itself
  private final Map<Bytes, CachedTables> tablesByPoint = BoundedMap.lru(POINTS_MAX);

  /**
   * Creates an empty set of tables.
   *
   * @param delayedExecutor runs a task after a delay of about one period
   */
  PointTables(LongSupplier clockNanos, Executor delayedExecutor) {
    this.clockNanos = clockNanos;
    this.delayedExecutor = delayedExecutor;
  }

  private static void runAfterPeriod(Runnable work) {
    Daemons.start(
        "signature-table",
        () -> {
          LockSupport.parkNanos(PERIOD_NANOS);
          work.run();
        });
  }

  /**
   * Returns the table to use for one multiplication; empty unless the bytes are the canonical
   * encoding of a point.
   */
  Optional<PointTable> of(Bytes encoded) {
    CachedTables known;
    synchronized (tablesByPoint) {
      known = tablesByPoint.get(encoded);
    }
    return known != null
        ? Optional.of(known.use())
        : CurvePoint.decode(encoded).map(point -> cache(encoded, new CachedTables(point)).use());
  }

  private CachedTables cache(Bytes encoded, CachedTables built) {
    synchronized (tablesByPoint) {
      CachedTables earlier = tablesByPoint.putIfAbsent(encoded, built);
      return earlier == null ? built : earlier;
    }
  }

  /** The precomputed tables for one curve point. */
  private final class CachedTables {
    private final CurvePoint.Multiples point;
    private final PointTable narrow;
    private volatile PointTable currentTable;

    // Guarded by this. While the wide table is in use, only review() starts a new counting period.
    @GuardedBy("this")
    private long periodStartNanos = clockNanos.getAsLong();

    @GuardedBy("this")
    private int uses;

    @GuardedBy("this")
    private boolean wide;

    CachedTables(CurvePoint.Multiples point) {
      this.point = point;
      this.narrow = PointTable.narrow(point);
      this.currentTable = narrow;
    }

    PointTable use() {
      if (tryPromote()) {
        currentTable = PointTable.wide(point);
        delayedExecutor.execute(this::review);
      }
      return currentTable;
    }

    private synchronized boolean tryPromote() {
      if (!wide && clockNanos.getAsLong() - periodStartNanos > PERIOD_NANOS) {
        beginPeriod();
      }
      uses++;
      if (wide || uses < BUSY_USES || !widePermits.tryAcquire()) {
        return false;
      }
      wide = true;
      beginPeriod();
      return true;
    }

    private synchronized void review() {
      wide = uses >= BUSY_USES;
      beginPeriod();
      if (wide) {
        delayedExecutor.execute(this::review);
      } else {
        currentTable = narrow;
        widePermits.release();
      }
    }

    @GuardedBy("this")
    private void beginPeriod() {
      periodStartNanos = clockNanos.getAsLong();
      uses = 0;
    }
  }
}
