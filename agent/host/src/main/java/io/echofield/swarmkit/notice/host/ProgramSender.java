package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.machine.CommandLine;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.DeliveryException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs a program that reads the alert from its standard input. */
final class ProgramSender implements AlertSender {
  /**
   * Maximum run time of the program. A mailer may wait this long for its server. Source: RFC 5321,
   * 4.5.3.2.6.
   */
  private static final long RUN_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  private final String name;
  private final String command;
  private final Function<Alert, String> formatter;

  /**
   * Creates an instance.
   *
   * @param formatter formats an alert for the program's standard input
   */
  ProgramSender(String name, String command, Function<Alert, String> formatter) {
    this.name = name;
    this.command = command;
    this.formatter = formatter;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String send(Alert alert, long deadlineNanos) throws DeliveryException {
    CommandLine line =
        Decoding.orThrow(
            CommandLine.parse(command),
            reason -> new DeliveryException("the command " + reason, true, null));
    long now = System.nanoTime();
    // Reserve time to kill the program before the deadline.
    long left = deadlineNanos - now - TimeUnit.MILLISECONDS.toNanos(Program.OVERTIME_MILLIS_MAX);
    Program.Result result;
    try {
      result =
          Program.launchScriptWithInput(
              line.words(), formatter.apply(alert), now + Math.min(left, RUN_NANOS_MAX));
    } catch (IOException e) {
      throw new DeliveryException(name + " could not be started: " + e.getMessage(), true, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DeliveryException.unknown(name + " was interrupted", e);
    }
    if (result.timedOut()) {
      throw DeliveryException.unknown(name + " timed out", null);
    } else if (result.exit() != 0) {
      throw new DeliveryException(name + " exited with code " + result.exit(), null);
    }
    return "accepted";
  }
}
