package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.machine.RootFiles;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.mount.Mounts;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.host.PowerHandler;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import io.echofield.swarmkit.remedy.host.RestartHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Delegates actions that need root privileges to the root process, unless this process runs as
 * root.
 */
public final class RootActions {
  /** The handlers that change the machine itself and therefore need root. */
  private static final List<String> ROOT_HANDLERS =
      List.of(RestartHandler.NAME, PowerHandler.REBOOT, PowerHandler.POWEROFF);

  private static final List<String> POWER_HANDLERS =
      List.of(PowerHandler.REBOOT, PowerHandler.POWEROFF);

  private static final String NEEDS_ROOT_MESSAGE =
      "it needs root privileges; see \"Actions that need root\" in install.md";
  private static final long PROBE_SECONDS_MAX = 5;

  private final Mounts mounts;
  private final AllServices allServices;

  /**
   * @param mounts remembers which disk each folder was on; the root process is too short-lived to
   *     do so
   */
  public RootActions(Settings settings, Mounts mounts) {
    this.allServices = new AllServices(settings);
    this.mounts = mounts;
  }

  /**
   * Returns whether an action needs root privileges, because of its handler or its configuration.
   */
  public static boolean needsRoot(Action action) {
    return ROOT_HANDLERS.contains(action.handler()) || ProgramHandler.isAsRoot(action.fixed());
  }

  /** Returns whether this process delegates the action to the root process. */
  public static boolean isDelegated(Action action) {
    return needsRoot(action) && !ThisUser.isRoot();
  }

  /**
   * Returns why this process cannot run an action and how to fix that; empty if the action is
   * available.
   */
  public static Optional<String> unavailableReason(Action action) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PROBE_SECONDS_MAX);
    if (!isDelegated(action)) {
      return Optional.empty();
    } else if (RootCall.find(deadline).isEmpty()) {
      return Optional.of(NEEDS_ROOT_MESSAGE);
    }
    try {
      RootFiles.check(RootSetup.CONFIG);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * Returns the handler that runs an action, as root if necessary.
   *
   * @param job the job that the action belongs to
   * @param unprivileged the handler that runs the action with this process's privileges
   */
  public RemediationHandler handler(
      Action action, Job.RunAction job, RemediationHandler unprivileged) {
    RemediationHandler local =
        action.handler().equals(RestartHandler.NAME)
            ? withServiceCheck(action, job, unprivileged)
            : unprivileged;
    if (!isDelegated(action)) {
      return local;
    }
    return (parameters, dryRun, deadlineNanos) -> {
      if (dryRun) {
        // A dry run cannot inspect the files of an as-root action, which only root may be able to
        // read.
        return ProgramHandler.isAsRoot(action.fixed())
            ? "would run " + action.name() + " as root"
            : local.run(parameters, true, deadlineNanos);
      }
      Optional<Path> missing =
          Optional.ofNullable(action.fixed().get("path"))
              .map(Path::of)
              .flatMap(mounts::findMissingMount);
      if (missing.isPresent()) {
        throw new RemedyException(FailureText.notCleaned("", missing.get() + " is not mounted"));
      }
      Optional<RootCall> call = RootCall.find(deadlineNanos);
      if (call.isPresent()) {
        String request = request(action, job, parameters).text();
        return RootResults.orGuardResult(
            Path.of("/"), job, () -> read(call.get().send(request, deadlineNanos), action));
      }
      if (ROOT_HANDLERS.contains(action.handler())) {
        return runUnprivileged(local, parameters, deadlineNanos);
      }
      throw RemedyException.untried(NEEDS_ROOT_MESSAGE);
    };
  }

  /**
   * Wraps a restart handler with the {@code repairs=*} check, for restarts that do not go through
   * the root process.
   */
  private RemediationHandler withServiceCheck(
      Action action, Job.RunAction job, RemediationHandler restart) {
    return (parameters, dryRun, deadlineNanos) -> {
      var _ = dryRun ? action : allServices.check(action, parameters, job.order(), deadlineNanos);
      return restart.run(parameters, dryRun, deadlineNanos);
    };
  }

  private static String read(String answer, Action action) throws RemedyException {
    // A reboot may end the root process before it answers.
    return answer.isEmpty() && POWER_HANDLERS.contains(action.handler())
        ? "asked for " + action.handler()
        : RootAnswer.read(answer);
  }

  /**
   * Tries the action without root. Some systems allow that, for example to members of the docker
   * group.
   */
  private static String runUnprivileged(
      RemediationHandler local, SortedMap<String, String> parameters, long deadlineNanos)
      throws RemedyException {
    try {
      return local.run(parameters, false, deadlineNanos);
    } catch (RemedyException e) {
      throw e.isUntried() ? e : new RemedyException(e.getMessage() + "; " + NEEDS_ROOT_MESSAGE, e);
    }
  }

  private RootRequest request(
      Action action, Job.RunAction job, SortedMap<String, String> parameters) {
    SortedMap<String, String> values = new TreeMap<>(parameters);
    if (job.order()
        || !action.handler().equals(RestartHandler.NAME)
        || !allServices.isUnknownToRoot(action.name())) {
      values.keySet().removeAll(action.fixed().keySet());
    }
    return new RootRequest(
        action.name(), job.order(), job.parallel(), values, Optional.of(Attempt.of(job)));
  }

  /** Checks that the root process responds. */
  public static void probe(long deadlineNanos) throws RemedyException {
    var _ = RootCall.sendControlRequest(RootProcess.PROBE, deadlineNanos);
  }
}
