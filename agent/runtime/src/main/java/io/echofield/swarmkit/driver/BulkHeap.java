package io.echofield.swarmkit.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.management.HotSpotDiagnosticMXBean;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.Daemons;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Enlarges an agent's heap while bulk data moves, and gives that RAM back afterwards. In an idle
 * agent's heap, the packets under way would cause a full GC every 3 MB, and that a third of all CPU
 * time. Thread-safe.
 */
final class BulkHeap {
  /** Free room in the old generation. The young one grows by a quarter of it. */
  private static final long ROOM_BYTES_MAX = 24 << 20;

  /** Two reports within this time begin a busy period, and this time without one ends it. */
  private static final long QUIET_MILLIS = 10_000;

  /** Java gives memory back in this many steps, one with each full GC. */
  private static final int SHRINK_STEPS = 4;

  private static final String FREE_MIN = "MinHeapFreeRatio";
  private static final String FREE_MAX = "MaxHeapFreeRatio";

  @GuardedBy("this")
  private long busyUntilMillis = Long.MIN_VALUE;

  @GuardedBy("this")
  private boolean isEnlarged;

  /** Reports that several MB have moved. Never blocks. */
  synchronized void onBulk() {
    long now = LinkThread.monoMillis();
    if (now < busyUntilMillis && !isEnlarged) {
      isEnlarged = true;
      Daemons.start("bulk-heap", this::enlargeWhileBusy);
    }
    busyUntilMillis = now + QUIET_MILLIS;
  }

  private void enlargeWhileBusy() {
    try {
      HotSpotDiagnosticMXBean options =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      int min = Integer.parseInt(options.getVMOption(FREE_MIN).getValue());
      int max = Integer.parseInt(options.getVMOption(FREE_MAX).getValue());
      int free = freePercent();
      options.setVMOption(FREE_MAX, String.valueOf(Math.max(max, free)));
      options.setVMOption(FREE_MIN, String.valueOf(Math.max(min, free)));
      while (isBusy()) {
        TimeUnit.MILLISECONDS.sleep(QUIET_MILLIS / 10);
      }
      options.setVMOption(FREE_MIN, String.valueOf(min));
      // A heap that has only grown has the smaller share free. The larger would keep 4 MB more.
      options.setVMOption(FREE_MAX, String.valueOf(min));
      for (int step = 0; free > max && step < SHRINK_STEPS; step++) {
        System.gc();
      }
      options.setVMOption(FREE_MAX, String.valueOf(max));
      synchronized (this) {
        isEnlarged = false;
      }
    } catch (InterruptedException | RuntimeException | LinkageError e) {
      // This Java has no such options, so it is not tried again.
      LoggerFactory.getLogger(BulkHeap.class)
          .debug("heap=not-enlarged reason=\"{}\"", e.toString());
    }
  }

  private static int freePercent() {
    Runtime java = Runtime.getRuntime();
    java.gc();
    long live = java.totalMemory() - java.freeMemory();
    long room = Math.min(ROOM_BYTES_MAX, java.maxMemory() / 4);
    return (int) (100 * room / (live + room));
  }

  private synchronized boolean isBusy() {
    return LinkThread.monoMillis() < busyUntilMillis;
  }
}
