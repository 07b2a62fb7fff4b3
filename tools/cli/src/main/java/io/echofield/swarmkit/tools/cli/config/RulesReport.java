package io.echofield.swarmkit.tools.cli.config;

import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.settings.explain.CleaningDryRun;
import io.echofield.swarmkit.app.settings.explain.RuleEvaluation;
import io.echofield.swarmkit.app.settings.explain.RuleSentences;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.tools.show.Paragraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes the rules of a configuration, and what they would do now. */
final class RulesReport {
  private final SettingsResult.Loaded loaded;
  private final LatestReadings latest;
  private final RuleSentences sentences;
  private final CleaningDryRun cleaning;

  private final List<Object> rows = new ArrayList<>();

  /** Output lines for rules that do not currently match; {@code acting} has those that do. */
  private final List<String> calm = new ArrayList<>();

  private final List<String> acting = new ArrayList<>();

  /** Problems that keep a rule from working; {@code dangers} has those that make a rule harmful. */
  private final List<String> warnings = new ArrayList<>();

  private final List<String> dangers = new ArrayList<>();

  /**
   * Evaluates the rules.
   *
   * @param known warnings that are printed elsewhere and must not be repeated
   */
  RulesReport(SettingsResult.Loaded loaded, LatestReadings latest, List<String> known) {
    this.loaded = loaded;
    this.latest = latest;
    this.sentences = new RuleSentences(loaded.settings());
    this.cleaning = new CleaningDryRun(loaded.settings());
    List<RuleSentences.Explanation> told = sentences.rules();
    for (int i = 0; i < told.size(); i++) {
      add(loaded.settings().remediation().rules().get(i), told.get(i), known);
    }
  }

  private void add(Rule rule, RuleSentences.Explanation told, List<String> known) {
    String at = loaded.chosen().get("remediation.rules." + rule.name()).origin().text() + ": ";
    Map<String, Object> row = told.document();
    rows.add(row);
    Optional<RuleEvaluation.Result> now = latest.now().map(readings -> readings.of(rule));
    Optional<Boolean> holds = now.flatMap(RuleEvaluation.Result::holds);
    List<String> lines = holds.orElse(false) ? acting : calm;
    lines.addAll(Paragraph.lines(told.sentence()));
    now.ifPresent(state -> lines.addAll(Paragraph.below(state.sentence())));
    now.ifPresent(state -> row.put("now", state.text()));
    holds.ifPresent(is -> row.put("holds", is));
    told.warnings().forEach(why -> warnings.add(at + why));
    for (ActionName step : rule.steps().stream().distinct().toList()) {
      Optional<CleaningDryRun.Preview> would = cleaning.of(step);
      would.ifPresent(answer -> row.put("cleaning", answer.text()));
      if (would.filter(CleaningDryRun.Preview::isRefused).isEmpty()) {
        would.ifPresent(answer -> lines.addAll(Paragraph.below(answer.text())));
      } else if (known.stream().noneMatch(line -> line.contains(would.get().text()))) {
        warnings.add(at + would.get().text());
      }
    }
    // Report each danger once: several rules may share the same permissive limit.
    told.dangers().stream()
        .filter(why -> dangers.stream().noneMatch(line -> line.endsWith(": " + why)))
        .forEach(why -> dangers.add(at + why));
  }

  /**
   * Returns a description of each rule, matching rules last, followed by the common limits and
   * mode.
   */
  List<String> lines() {
    List<String> lines = new ArrayList<>(calm);
    lines.addAll(acting);
    sentences.limits().ifPresent(limit -> lines.addAll(Paragraph.lines(limit)));
    sentences.sharedLimit().ifPresent(limit -> lines.addAll(Paragraph.lines(limit)));
    sentences.mode().ifPresent(mode -> lines.addAll(Paragraph.lines(mode)));
    if (!rows.isEmpty() && !latest.line().isEmpty()) {
      lines.addAll(Paragraph.lines(latest.line()));
    }
    return lines;
  }

  /** Returns what is wrong with the rules, the worst last. */
  List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    all.addAll(dangers);
    return all;
  }

  void put(Map<String, Object> document) {
    document.put("rules", rows);
    sentences.sharedLimit().ifPresent(limit -> document.put("limit", limit));
    sentences.mode().ifPresent(mode -> document.put("mode", mode));
    latest.from().ifPresent(node -> document.put("readings_of", node));
  }
}
