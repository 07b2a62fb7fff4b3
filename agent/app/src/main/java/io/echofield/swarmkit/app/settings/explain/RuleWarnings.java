package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.plugins.Plugins;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Finds mistakes that prevent a rule from firing or from having an effect. */
final class RuleWarnings {
  private final Plugins plugins;
  private final Set<String> readingNames;

  /** The reading prefixes of checks that define their own reading names. */
  private final Set<String> customPrefixes = new TreeSet<>();

  /** Names of the disk checks, including the built-in {@code disk}. */
  private final Set<String> disks = new TreeSet<>(Set.of("disk"));

  /** Creates a checker for rules on a machine with these health checks. */
  RuleWarnings(List<NamedCheck> checks, HealthyReadings healthy, Plugins plugins) {
    this.plugins = plugins;
    this.readingNames = healthy.names();
    for (NamedCheck check : checks) {
      if (check.subject().kind().equals("disk")) {
        disks.add(check.name());
      }
      if (HealthyReadings.hasCustomReadings(check)) {
        customPrefixes.add(check.name() + "_");
      }
    }
  }

  /**
   * Returns one line for each problem.
   *
   * @param steps the actions of the rule that are known
   */
  List<String> of(Rule rule, List<Action> steps) {
    List<String> lines = missingReadings(rule);
    Set<ActionName> known = new TreeSet<>();
    steps.forEach(action -> known.add(action.name()));
    rule.steps().stream()
        .filter(step -> !known.contains(step))
        .map(step -> "no action `" + step + "`; " + String.join("; ", plugins.describeSkipped()))
        .forEach(lines::add);
    lines.addAll(earlyStopWarnings(rule, steps));
    return lines;
  }

  /**
   * Returns a warning for each reading that no check provides. It is not an error, because the
   * checks of plugins are unknown here.
   */
  private List<String> missingReadings(Rule rule) {
    List<String> lines = new ArrayList<>();
    for (Term term : rule.terms()) {
      String name = term.reading();
      if (!readingNames.contains(name) && customPrefixes.stream().noneMatch(name::startsWith)) {
        String never =
            plugins.hasAny()
                ? "`; unless a plugin does, this rule never fires; "
                : "`, so this rule never fires; ";
        lines.add("no check reports `" + name + never + adviceFor(name));
      }
    }
    return lines;
  }

  private String adviceFor(String name) {
    if (name.equals("cpu")) {
      return "CPU usage is `cpu_pct`";
    }
    String nearest =
        Wording.correctionFor(name, readingNames)
            .map(near -> "the nearest is `" + near + "`")
            .orElse("");
    if (!name.endsWith(Term.UP)) {
      return nearest.isEmpty() ? "echofield health run shows all readings" : nearest;
    }
    String check = name.substring(0, name.length() - Term.UP.length());
    return (nearest.isEmpty() ? "" : nearest + "; or ")
        + "add "
        + check
        + " to health.checks.service, reach, disk or plugin";
  }

  /**
   * Returns a warning for each term that is still true when a cleaning action reaches its {@code
   * until} target.
   */
  private List<String> earlyStopWarnings(Rule rule, List<Action> steps) {
    List<String> lines = new ArrayList<>();
    for (Action action : steps) {
      if (!action.handler().equals(ActionCatalog.CLEAN_DIRECTORY)) {
        continue;
      }
      Optional<String> until =
          Optional.ofNullable(ActionText.effectiveParameters(action).get("until"))
              .filter(text -> text.matches("[0-9]{1,3}"));
      for (Term term : until.isPresent() ? rule.terms() : List.<Term>of()) {
        OptionalLong valueAtTarget = reading(term.reading(), Long.parseLong(until.orElseThrow()));
        if (valueAtTarget.isPresent()
            && term.comparison().holds(valueAtTarget.getAsLong(), term.thresholdMilli())) {
          lines.add(
              "`until: "
                  + until.get()
                  + "` ends the cleaning while `"
                  + term.text()
                  + "` still holds, so it may delete nothing; raise the `until` target");
        }
      }
    }
    return lines;
  }

  /**
   * Returns a disk reading's value at the given percentage of free space; empty for other readings.
   */
  private OptionalLong reading(String name, long freePercent) {
    if (disks.stream().anyMatch(disk -> name.equals(disk + "_free_pct"))) {
      return OptionalLong.of(freePercent * 1_000);
    }
    return disks.stream().anyMatch(disk -> name.equals(disk + "_pct"))
        ? OptionalLong.of((100 - freePercent) * 1_000)
        : OptionalLong.empty();
  }
}
