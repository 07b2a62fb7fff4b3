package io.echofield.swarmkit.machine.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Measures the machine's uptime on the clock that the kernel uses for process start times.
 *
 * <p>The uptime is read as the start time of a new thread. In some containers, /proc/uptime counts
 * from the container's start, while processes are dated from the machine's. Source: lxcfs(1).
 */
public final class Uptime {
  private static final long INIT_PID = 1;

  private static final Path THREAD_STAT = ProcessTable.PROC.resolve("thread-self/stat");

  private Uptime() {}

  /** Returns the uptime of the machine, or of the container if running in one; empty if unknown. */
  public static OptionalLong sinceStartMillis() {
    return ProcessTable.stat(INIT_PID).stream().mapToLong(ProcessTable::ageMillis).findFirst();
  }

  public static long millis() throws IOException {
    FutureTask<String> line =
        new FutureTask<>(() -> Files.readString(THREAD_STAT, StandardCharsets.ISO_8859_1));
    new Thread(line, "uptime").start();
    try {
      return ProcessTable.stat(0, line.get()).startTicks() * ProcessTable.TICK_MILLIS;
    } catch (ExecutionException e) {
      throw new IOException("cannot read " + THREAD_STAT, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
