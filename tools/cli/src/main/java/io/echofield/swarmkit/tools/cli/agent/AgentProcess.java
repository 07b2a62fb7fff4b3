package io.echofield.swarmkit.tools.cli.agent;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.ConsentFile;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.embed.ChildBroker;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.StopHook;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import io.echofield.swarmkit.tools.cli.AgentChoice;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DaemonSignals;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Logging;
import io.echofield.swarmkit.tools.cli.OwnerProcess;
import io.echofield.swarmkit.tools.cli.RequiredSettings;
import io.echofield.swarmkit.tools.cli.StartAdvice;
import io.echofield.swarmkit.tools.cli.link.BrokerCommands;
import io.echofield.swarmkit.tools.doctor.LastRun;
import io.echofield.swarmkit.tools.show.StatusFormatter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node in this process until it ends, and returns the exit code. */
final class AgentProcess {
  /**
   * Longest wait for one cycle. Health checks and connecting links have shorter limits of their
   * own.
   */
  private static final Duration CYCLE_TIMEOUT = Duration.ofSeconds(30);

  private final Globals globals;
  private final AgentFlags flags;
  private final SettingsResult.Loaded loaded;
  private final Optional<ServiceNotifier> serviceNotifier;
  private final LastRun lastRun;

  /** The running agent; null before the start. Guarded by {@code this}. */
  private Agent agent;

  AgentProcess(Globals globals, AgentFlags flags) {
    this.globals = globals;
    this.flags = flags;
    this.loaded = RequiredSettings.load(flags);
    Settings settings = loaded.settings();
    OwnerProcess.requireOwner(settings.dataDir());
    Logging.setUp(globals.isVerbose() ? "debug" : settings.logLevel().word(), globals.isVerbose());
    RequiredSettings.printNotices(globals, loaded);
    if (loaded.notices().isEmpty()) {
      AgentChoice.newNodeHint(globals, loaded)
          .ifPresent(line -> globals.terminal().err().println("echofield: " + line));
    }
    this.lastRun = new LastRun(settings.dataDir());
    this.serviceNotifier = ServiceNotifier.of(System.getenv());
  }

  /** Runs until a signal, a {@code stop} call or, if requested, the end of standard input. */
  int run(boolean untilStdinCloses, Consumer<Agent> onStart) {
    StopHook hook = stopOnSignal();
    Optional<Throwable> failure;
    try {
      Agent running = start();
      onStart.accept(running);
      DaemonSignals.reloadWith(() -> reload(running));
      CompletableFuture<Optional<Throwable>> end = running.ended().copy();
      running
          .brokerStart()
          .ifPresentOrElse(
              brokerStart -> reportRunningOrEnd(running, brokerStart, end),
              () -> reportRunning(running));
      if (untilStdinCloses) {
        endWithStdin(end);
      }
      failure = end.join();
    } finally {
      stop();
      hook.close();
    }
    failure.ifPresent(AgentProcess::rethrow);
    return Exit.OK;
  }

  /** Runs one cycle and prints the node's status. */
  int runOnce() throws InterruptedException {
    StopHook hook = stopOnSignal();
    Map<String, Object> document;
    try {
      Agent running = start();
      if (!running.awaitRound(CYCLE_TIMEOUT.toMillis())) {
        throw new Failure(
            Exit.UNAVAILABLE,
            "the cycle did not finish within " + CYCLE_TIMEOUT.toSeconds() + " s",
            "run it again, or check the links: echofield link list");
      }
      Map<String, Object> all = Map.of("removed_links", true);
      String start = StartAdvice.command(globals, loaded.settings());
      document = StartAdvice.substitute(running.api().call("status", all).document(), start);
      // Stop explicitly, so that peers do not expect this node to keep running.
      var _ = running.api().call("stop", Map.of());
    } finally {
      stop();
      hook.close();
    }
    document.put("schema", "echofield.agent.once/1");
    StatusFormatter formatter = new StatusFormatter(globals.isVerbose());
    return AnswerPrinter.print(globals, new ApiAnswer(Exit.OK, document), "", formatter::lines);
  }

  private synchronized Agent start() {
    // Record the run before opening the store, which may need the most heap. Never write below an
    // unmounted mount point.
    Path data = loaded.settings().dataDir();
    boolean mounted = new FolderDisk(data).findMissingDisk().isEmpty();
    if (mounted && Files.isDirectory(new NodeFolders(data).store())) {
      lastRun.begin(System.currentTimeMillis());
    }
    try {
      agent =
          Agent.start(
              loaded,
              RunningAgents.of(Surroundings.ofThisProcess()),
              Optional.of(ChildBroker::new));
      agent.reloadFrom(() -> RequiredSettings.read(flags));
      if (!mounted && Files.exists(ConsentFile.inDataDir(data).path())) {
        // The consent file's disk was mounted after the settings were read, so reload. The agent
        // logs any failure.
        var _ = agent.api().call("agent.reload", Map.of());
      }
      lastRun.begin(System.currentTimeMillis());
      String status = agent.name() + " accepts commands";
      serviceNotifier.ifPresent(service -> service.notifyReady(status, agent::alive));
      return agent;
    } catch (AgentException e) {
      throw new Failure(e);
    }
  }

  /** Reloads the configuration on SIGHUP and logs the result, since a signal has no reply. */
  private static void reload(Agent running) {
    ApiAnswer answer = running.api().call("agent.reload", Map.of());
    Logger log = LoggerFactory.getLogger(AgentProcess.class);
    if (answer.isError()) {
      log.warn("signal=HUP state=refused reason=\"{}\"", answer.text("error"));
    } else {
      log.info("signal=HUP state={}", answer.text("state"));
    }
  }

  private void reportRunning(Agent running) {
    if (!globals.isQuiet()) {
      String name = running.name().text();
      globals
          .terminal()
          .err()
          .println(
              "echofield: %s is running, with its data in %s; see: echofield status -n %s"
                  .formatted(name, loaded.settings().dataDir(), name));
    }
  }

  /** Makes SIGTERM and Ctrl-C stop the node cleanly, with exit code 0. */
  private StopHook stopOnSignal() {
    return StopHook.of(() -> {
      stop();
      Runtime.getRuntime().halt(Exit.OK);
    });
  }

  /** Stops the node. Waits for a start or stop in progress, which must not be interrupted. */
  private synchronized void stop() {
    if (agent != null) {
      serviceNotifier.ifPresent(ServiceNotifier::notifyStopping);
      agent.close();
    }
    lastRun.close();
    serviceNotifier.ifPresent(ServiceNotifier::close);
  }

  /**
   * Reports that the node is running, or stops it if its broker cannot start. Waiting would not fix
   * a port conflict or a read-only folder.
   */
  private void reportRunningOrEnd(
      Agent running, CompletableFuture<?> brokerStart, CompletableFuture<Optional<Throwable>> end) {
    var _ =
        brokerStart.whenComplete((endpoints, thrown) -> {
          Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
          if (cause instanceof BrokerException broker
              && broker.reason() != BrokerException.Reason.FAILED) {
            end.complete(Optional.of(cause));
          } else {
            reportRunning(running);
          }
        });
  }

  private static void endWithStdin(CompletableFuture<Optional<Throwable>> end) {
    Daemons.start(
        "stdin",
        () -> {
          try {
            System.in.transferTo(OutputStream.nullOutputStream());
          } catch (IOException e) {
            // Treat a read error as the end of input.
          }
          end.complete(Optional.empty());
        });
  }

  private static void rethrow(Throwable failure) {
    if (failure instanceof BrokerException broker) {
      throw BrokerCommands.failure(broker);
    }
    throw new Failure(
        Exit.FAILED,
        "the node failed: " + Optional.ofNullable(failure.getMessage()).orElse(failure.toString()),
        "see its log, then start it again",
        failure);
  }
}
