package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.machine.HangGuard;
import io.echofield.swarmkit.notice.DeliveryException;
import java.io.IOException;
import java.util.concurrent.TimeoutException;

/**
 * Enforces an overall deadline on a network call. DNS lookups have no timeout, and the SMTP timeout
 * applies only per line.
 */
final class CallDeadline {
  private CallDeadline() {}

  /** A request to a server. */
  @FunctionalInterface
  interface Call<T> {
    T run() throws DeliveryException;
  }

  /**
   * Runs the call and returns its result, waiting at most until the deadline.
   *
   * @param name the server's name, for error messages
   * @throws DeliveryException if the call fails or times out. After a timeout, the call may still
   *     succeed
   */
  static <T> T call(String name, long deadlineNanos, Call<T> call) throws DeliveryException {
    try {
      return new HangGuard().call(call::run, deadlineNanos);
    } catch (TimeoutException e) {
      throw DeliveryException.unknown(name + " did not answer in time", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DeliveryException.unknown("interrupted before " + name + " answered", e);
    } catch (IOException e) {
      if (e.getCause() instanceof DeliveryException known) {
        throw known;
      }
      throw new IllegalStateException("a call to " + name + " failed", e.getCause());
    }
  }
}
