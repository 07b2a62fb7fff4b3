package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.DryRuns;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.host.CleanDirectoryHandler;
import io.echofield.swarmkit.remedy.host.CleanableFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The dry-run settings of rules and actions. */
public final class DryRunSettings implements DryRuns {
  private final Settings settings;

  public DryRunSettings(Settings settings) {
    this.settings = settings;
  }

  @Override
  public Optional<RemedyMode> mode(String rule) {
    return Optional.ofNullable(settings.remediation().repairs().modes().get(rule));
  }

  @Override
  public Optional<String> pendingConfirmation(Action action, SortedMap<String, String> parameters) {
    return action.handler().equals(CleanDirectoryHandler.NAME)
        ? CleanableFolder.dryRunReason(parameters, settings.dataDir())
        : Optional.empty();
  }

  /** Returns the problems of active rules with an action that still needs confirmation. */
  public static List<Reason> problems(Settings settings) {
    DryRunSettings dryRuns = new DryRunSettings(settings);
    List<Reason> problems = new ArrayList<>();
    for (Rule rule : settings.remediation().rules()) {
      RemedyMode mode = dryRuns.mode(rule.name()).orElse(settings.remediation().mode());
      if (mode == RemedyMode.OFF || mode == RemedyMode.DRY_RUN) {
        continue;
      }
      for (Action action : settings.remediation().actions()) {
        if (rule.steps().contains(action.name())) {
          dryRuns
              .pendingConfirmation(action, action.fixed())
              .ifPresent(why ->
                  problems.add(
                      ProblemCode.CLEANING_UNCONFIRMED
                          .reason()
                          .with("action", action.name().text())
                          .with("cause", why)));
        }
      }
    }
    return problems;
  }
}
