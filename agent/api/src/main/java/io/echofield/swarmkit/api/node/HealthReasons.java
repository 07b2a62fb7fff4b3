package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.Row;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Explains why this node is unwell, and what its rules do about it. Called on the node's thread.
 */
final class HealthReasons {
  /** Readings about the repairs themselves, with their meaning. */
  static final Map<String, String> OF_REPAIRS =
      Map.of(
          Turn.READING,
          "this node is repairing itself, so other nodes postpone their repairs",
          "repairs_week",
          "one rule repaired the same problem this many times in the last week");

  private final SwarmNode node;
  private final long nowMillis;
  private final PeerRepairCounts elsewhere;
  private final RuleReasons progress;

  HealthReasons(SwarmNode node, long nowMillis, PeerRepairCounts elsewhere) {
    this.node = node;
    this.nowMillis = nowMillis;
    this.elsewhere = elsewhere;
    this.progress = new RuleReasons(node, nowMillis);
  }

  /** Adds the problems, faults and repairs to a document. */
  void put(Map<String, Object> document) {
    document.put("troubles", troubles().values().stream().map(this::row).toList());
    document.put("faults", node.faults());
    document.put("week", MessageCatalog.of(progress.week()));
  }

  /** Returns the unwell readings, and those on which a rule is about to act. */
  private SortedMap<String, Reading> troubles() {
    SortedMap<String, Reading> all = new TreeMap<>();
    Findings found = node.found();
    Stream.concat(
            Stream.concat(found.details().stream(), found.readings().stream()),
            node.report().map(HealthReport::readings).orElse(List.of()).stream())
        .forEach(reading -> all.put(reading.name(), reading));
    all.values()
        .removeIf(
            reading ->
                reading.state() == HealthState.OK
                    && watchers(reading).stream().noneMatch(this::isWorthTelling));
    return all;
  }

  private boolean isWorthTelling(Episode episode) {
    return episode.phase() != Phase.CALM
        || episode.holdsNow()
        || progress.often(episode).isPresent();
  }

  /** Returns the rules that watch this reading. */
  private List<Episode> watchers(Reading reading) {
    return node.healer().episodes().stream()
        .filter(episode -> episode.rule().trouble().reading().equals(reading.name()))
        .toList();
  }

  private Row row(Reading reading) {
    Row row = ReadingDocuments.row(reading, node.found());
    return OF_REPAIRS.containsKey(reading.name())
        ? row.with("reason", OF_REPAIRS.get(reading.name()))
        : row.with("rules", watchers(reading).stream().map(this::rule).toList())
            .with("elsewhere", elsewhere.lines(reading.name(), node, nowMillis));
  }

  private Row rule(Episode episode) {
    Reason reason = progress.of(episode);
    Row rule =
        new Row()
            .with("rule", episode.rule().text())
            .with("phase", episode.phase().word())
            .with("task", episode.task().map(Object::toString))
            .with("text", ReasonParts.brief(reason));
    ReasonParts.put(rule, reason);
    return rule.with("tried", progress.tried(episode).stream().map(MessageCatalog::of).toList())
        .with("often", progress.often(episode).map(ReasonParts::brief))
        .with("next", MessageCatalog.of(reason, MessageCatalog.COMMAND))
        .withSaid("next", MessageCatalog.of(reason, "next"));
  }
}
