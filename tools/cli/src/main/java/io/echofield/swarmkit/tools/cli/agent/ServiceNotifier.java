package io.echofield.swarmkit.tools.cli.agent;

import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to the service manager that started this process, as sd_notify(3) describes.
 *
 * <p>Runs the program {@code systemd-notify}, because Java cannot send to the manager's socket.
 * Sends messages in order, one at a time; only {@link #close} waits for them. If one fails, logs
 * that once and the agent continues. Thread-safe.
 */
final class ServiceNotifier implements AutoCloseable {
  /** Environment variable with the address of the service manager's socket. */
  static final String SOCKET = "NOTIFY_SOCKET";

  /**
   * Environment variable with the watchdog timeout in microseconds, after which the manager kills
   * the process.
   */
  static final String WATCHDOG = "WATCHDOG_USEC";

  /**
   * Environment variable with the PID that the watchdog monitors. If unset, every process of the
   * service is monitored.
   */
  static final String WATCHDOG_PID = "WATCHDOG_PID";

  private static final Logger LOG = LoggerFactory.getLogger(ServiceNotifier.class);
  private static final String PROGRAM = "systemd-notify";

  /** Timeout for sending one message, in case the manager is not listening. */
  private static final long MESSAGE_MILLIS_MAX = 10_000;

  /**
   * Maximum number of attempts per message. A signal to all processes of the service also kills
   * systemd-notify.
   */
  private static final int ATTEMPTS_MAX = 3;

  private static final int EXIT_BY_SIGNAL = 128;
  private static final int ERROR_BYTES_MAX = 300;
  private static final Pattern MICROS = Pattern.compile("[1-9][0-9]{0,17}");

  // Set at construction.
  private final String socket;
  private final Optional<Long> keepAliveMicros;
  private final ScheduledExecutorService executor =
      new ScheduledThreadPoolExecutor(
          1, Daemons.threadFactory("service-manager"), new ThreadPoolExecutor.DiscardPolicy());

  // Confined to the executor's thread.
  private boolean lastSendFailed;

  private ServiceNotifier(String socket, Optional<Long> keepAliveMicros) {
    this.socket = socket;
    this.keepAliveMicros = keepAliveMicros;
  }

  /**
   * Returns a connection to the manager that these variables name; empty if this process is not a
   * service.
   */
  static Optional<ServiceNotifier> of(Map<String, String> environment) {
    return Optional.ofNullable(environment.get(SOCKET))
        .filter(socket -> !socket.isEmpty())
        .map(socket ->
            new ServiceNotifier(
                socket, keepAliveMicros(environment, ProcessHandle.current().pid())));
  }

  /**
   * Returns the interval for keep-alive messages: half of the watchdog's timeout, as
   * sd_watchdog_enabled(3) advises. Empty if the watchdog is off.
   */
  static Optional<Long> keepAliveMicros(Map<String, String> environment, long pid) {
    boolean isWatched = environment.getOrDefault(WATCHDOG_PID, "" + pid).equals("" + pid);
    return Optional.ofNullable(environment.get(WATCHDOG))
        .filter(micros -> isWatched && MICROS.matcher(micros).matches())
        .map(micros -> Math.max(1, Long.parseLong(micros) / 2));
  }

  /**
   * Reports that the node accepts commands, and starts the keep-alive messages if the watchdog is
   * on.
   *
   * @param livenessCheck checks that the driver thread is responsive
   */
  void notifyReady(String status, Supplier<CompletableFuture<Boolean>> livenessCheck) {
    send("READY=1", "STATUS=" + status);
    keepAliveMicros.ifPresent(micros -> {
      WatchdogFeeder watchdog = new WatchdogFeeder(livenessCheck, () -> send("WATCHDOG=1"));
      var _ = executor.scheduleAtFixedRate(watchdog::tick, 0, micros, TimeUnit.MICROSECONDS);
    });
  }

  /** Reports that the node begins to stop. */
  void notifyStopping() {
    send("STOPPING=1");
  }

  /** Waits for pending messages and sends no more. */
  @Override
  public void close() {
    Daemons.shutDown(executor, MESSAGE_MILLIS_MAX);
  }

  /** Queues a message. Has no effect after {@link #close}. */
  private void send(String... assignments) {
    executor.execute(() -> run(List.of(assignments)));
  }

  private void run(List<String> assignments) {
    Optional<String> error = tryNotify(assignments, ATTEMPTS_MAX);
    if (error.isPresent() && !lastSendFailed) {
      LOG.warn("service_manager=unreachable reason=\"{}\"", error.get());
    }
    lastSendFailed = error.isPresent();
  }

  /** Runs systemd-notify and returns its error, if any. */
  private Optional<String> tryNotify(List<String> assignments, int attempts) {
    List<String> command = new ArrayList<>(List.of(PROGRAM));
    command.addAll(assignments);
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // Pass on nothing but the socket: the agent's environment may contain secrets.
    builder.environment().clear();
    builder.environment().put(SOCKET, socket);
    try {
      Process process = builder.start();
      try {
        process.getOutputStream().close();
        if (!process.waitFor(MESSAGE_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
          return Optional.of(PROGRAM + " got no answer in " + Spans.exact(MESSAGE_MILLIS_MAX));
        }
        if (process.exitValue() == 0) {
          return Optional.empty();
        }
        if (process.exitValue() > EXIT_BY_SIGNAL && attempts > 1) {
          return tryNotify(assignments, attempts - 1);
        }
        byte[] error = process.getInputStream().readNBytes(ERROR_BYTES_MAX);
        return Optional.of(new String(error, StandardCharsets.UTF_8).strip());
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      return Optional.of("cannot run " + PROGRAM + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("the agent has stopped");
    }
  }
}
