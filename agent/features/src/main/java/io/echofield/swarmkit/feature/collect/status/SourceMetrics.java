package io.echofield.swarmkit.feature.collect.status;

import io.echofield.swarmkit.api.node.MetricFamilies;
import io.echofield.swarmkit.data.delivery.base.ReportedSummaries;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Writes the backlog of each source for Prometheus. Has no side effects. */
public final class SourceMetrics {
  private SourceMetrics() {}

  public static String of(CollectStatus status) {
    List<KnownSource> sources =
        status.sources().stream()
            .filter(source -> source.hasSummary() && !ReportedSummaries.isOfRemovedStation(source))
            .toList();
    Map<Boolean, List<KnownSource>> byHasMessages =
        sources.stream()
            .collect(Collectors.partitioningBy(source -> source.getSummary().hasMessages()));
    return family(
            "waiting_files",
            "Files of a source that have not arrived.",
            byHasMessages.get(false),
            source -> source.getSummary().getWaitingFiles())
        + family(
            "lost_files",
            "Files of a source that are neither on its station nor in the base's folder.",
            byHasMessages.get(false),
            SourceLoss::total)
        + family(
            "waiting_messages",
            "Messages of a source that have not arrived.",
            byHasMessages.get(true),
            source -> source.getSummary().getWaitingFiles())
        + family(
            "dropped_messages",
            "Messages that a source has dropped, or the base's broker has refused.",
            byHasMessages.get(true),
            SourceProblems::droppedMessages)
        + family(
            "waiting_bytes",
            "Bytes of a source that have not arrived.",
            sources,
            source -> source.getSummary().getWaitingBytes())
        + family(
            "oldest_age_seconds",
            "How long the oldest data of a source has waited.",
            sources,
            source -> status.oldestAgeSeconds(source).orElse(0L));
  }

  private static String family(
      String name, String help, List<KnownSource> sources, ToLongFunction<KnownSource> value) {
    MetricFamilies out = new MetricFamilies();
    out.beginFamily("echofield_collect_" + name, help);
    for (KnownSource source : sources) {
      out.sample(
          value.applyAsLong(source), "machine", source.getStation(), "source", source.getSource());
    }
    return out.toString();
  }
}
