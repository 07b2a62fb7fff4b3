package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.broker.UnknownLogins;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.machine.Daemons;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of the broker's child JVM.
 *
 * <p>Two daemon threads drain the child's output, so that it never blocks on a full pipe. The child
 * exits whenever this process dies, because the kernel then closes its standard input.
 */
final class ChildProcess {
  private static final long DRAIN_TIMEOUT_MILLIS = 500;
  private static final long LEAVE_TIMEOUT_MILLIS = 1_000;
  private static final long DEVICES_TIMEOUT_MILLIS = 6_000;
  private static final Logger LOG = LoggerFactory.getLogger(ChildBroker.class);

  private final Process process;
  private final BiConsumer<String, MissedMessages> onMissed;
  private final LastLines lastLines = new LastLines();
  private final Map<String, List<String>> droppedTopicsByAccount = new ConcurrentHashMap<>();
  private final UnknownLogins unknownLogins = new UnknownLogins();
  private final CompletableFuture<BrokerEndpoints> ready = new CompletableFuture<>();
  private final Queue<CompletableFuture<Long>> answers = new ConcurrentLinkedQueue<>();

  /** A description of the startup step that the child is waiting for. */
  private volatile String startupStep = "its process";

  private ChildProcess(Process process, BiConsumer<String, MissedMessages> onMissed) {
    this.onMissed = onMissed;
    this.process = process;
  }

  /**
   * Starts the JVM and sends it its settings; does not wait for the broker.
   *
   * @throws BrokerException if the program does not exist, or ends before it has read the settings
   */
  static ChildProcess launch(
      List<String> arguments, BrokerSettings settings, BiConsumer<String, MissedMessages> onMissed)
      throws BrokerException {
    ProcessBuilder builder = new ProcessBuilder(arguments);
    ChildCommand.cleanEnvironment(builder.environment());
    ChildProcess child;
    try {
      child = new ChildProcess(builder.start(), onMissed);
    } catch (IOException e) {
      throw new BrokerException(Reason.FAILED, "cannot start " + arguments.getFirst(), e);
    }
    child.startOutputReaders();
    try {
      child.send(ChildProtocol.encode(settings));
    } catch (IOException e) {
      child.kill();
      throw new BrokerException(
          Reason.FAILED, "broker process ended immediately: " + child.lastLines(), e);
    }
    return child;
  }

  /**
   * Waits until the broker is listening. On failure, kills the child before throwing.
   *
   * @param logIntervalMillis interval at which the log reports what the start is waiting for
   * @throws BrokerException if the child reports a failure, exits or times out
   */
  BrokerEndpoints awaitReady(long timeoutMillis, long logIntervalMillis) throws BrokerException {
    try {
      return awaitAndLogProgress(timeoutMillis, logIntervalMillis);
    } catch (ExecutionException e) {
      kill();
      throw e.getCause() instanceof BrokerException reported
          ? reported
          : new BrokerException(Reason.FAILED, "broker process: " + e.getCause(), e);
    } catch (TimeoutException e) {
      kill();
      throw new BrokerException(
          Reason.FAILED,
          Texts.format(
              "broker process was not ready after %s, waiting for %s: %s",
              Spans.exact(timeoutMillis), startupStep, lastLines()),
          e);
    } catch (InterruptedException e) {
      kill();
      Thread.currentThread().interrupt();
      throw new BrokerException(Reason.FAILED, "interrupted while starting the broker", e);
    }
  }

  private BrokerEndpoints awaitAndLogProgress(long timeoutMillis, long logIntervalMillis)
      throws ExecutionException, TimeoutException, InterruptedException {
    long elapsedMillis = 0;
    while (timeoutMillis - elapsedMillis > logIntervalMillis) {
      try {
        return ready.get(logIntervalMillis, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        elapsedMillis += logIntervalMillis;
        LOG.info(
            "broker=child state=starting seconds={} waiting_for=\"{}\"",
            elapsedMillis / 1000,
            startupStep);
      }
    }
    return ready.get(timeoutMillis - elapsedMillis, TimeUnit.MILLISECONDS);
  }

  /** Sends a new account table. If the child is dying, its replacement starts with that table. */
  void updateAccounts(BrokerAccess access) {
    droppedTopicsByAccount
        .keySet()
        .retainAll(access.tools().stream().map(BrokerAccess.ToolAccount::name).toList());
    try {
      send(ChildProtocol.encodeAdmit(access));
    } catch (IOException e) {
      lastLines.add("cannot send accounts: " + e.getMessage());
    }
  }

  long beginLeave(String clientId) {
    return ask(LEAVE_TIMEOUT_MILLIS, ChildProtocol.encodeLeave(clientId));
  }

  void disconnectDevices() {
    var _ = ask(DEVICES_TIMEOUT_MILLIS, (byte) ChildProtocol.DISCONNECT_DEVICES);
  }

  /** Returns the answer to a command; 0 if the child is starting, has ended or takes too long. */
  private long ask(long timeoutMillis, byte... command) {
    if (!ready.isDone()) {
      return 0;
    }
    CompletableFuture<Long> answer = new CompletableFuture<>();
    try {
      synchronized (answers) {
        answers.add(answer);
        send(command);
      }
    } catch (IOException e) {
      return 0;
    }
    return answer.completeOnTimeout(0L, timeoutMillis, TimeUnit.MILLISECONDS).join();
  }

  /** Blocks until the child has ended and returns its exit code (128 + signal if it was killed). */
  int awaitExit() throws InterruptedException {
    return process.waitFor();
  }

  boolean endsWithin(long millis) throws InterruptedException {
    return process.waitFor(millis, TimeUnit.MILLISECONDS);
  }

  List<String> droppedTopics(String account) {
    return droppedTopicsByAccount.getOrDefault(account, List.of());
  }

  UnknownLogins unknownLogins() {
    return unknownLogins;
  }

  String lastLines() {
    return lastLines.joined();
  }

  /** Asks a ready child to stop and waits. Kills it if that takes too long or it was not ready. */
  void stop(long timeoutMillis) {
    if (!ready.isDone()) {
      kill();
      return;
    }
    try {
      send((byte) ChildProtocol.STOP);
      if (process.waitFor(timeoutMillis, TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (IOException e) {
      // The child is already exiting; kill it to make sure.
      lastLines.add("cannot send stop command: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    kill();
  }

  /**
   * Kills the child and returns when it has ended, so that its port and folder are free. That takes
   * no noticeable time.
   */
  void kill() {
    process.destroyForcibly();
    boolean interrupted = false;
    while (process.isAlive()) {
      try {
        process.waitFor();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sends bytes to the child, which reads at all times, so this does not block for long. */
  private void send(byte... bytes) throws IOException {
    OutputStream stdin = process.getOutputStream();
    synchronized (stdin) {
      stdin.write(bytes);
      stdin.flush();
    }
  }

  private void startOutputReaders() {
    Thread errors = Daemons.start("broker-child-err", () -> readAll(process.getErrorStream()));
    Daemons.start("broker-child-out", () -> drainStdout(errors));
  }

  /**
   * Reads the output to its end. A child that ends without a result has failed to start, and its
   * standard error contains the reason.
   */
  private void drainStdout(Thread errors) {
    readAll(process.getInputStream());
    try {
      errors.join(DRAIN_TIMEOUT_MILLIS);
      process.waitFor(DRAIN_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    String code = process.isAlive() ? "" : " with code " + process.exitValue();
    ready.completeExceptionally(
        new BrokerException(Reason.FAILED, "broker process ended" + code + ": " + lastLines()));
  }

  private void readAll(InputStream stream) {
    try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        handleLine(line);
      }
    } catch (IOException e) {
      lastLines.add("output lost: " + e.getMessage());
    }
  }

  private void onDropped(DroppedTopic dropped) {
    LOG.info(
        "broker message=dropped account=\"{}\" topic=\"{}\" reason=\"{}\"",
        dropped.account(),
        dropped.topic(),
        dropped.cause().text());
    droppedTopicsByAccount.merge(
        dropped.account(),
        List.of(dropped.topic()),
        (earlier, latest) ->
            Stream.concat(latest.stream(), earlier.stream())
                .distinct()
                .limit(DropLog.TOPICS_MAX)
                .toList());
  }

  private void handleLine(String line) {
    Optional<BrokerEndpoints> listening = ChildProtocol.parseReady(line);
    Optional<BrokerException> failed = ChildProtocol.parseFailed(line);
    listening.ifPresent(ready::complete);
    failed.ifPresent(ready::completeExceptionally);
    Optional<String> step = ChildProtocol.parseAwaits(line);
    step.ifPresent(next -> startupStep = next);
    Optional<String> closed = ChildProtocol.parseClosed(line);
    closed.ifPresent(details -> LOG.info("broker connection=closed {}", details));
    Optional<DroppedTopic> dropped = ChildProtocol.parseDropped(line);
    dropped.ifPresent(this::onDropped);
    var missed = ChildProtocol.parseMissed(line);
    missed.ifPresent(entry -> onMissed.accept(entry.getKey(), entry.getValue()));
    var unknown = ChildProtocol.parseUnknown(line);
    unknown.ifPresent(login -> unknownLogins.add(login.getKey(), login.getValue()));
    Optional<Long> answer = ChildProtocol.parseAnswer(line);
    answer.ifPresent(number -> answers.remove().complete(number));
    if (listening.isEmpty()
        && answer.isEmpty()
        && failed.isEmpty()
        && step.isEmpty()
        && closed.isEmpty()
        && dropped.isEmpty()
        && unknown.isEmpty()
        && missed.isEmpty()) {
      lastLines.add(line);
    }
  }
}
