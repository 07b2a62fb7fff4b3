package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.remedy.RemedyException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** An operation in which a handler runs local programs, with a deadline. */
@FunctionalInterface
interface MachineCall<T> {
  T run(long deadlineNanos) throws IOException, InterruptedException;

  /**
   * Runs the call with an earlier deadline, so that the handler returns in time even if a program
   * has to be killed.
   *
   * @param deadlineNanos the handler's deadline
   */
  static <T> T runWithin(long deadlineNanos, MachineCall<T> call) throws RemedyException {
    try {
      return call.run(deadlineNanos - TimeUnit.MILLISECONDS.toNanos(Program.OVERTIME_MILLIS_MAX));
    } catch (IOException e) {
      throw new RemedyException(OneLine.result(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RemedyException(FailureText.INTERRUPTED, e);
    }
  }
}
