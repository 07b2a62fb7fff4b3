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

/** Gives an action to the process with root's rights if it needs them and this one lacks them. */
public final class RootActions {
  /** These change the machine itself, so only root can do them. */
  private static final List<String> OF_ROOT =
      List.of(RestartHandler.NAME, PowerHandler.REBOOT, PowerHandler.POWEROFF);

  private static final List<String> POWER = List.of(PowerHandler.REBOOT, PowerHandler.POWEROFF);

  private static final String NO_WAY =
      "it needs root's rights; see \"Actions that need root\" in install.md";
  private static final long LOOK_SECONDS_MAX = 5;

  private final Mounts mounts;
  private final AllServices all;

  /**
   * @param mounts knows which disk folders were on; the other process does not live long enough
   */
  public RootActions(Settings settings, Mounts mounts) {
    this.all = new AllServices(settings);
    this.mounts = mounts;
  }

  /** Whether an action needs root's rights, by its nature or because its setting says so. */
  public static boolean needsRoot(Action action) {
    return OF_ROOT.contains(action.handler()) || ProgramHandler.isAsRoot(action.fixed());
  }

  /** Whether this process gives an action to root's. */
  public static boolean isHandedOver(Action action) {
    return needsRoot(action) && !ThisUser.isRoot();
  }

  /** Returns why this process cannot run an action, with what to do; empty if it can. */
  public static Optional<String> obstacle(Action action) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LOOK_SECONDS_MAX);
    if (!isHandedOver(action)) {
      return Optional.empty();
    } else if (RootCall.find(deadline).isEmpty()) {
      return Optional.of(NO_WAY);
    }
    try {
      RootFiles.check(RootSetup.CONFIG);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * Returns what runs an action.
   *
   * @param job for which it runs
   * @param plain runs it with the rights of this process
   */
  public RemediationHandler handler(Action action, Job.RunRemedy job, RemediationHandler plain) {
    RemediationHandler local =
        action.handler().equals(RestartHandler.NAME) ? checked(action, job, plain) : plain;
    if (!isHandedOver(action)) {
      return local;
    }
    return (parameters, dryRun, deadlineNanos) -> {
      if (dryRun) {
        // Only root may see what such an action names.
        return ProgramHandler.isAsRoot(action.fixed())
            ? "would run " + action.name() + " as root"
            : local.run(parameters, true, deadlineNanos);
      }
      Optional<Path> missing =
          Optional.ofNullable(action.fixed().get("path")).map(Path::of).flatMap(mounts::missing);
      if (missing.isPresent()) {
        throw new RemedyException(FailureText.notCleaned("", missing.get() + " is not mounted"));
      }
      Optional<RootCall> call = RootCall.find(deadlineNanos);
      if (call.isPresent()) {
        String request = request(action, job, parameters).text();
        return RootResults.orGuardResult(
            Path.of("/"), job, () -> read(call.get().ask(request, deadlineNanos), action));
      }
      if (OF_ROOT.contains(action.handler())) {
        return withoutRoot(local, parameters, deadlineNanos);
      }
      throw RemedyException.untried(NO_WAY);
    };
  }

  /** Without root's process, this one decides what {@code repairs=*} covers. */
  private RemediationHandler checked(Action action, Job.RunRemedy job, RemediationHandler restart) {
    return (parameters, dryRun, deadlineNanos) -> {
      Action unused = dryRun ? action : all.check(action, parameters, job.order(), deadlineNanos);
      return restart.run(parameters, dryRun, deadlineNanos);
    };
  }

  private static String read(String answer, Action action) throws RemedyException {
    // A reboot may end the other process before it answers.
    return answer.isEmpty() && POWER.contains(action.handler())
        ? "asked for " + action.handler()
        : RootAnswer.read(answer);
  }

  /** Some systems let other users do it, such as members of the group docker. */
  private static String withoutRoot(
      RemediationHandler local, SortedMap<String, String> parameters, long deadlineNanos)
      throws RemedyException {
    try {
      return local.run(parameters, false, deadlineNanos);
    } catch (RemedyException e) {
      throw e.isUntried() ? e : new RemedyException(e.getMessage() + "; " + NO_WAY, e);
    }
  }

  private RootRequest request(
      Action action, Job.RunRemedy job, SortedMap<String, String> parameters) {
    SortedMap<String, String> values = new TreeMap<>(parameters);
    if (job.order() || !action.handler().equals(RestartHandler.NAME) || !all.lacks(action.name())) {
      values.keySet().removeAll(action.fixed().keySet());
    }
    return new RootRequest(
        action.name(), job.order(), job.parallel(), values, Optional.of(Attempt.of(job)));
  }

  /** Checks that root's process answers. */
  public static void probe(long deadlineNanos) throws RemedyException {
    String unused = RootCall.askNow(RootProcess.PROBE, deadlineNanos);
  }
}
