package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.Signals;
import io.echofield.swarmkit.wire.BulkCrypto;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.LoggerFactory;

/**
 * The main class of the child JVM of {@link ChildBroker}. Reads settings from standard input and
 * runs one broker until that stream ends.
 */
final class BrokerMain {
  /** Exit code after a clean stop. */
  static final int EXIT_STOPPED = 0;

  /** Exit code if the broker could not start; the reason is on standard output. */
  static final int EXIT_FAILED = 1;

  /** Exit code if the agent is gone. */
  static final int EXIT_ORPHANED = 3;

  private BrokerMain() {}

  public static void main(String[] args) throws IOException {
    // A terminal or service manager signals all processes; only the agent stops its broker.
    Signals.ignore("HUP", "INT", "TERM", "USR1", "USR2");
    // Standard output carries the protocol, so all other output goes to standard error.
    @SuppressWarnings("resource") // The stream stays open until the process exits.
    FileOutputStream agent = new FileOutputStream(FileDescriptor.out);
    System.setOut(new PrintStream(System.err, true, UTF_8));
    ChildLogging.install();
    BulkCrypto.useForTls();
    DisconnectLog.install(details -> report(agent, ChildProtocol.encodeClosed(details)));
    MissLog misses =
        MissLog.install(
            (client, missed) -> report(agent, ChildProtocol.encodeMissed(client, missed)));
    InputStream commands = System.in;
    BrokerSettings settings = ChildProtocol.decode(commands);
    InProcessBroker broker =
        new InProcessBroker(
            settings,
            List.of(args).contains(ChildCommand.IN_MEMORY),
            configuration -> {},
            step -> report(agent, ChildProtocol.encodeAwaits(step)),
            dropped -> report(agent, ChildProtocol.encodeDropped(dropped)),
            misses::count,
            (node, admitted) -> report(agent, ChildProtocol.encodeUnknown(node, admitted)));
    misses.onQos0Dropped(broker.deliveries()::onDropped);
    LongConsumer answer =
        number -> {
          misses.flush();
          report(agent, ChildProtocol.encodeAnswer(number));
        };
    ScheduledExecutorService upkeep = Daemons.timer("upkeep");
    long interval = HeapShrinker.INTERVAL_SECONDS;
    var _ =
        upkeep.scheduleWithFixedDelay(
            HeapShrinker.ofThisProcess(), interval, interval, TimeUnit.SECONDS);
    Daemons.start("agent-watch", () -> processCommands(commands, broker, answer, upkeep));
    try {
      agent.write(ChildProtocol.encodeReady(broker.start(state -> {})));
    } catch (BrokerException e) {
      agent.write(ChildProtocol.encodeFailed(e));
      halt(EXIT_FAILED);
    } catch (RuntimeException | LinkageError e) {
      // Exit even if threads of the broker still run: the supervisor starts a new process.
      agent.write(ChildProtocol.encodeFailed(new BrokerException(Reason.FAILED, e.toString(), e)));
      halt(EXIT_FAILED);
    }
  }

  private static void report(OutputStream agent, byte[] line) {
    try {
      agent.write(line);
    } catch (IOException e) {
      // The agent has exited, so this process will exit shortly.
      LoggerFactory.getLogger(BrokerMain.class).debug("cannot report to the agent", e);
    }
  }

  /**
   * Executes the agent's commands until it requests a stop or is gone.
   *
   * <p>Without an agent, the process halts immediately, as if it had been killed. Its files survive
   * that, and a restarted agent finds the port and folder free.
   *
   * @param evictions runs them on another thread, because they block on broker startup and client
   *     disconnects, and new accounts must take effect immediately
   */
  private static void processCommands(
      InputStream commands,
      InProcessBroker broker,
      LongConsumer answer,
      ScheduledExecutorService evictions) {
    // Evict once more when every client of a previously killed broker has reconnected or its
    // session has expired.
    var _ =
        evictions.schedule(
            broker::evict, BrokerLimits.SESSION_EXPIRY_SECONDS_MAX + 60L, TimeUnit.SECONDS);
    try {
      for (int command = commands.read();
          command != ChildProtocol.STOP;
          command = commands.read()) {
        switch (command) {
          case ChildProtocol.ADMIT -> {
            broker.updateAccounts(ChildProtocol.decodeAccess(commands));
            evictions.execute(broker::evict);
          }
          case ChildProtocol.LEAVE ->
              answer.accept(broker.beginLeave(ChildProtocol.decodeClientId(commands)));
          case ChildProtocol.DISCONNECT_DEVICES -> {
            broker.disconnectDevices();
            answer.accept(0);
          }
          default -> halt(EXIT_ORPHANED);
        }
      }
    } catch (IOException e) {
      halt(EXIT_ORPHANED);
    }
    broker.stop();
    halt(EXIT_STOPPED);
  }

  /**
   * Halts without exit hooks: the broker's threads survive its close, and its hooks have nothing
   * left to do.
   */
  private static void halt(int code) {
    System.err.flush();
    Runtime.getRuntime().halt(code);
  }
}
