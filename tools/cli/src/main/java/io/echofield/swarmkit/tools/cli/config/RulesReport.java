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
  private final List<String> inactiveLines = new ArrayList<>();

  private final List<String> activeLines = new ArrayList<>();

  /** Problems that keep a rule from working; {@code dangers} has those that make a rule harmful. */
  private final List<String> warnings = new ArrayList<>();

  private final List<String> dangers = new ArrayList<>();

  /**
   * Evaluates the rules.
   *
   * @param existingWarnings warnings that are printed elsewhere and must not be repeated
   */
  RulesReport(SettingsResult.Loaded loaded, LatestReadings latest, List<String> existingWarnings) {
    this.loaded = loaded;
    this.latest = latest;
    this.sentences = new RuleSentences(loaded.settings());
    this.cleaning = new CleaningDryRun(loaded.settings());
    List<RuleSentences.Explanation> description = sentences.rules();
    for (int i = 0; i < description.size(); i++) {
      add(loaded.settings().remediation().rules().get(i), description.get(i), existingWarnings);
    }
  }

  private void add(
      Rule rule, RuleSentences.Explanation description, List<String> existingWarnings) {
    String location =
        loaded.chosen().get("remediation.rules." + rule.name()).origin().text() + ": ";
    Map<String, Object> row = description.document();
    rows.add(row);
    Optional<RuleEvaluation.Result> now = latest.evaluation().map(readings -> readings.of(rule));
    Optional<Boolean> holds = now.flatMap(RuleEvaluation.Result::holds);
    List<String> lines = holds.orElse(false) ? activeLines : inactiveLines;
    lines.addAll(Paragraph.lines(description.sentence()));
    now.ifPresent(state -> lines.addAll(Paragraph.indentedLines(state.sentence())));
    now.ifPresent(state -> row.put("now", state.text()));
    holds.ifPresent(is -> row.put("holds", is));
    description.warnings().forEach(why -> warnings.add(location + why));
    for (ActionName step : rule.steps().stream().distinct().toList()) {
      Optional<CleaningDryRun.Preview> preview = cleaning.of(step);
      preview.ifPresent(answer -> row.put("cleaning", answer.text()));
      if (preview.filter(CleaningDryRun.Preview::isRefused).isEmpty()) {
        preview.ifPresent(answer -> lines.addAll(Paragraph.indentedLines(answer.text())));
      } else if (existingWarnings.stream().noneMatch(line -> line.contains(preview.get().text()))) {
        warnings.add(location + preview.get().text());
      }
    }
    // Report each danger once: several rules may share the same permissive limit.
    description.dangers().stream()
        .filter(why -> dangers.stream().noneMatch(line -> line.endsWith(": " + why)))
        .forEach(why -> dangers.add(location + why));
  }

  /**
   * Returns a description of each rule, matching rules last, followed by the common limits and
   * mode.
   */
  List<String> lines() {
    List<String> lines = new ArrayList<>(inactiveLines);
    lines.addAll(activeLines);
    sentences.limits().ifPresent(limit -> lines.addAll(Paragraph.lines(limit)));
    sentences.sharedLimit().ifPresent(limit -> lines.addAll(Paragraph.lines(limit)));
    sentences.mode().ifPresent(mode -> lines.addAll(Paragraph.lines(mode)));
    if (!rows.isEmpty() && !latest.note().isEmpty()) {
      lines.addAll(Paragraph.lines(latest.note()));
    }
    return lines;
  }

  /** Returns the warnings about the rules, with the most severe last. */
  List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    all.addAll(dangers);
    return all;
  }

  void addTo(Map<String, Object> document) {
    document.put("rules", rows);
    sentences.sharedLimit().ifPresent(limit -> document.put("limit", limit));
    sentences.mode().ifPresent(mode -> document.put("mode", mode));
    latest.sourceNode().ifPresent(node -> document.put("readings_of", node));
  }
}
