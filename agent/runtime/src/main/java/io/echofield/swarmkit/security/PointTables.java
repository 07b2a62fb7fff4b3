package io.echofield.swarmkit.security;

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
 * <p>Both give the same products, so timing affects only the speed. Thread-safe. The thread that
 * needs a table builds it without a lock, so no other waits.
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
  static final PointTables SHARED = new PointTables(System::nanoTime, PointTables::afterAPeriod);

  private final LongSupplier clockNanos;
  private final Executor later;
  private final Semaphore wideLeft = new Semaphore(WIDE_MAX);

  // LRU cache; guarded by itself
  private final Map<Bytes, Kept> points = BoundedMap.lru(POINTS_MAX);

  /**
   * Creates an empty set of tables.
   *
   * @param later runs a task after a delay of about one period
   */
  PointTables(LongSupplier clockNanos, Executor later) {
    this.clockNanos = clockNanos;
    this.later = later;
  }

  private static void afterAPeriod(Runnable work) {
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
    Kept known;
    synchronized (points) {
      known = points.get(encoded);
    }
    return known != null
        ? Optional.of(known.use())
        : CurvePoint.decode(encoded).map(point -> keep(encoded, new Kept(point)).use());
  }

  private Kept keep(Bytes encoded, Kept built) {
    synchronized (points) {
      Kept earlier = points.putIfAbsent(encoded, built);
      return earlier == null ? built : earlier;
    }
  }

  /** The tables of one point. */
  private final class Kept {
    private final CurvePoint.Multiples point;
    private final PointTable narrow;
    private volatile PointTable best;

    // guarded by this; while the table is wide, only review() begins a period
    private long periodStartNanos = clockNanos.getAsLong();
    private int uses;
    private boolean wide;

    Kept(CurvePoint.Multiples point) {
      this.point = point;
      this.narrow = PointTable.narrow(point);
      this.best = narrow;
    }

    PointTable use() {
      if (becomesWide()) {
        best = PointTable.wide(point);
        later.execute(this::review);
      }
      return best;
    }

    private synchronized boolean becomesWide() {
      if (!wide && clockNanos.getAsLong() - periodStartNanos > PERIOD_NANOS) {
        beginPeriod();
      }
      uses++;
      if (wide || uses < BUSY_USES || !wideLeft.tryAcquire()) {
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
        later.execute(this::review);
      } else {
        best = narrow;
        wideLeft.release();
      }
    }

    private void beginPeriod() {
      periodStartNanos = clockNanos.getAsLong();
      uses = 0;
    }
  }
}
