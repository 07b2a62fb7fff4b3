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
 * Keeps the tables of points: a narrow one for each, and a wide one while the point is busy.
 *
 * <p>Both give the same products, so time and threads decide only the speed. Any thread. The thread
 * that needs a table builds it without a lock, so no other waits.
 */
final class PointTables {
  /**
   * Points whose tables are kept: 8 kB each, in at most an eighth of the heap. The least recently
   * used is dropped, and computing it again takes as long as five checks.
   */
  static final int POINTS_MAX = (int) Math.min(2_048, Runtime.getRuntime().maxMemory() / 8 / 8_192);

  /** The base point and four authors, 2.5 MB; further busy points use their narrow tables. */
  static final int WIDE_MAX = 5;

  /** Uses in one period that make a point busy. About as many repay the building. */
  static final int BUSY_USES = 256;

  static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** The tables of this process. A thread runs only for as long as there is a wide table. */
  static final PointTables SHARED = new PointTables(System::nanoTime, PointTables::afterAPeriod);

  private final LongSupplier clockNanos;
  private final Executor later;
  private final Semaphore wideLeft = new Semaphore(WIDE_MAX);

  // guarded by itself; in the order of use
  private final Map<Bytes, Kept> points = BoundedMap.lru(POINTS_MAX);

  /**
   * Creates an empty set of tables.
   *
   * @param later runs work about a period later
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

  /** Returns a table for one product; empty if the bytes are not the one encoding of a point. */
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
