package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.machine.Signals;
import java.io.FileInputStream;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * The signals of {@code agent run} and {@code broker run}: HUP reloads, and USR1 and USR2 have no
 * effect. If the process logs to a terminal that was closed, HUP stops it as TERM does. Static,
 * because signals belong to the process.
 */
public final class DaemonSignals {
  /**
   * Delay before checking whether the terminal is gone. A shell forwards HUP to its jobs just
   * before it exits and releases the terminal.
   */
  private static final long SHELL_EXIT_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final AtomicBoolean RELOAD_PENDING = new AtomicBoolean();
  private static final CompletableFuture<Runnable> RELOAD = new CompletableFuture<>();

  private DaemonSignals() {}

  /** Installs the signal handlers. Call this first: until then HUP terminates the process. */
  public static void install() {
    boolean logsToTerminal =
        System.getProperty("echofield.terminals", "").contains("err") && hasTerminal();
    Signals.handle("HUP", () -> onHangUp(logsToTerminal));
    Signals.ignore("USR1", "USR2");
  }

  /** Sets the action for HUP. Signals during the start or a reload cause one reload after it. */
  public static void reloadWith(Runnable reload) {
    RELOAD.complete(reload);
  }

  /**
   * Sets the action that forwards HUP to a new child process. Drops a pending HUP, because the
   * child has yet to read its settings.
   */
  static void forwardWith(Runnable forward) {
    RELOAD_PENDING.set(false);
    reloadWith(forward);
  }

  private static void onHangUp(boolean logsToTerminal) {
    if (logsToTerminal) {
      LockSupport.parkNanos(SHELL_EXIT_WAIT_NANOS);
      if (!hasTerminal()) {
        Runtime.getRuntime().exit(Exit.OK);
      }
    }
    if (RELOAD_PENDING.compareAndSet(false, true)) {
      Runnable reload = RELOAD.join();
      synchronized (RELOAD) {
        if (RELOAD_PENDING.getAndSet(false)) {
          reload.run();
        }
      }
    }
  }

  private static boolean hasTerminal() {
    try {
      new FileInputStream("/dev/tty").close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
