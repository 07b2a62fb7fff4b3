package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.machine.network.Interfaces;
import io.echofield.swarmkit.machine.service.Service;
import io.echofield.swarmkit.machine.service.ServiceLog;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.ReportTexts;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Restarts a service or a network interface of this machine (parameter "service"). */
public final class RestartHandler implements RemediationHandler {
  public static final String NAME = "restart";

  private final Services services;
  private final Interfaces interfaces;
  private final Consumer<String> beforeRestart;

  public RestartHandler(Services services, Interfaces interfaces, Consumer<String> beforeRestart) {
    this.services = services;
    this.interfaces = interfaces;
    this.beforeRestart = beforeRestart;
  }

  public RestartHandler(Services services, Interfaces interfaces) {
    this(services, interfaces, name -> {});
  }

  /** Returns a handler that reports the service's state and last log lines before restarting it. */
  public RestartHandler withReporter(Consumer<String> report) {
    return new RestartHandler(
        services, interfaces, name -> report.accept(new ServiceLog(Path.of("/")).report(name)));
  }

  @Override
  public String run(SortedMap<String, String> parameters, boolean dryRun, long deadlineNanos)
      throws RemedyException {
    Parameters.rejectUnknown(parameters, "service");
    String name = Parameters.required(parameters, "service");
    boolean isInterface = interfaces.exists(name);
    String kind = isInterface ? "interface" : kind(name, deadlineNanos);
    if (dryRun) {
      return OneLine.result("would restart " + name + " (" + kind + ")");
    }
    if (!isInterface) {
      beforeRestart.accept(name);
    }
    String outcome =
        isInterface
            ? MachineCall.runWithin(deadlineNanos, end -> interfaces.restart(name, end))
            : describeProcess(
                MachineCall.runWithin(deadlineNanos, end -> services.restart(name, end)));
    return OneLine.result(ReportTexts.restarted(name) + " (" + kind + "), " + outcome);
  }

  private String kind(String name, long deadlineNanos) throws RemedyException {
    Optional<Service> service =
        MachineCall.runWithin(deadlineNanos, end -> services.status(name, end));
    return service
        .map(found -> found.kind().displayName())
        .orElseThrow(() ->
            RemedyException.untried(
                OneLine.result(
                    "cannot find "
                        + name
                        + ": no unit, init script, container or network interface")));
  }

  private static String describeProcess(Services.RestartResult restarted) {
    Service now = restarted.service();
    String process = now.pids().isEmpty() ? now.reason() : "process " + now.pids().getFirst();
    return restarted.remark().isEmpty() ? process : process + "; " + restarted.remark();
  }
}
