package io.echofield.swarmkit.remedy;

import java.util.SortedMap;

/**
 * Implements one or more actions and runs their tasks.
 *
 * <p>A handler must touch only what its parameters name and refuse what it does not understand. The
 * node calls one handler at a time, on a worker thread; only an order may run concurrently. A
 * handler may block until its deadline. After that it is interrupted, its task fails, and the node
 * does not call it again before the call has returned.
 */
public interface RemediationHandler {
  /**
   * Runs the action once.
   *
   * @param parameters the fixed and variable parameters of the action, already checked against its
   *     declaration
   * @param dryRun if true, change nothing and return what the action would do
   * @param deadlineNanos the {@link System#nanoTime} by which the method must return
   * @return what was done, or would have been done: one line of at most 512 bytes of UTF-8
   * @throws RemedyException if the action failed or was refused; the message becomes the task's
   *     reason
   */
  String run(SortedMap<String, String> parameters, boolean dryRun, long deadlineNanos)
      throws RemedyException;
}
