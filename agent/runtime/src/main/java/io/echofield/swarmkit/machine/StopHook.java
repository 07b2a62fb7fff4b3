package io.echofield.swarmkit.machine;

/**
 * Runs an action if a signal ends the process while this hook is open. Close it before a command
 * fails: otherwise the hook also runs then, and determines the exit code.
 */
public final class StopHook {
  private final Thread hook;

  private StopHook(Thread hook) {
    this.hook = hook;
  }

  /** Registers the action. */
  public static StopHook of(Runnable stop) {
    Thread hook = new Thread(stop, "stop");
    Runtime.getRuntime().addShutdownHook(hook);
    return new StopHook(hook);
  }

  /** Removes the action, so that a signal ends the process as usual. */
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The process is already ending: the hook runs, and System.exit waits for it.
    }
  }
}
