package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.node.HealthExplanation.Trouble;
import io.echofield.swarmkit.api.rule.PeerRepairCounts;
import io.echofield.swarmkit.api.rule.RuleReasons;
import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.heal.Turn;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Explains why this node is unhealthy, and what its rules do about it. Called on the driver thread.
 */
final class HealthReasons {
  /** Descriptions of the readings that report repair activity, by reading name. */
  static final Map<String, String> REPAIR_READING_HELP =
      Map.of(
          Turn.READING,
          "this node is repairing itself, so other nodes postpone their repairs",
          "repairs_week",
          "one rule repaired the same problem this many times in the last week");

  private final SwarmNode node;
  private final long nowMillis;
  private final PeerRepairCounts peerRepairs;
  private final RuleReasons ruleReasons;

  HealthReasons(SwarmNode node, long nowMillis, PeerRepairCounts peerRepairs) {
    this.node = node;
    this.nowMillis = nowMillis;
    this.peerRepairs = peerRepairs;
    this.ruleReasons = new RuleReasons(node, nowMillis);
  }

  /** Builds the answer to {@code why.health}, given this node's name and state. */
  HealthExplanation explain(String name, String state) {
    List<Trouble> troubles = readingsToExplain().values().stream().map(this::row).toList();
    return new HealthExplanation(
        name, state, troubles, node.checkErrors(), MessageCatalog.of(ruleReasons.weeklySummary()));
  }

  /** Returns the readings and details of this node by name, with the reported state if any. */
  static SortedMap<String, Reading> readings(SwarmNode node) {
    SortedMap<String, Reading> all = new TreeMap<>();
    Findings found = node.findings();
    Stream.concat(
            Stream.concat(found.details().stream(), found.readings().stream()),
            node.report().map(HealthReport::readings).orElse(List.of()).stream())
        .forEach(reading -> all.put(reading.name(), reading));
    return all;
  }

  /** Returns the unhealthy readings, and those on which a rule is about to act. */
  private SortedMap<String, Reading> readingsToExplain() {
    SortedMap<String, Reading> all = readings(node);
    all.values()
        .removeIf(reading ->
            reading.state() == HealthState.OK
                && watchers(reading).stream().noneMatch(this::shouldReport));
    return all;
  }

  private boolean shouldReport(Episode episode) {
    return episode.phase() != Phase.CALM
        || episode.isConditionTrue()
        || ruleReasons.frequentRepairs(episode).isPresent();
  }

  /** Returns the rules that watch this reading. */
  private List<Episode> watchers(Reading reading) {
    return node.healer().episodes().stream()
        .filter(episode -> episode.rule().trouble().reading().equals(reading.name()))
        .toList();
  }

  private Trouble row(Reading reading) {
    if (REPAIR_READING_HELP.containsKey(reading.name())) {
      return new Trouble(
          ReadingRow.of(reading, REPAIR_READING_HELP),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }
    return new Trouble(
        ReadingRow.of(reading, node.findings().reasons()),
        Optional.of(watchers(reading).stream().map(this::rule).toList()),
        Optional.of(peerRepairs.lines(reading.name(), node, nowMillis)),
        Optional.empty());
  }

  private HealthExplanation.Watcher rule(Episode episode) {
    Reason reason = ruleReasons.of(episode);
    return new HealthExplanation.Watcher(
        episode.rule().text(),
        episode.phase().word(),
        episode.task().map(Object::toString),
        ReasonParts.shortMessage(reason),
        ReasonParts.of(reason),
        ruleReasons.actionOutcomes(episode).stream().map(MessageCatalog::of).toList(),
        ruleReasons.frequentRepairs(episode).map(ReasonParts::shortMessage),
        ReasonParts.part(reason, "next").orElse(MessageCatalog.of(reason, MessageCatalog.COMMAND)));
  }
}
