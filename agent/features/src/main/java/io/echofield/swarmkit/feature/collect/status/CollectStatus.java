package io.echofield.swarmkit.feature.collect.status;

import io.echofield.swarmkit.api.problem.ReadingReasons;
import io.echofield.swarmkit.core.health.CollectReading;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.RowStatus;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node knows about sources at one moment, and the readings and problems that follow.
 *
 * @param own the node's own sources; those of a stopped node have no summary
 * @param received the sources that report to this node
 * @param removed the stations that are no longer members
 * @param acknowledged how much of each loss was acknowledged
 */
public record CollectStatus(
    String self,
    boolean openSwarm,
    Map<SourceSetting, KnownSource> own,
    List<KnownSource> received,
    long nowMillis,
    Set<String> removed,
    Map<SourceLoss, LossExtent> acknowledged) {
  /** Half of a health report stays free for other readings. */
  private static final int READINGS_MAX = HealthReport.READINGS_MAX / 2;

  /** A refused source retries at least hourly, so an older refusal says nothing about the disk. */
  private static final long REFUSAL_VALID_MILLIS = 2 * 3_600_000;

  /** How long a removed source is listed for its dropped messages, which no {@code ack} ends. */
  private static final long RETIRED_DROPS_MILLIS = TimeUnit.DAYS.toMillis(30);

  private static final Map<CollectHold, CollectReading> RECEIVER_READINGS =
      Map.of(
          CollectHold.RECEIVER_FULL,
          CollectReading.RECEIVER_FULL,
          CollectHold.RECEIVER_FAILED,
          CollectReading.RECEIVER_FAILED,
          CollectHold.NOT_PUBLISHED,
          CollectReading.NOT_PUBLISHED);

  /** Creates a status without removals and acknowledgements, which only the ledger knows. */
  public CollectStatus(
      String self,
      boolean openSwarm,
      Map<SourceSetting, KnownSource> own,
      List<KnownSource> received,
      long nowMillis) {
    this(self, openSwarm, own, received, nowMillis, Set.of(), Map.of());
  }

  /** Returns a copy that knows the names of the members, and the acknowledgements. */
  public CollectStatus withLedger(Set<String> members, Map<SourceLoss, LossExtent> extents) {
    Set<String> others =
        Stream.concat(received.stream(), sources().stream())
            .map(KnownSource::getStation)
            .filter(name -> !members.contains(name))
            .collect(Collectors.toSet());
    return new CollectStatus(self, openSwarm, own, received, nowMillis, others, extents);
  }

  public List<SourceLoss> losses() {
    return sources().stream().flatMap(source -> SourceLoss.of(source).stream()).toList();
  }

  /** Whether a loss is a problem. */
  public boolean isOpen(SourceLoss loss) {
    return !loss.provisional()
        && !removed.contains(loss.key().station())
        && !isAcknowledged(loss, loss.extent());
  }

  boolean isAcknowledged(SourceLoss loss, LossExtent extent) {
    return acknowledged.containsKey(loss) && acknowledged.get(loss).covers(extent);
  }

  /** Returns each source once, although a base may also report to itself. */
  public List<KnownSource> sources() {
    Map<List<String>, KnownSource> all = new LinkedHashMap<>();
    received.stream()
        .filter(source ->
            !source.getRetired() || !SourceLoss.of(source).isEmpty() || showsDrops(source))
        .forEach(source -> all.put(List.of(source.getStation(), source.getSource()), source));
    for (KnownSource source : own.values()) {
      all.merge(
          List.of(self, source.getSource()),
          source.toBuilder().setStation(self).setReported(nowMillis).build(),
          (stored, current) ->
              current.toBuilder()
                  .setLastArrival(stored.getLastArrival())
                  .setFoundFiles(stored.getFoundFiles())
                  .addAllForgotten(stored.getForgottenList())
                  .setForgottenDrops(stored.getForgottenDrops())
                  .setUnreturned(stored.getUnreturned())
                  .setRows(stored.getRows())
                  .build());
    }
    return List.copyOf(all.values());
  }

  /** Returns the received sources, those of removed stations as they were at their removal. */
  public List<KnownSource> lastReceived() {
    return received.stream()
        .map(source -> isOfRemovedStation(source) ? source.getAtRemoval() : source)
        .toList();
  }

  boolean isOfRemovedStation(KnownSource source) {
    return source.hasAtRemoval() && removed.contains(source.getStation());
  }

  /** Whether a removed source still has a row. */
  boolean listsRetired(KnownSource source) {
    return showsDrops(source) || SourceLoss.of(source).stream().anyMatch(this::isOpen);
  }

  private boolean showsDrops(KnownSource retired) {
    return SourceProblems.droppedMessages(retired) > 0
        && Math.abs(nowMillis - retired.getReported()) < RETIRED_DROPS_MILLIS;
  }

  Map<CollectReading, String> problemsOf(KnownSource source) {
    return openSwarm ? Map.of(CollectReading.NO_BASE, "") : SourceProblems.of(source);
  }

  /** Returns for how long the oldest data of a source has waited; empty if none waits. */
  Optional<Long> oldestAgeSeconds(KnownSource source) {
    long sinceReport = Math.max(0, nowMillis - source.getReported()) / 1_000;
    return source.getSummary().getWaitingFiles() == 0
        ? Optional.empty()
        : Optional.of(source.getSummary().getOldestAgeSeconds() + sinceReport);
  }

  private Map<CollectReading, String> receiverProblems() {
    Map<CollectReading, String> found = new EnumMap<>(CollectReading.class);
    for (KnownSource source : received) {
      if (source.getRetired()) {
        continue;
      }
      if (RECEIVER_READINGS.containsKey(source.getHold())
          && Math.abs(nowMillis - source.getReported()) < REFUSAL_VALID_MILLIS) {
        found.put(RECEIVER_READINGS.get(source.getHold()), SourceProblems.holdDetail(source));
      }
      RowStatus rows = SourceProblems.rows(source);
      if (!rows.getFailure().isEmpty()) {
        found.put(CollectReading.NOT_STORED, rows.getFailure());
      } else if (!rows.getWarning().isEmpty()) {
        found.put(CollectReading.LITTLE_ROOM, rows.getWarning());
      }
      if (source.getRefusedMessages() > 0
          && Math.abs(nowMillis - source.getLastRefusal()) < REFUSAL_VALID_MILLIS) {
        found.put(
            CollectReading.REFUSED,
            source.getRefusedMessages() + " of " + source.getStation() + "/" + source.getSource());
      }
    }
    return found;
  }

  /** Returns this node's readings. If there are too many, each source keeps its first. */
  public List<Reading> readings() {
    List<Reading> first = new ArrayList<>();
    List<Reading> further = new ArrayList<>();
    receiverProblems().keySet().forEach(kind -> first.add(kind.of(CollectReading.RECEIVER)));
    for (KnownSource source : own.values()) {
      List<Reading> all =
          problemsOf(source).keySet().stream().map(kind -> kind.of(source.getSource())).toList();
      all.stream().limit(1).forEach(first::add);
      all.stream().skip(1).forEach(further::add);
    }
    return Stream.concat(first.stream(), further.stream()).limit(READINGS_MAX).toList();
  }

  /**
   * Returns the open losses, and the problems of readings with the causes and paths that readings
   * cannot carry.
   */
  public List<Reason> problems(String collectedFolder) {
    List<Reason> found = new ArrayList<>();
    receiverProblems()
        .forEach((kind, detail) ->
            found.add(
                reason(self, CollectReading.RECEIVER, kind, detail)
                    .with("folder", ShellWord.of(collectedFolder))));
    for (KnownSource source : received) {
      problemsOf(source)
          .forEach((kind, detail) ->
              found.add(reason(source.getStation(), source.getSource(), kind, detail)));
    }
    own.forEach((source, state) ->
        problemsOf(state)
            .forEach((kind, detail) ->
                found.add(withFolder(reason(self, source.name(), kind, detail), source))));
    losses().stream().filter(this::isOpen).map(SourceLoss::problem).forEach(found::add);
    return found;
  }

  private Reason reason(String node, String source, CollectReading kind, String detail) {
    Reason reason = ReadingReasons.of(node, kind.of(source)).with("cause", detail);
    // The detail comes from a station, and must not become an option of the command.
    return kind == CollectReading.NOT_MOUNTED && detail.startsWith("/")
        ? reason.with("mount", ShellWord.of(detail)).with("type_on", node.equals(self) ? "" : node)
        : reason;
  }

  private static Reason withFolder(Reason reason, SourceSetting setting) {
    if (!(setting instanceof FolderSetting source)) {
      return reason;
    }
    String folder = ShellWord.of(source.folder());
    return reason
        .with("folder", folder)
        .with(source.deletion().isPresent() ? "write_folder" : "read_folder", folder)
        .with("user", ShellWord.of(System.getProperty("user.name")));
  }
}
