package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The answer of {@code health.show} and {@code health run}. Score and time are missing until the
 * node has reported.
 *
 * @param faults the checks that failed; only available for the local node
 */
public record NodeHealth(
    String node,
    String state,
    Optional<Integer> score,
    Optional<String> time,
    Optional<Readings> measured,
    Optional<Long> uptimeS,
    Optional<String> reason,
    Optional<List<String>> faults)
    implements Inlined {

  /** The readings of a report, and the details that only the node itself knows. */
  public record Readings(List<ReadingRow> readings, Optional<List<ReadingRow>> details)
      implements Inlined {
    /** Returns this machine's readings with their reasons. */
    public static Readings own(List<Reading> readings, Findings found) {
      List<String> reported = readings.stream().map(Reading::name).toList();
      List<Reading> details =
          found.details().stream()
              .filter(detail -> !reported.contains(detail.name()))
              .sorted(Comparator.comparing(Reading::name))
              .toList();
      return new Readings(
          rows(readings, found.reasons()), Optional.of(rows(details, found.reasons())));
    }

    static Readings ofPeer(List<Reading> readings) {
      return new Readings(rows(readings, Map.of()), Optional.empty());
    }

    private static List<ReadingRow> rows(List<Reading> readings, Map<String, String> reasons) {
      return readings.stream().map(reading -> ReadingRow.of(reading, reasons)).toList();
    }
  }

  public List<ReadingRow> readings() {
    return measured.map(Readings::readings).orElse(List.of());
  }

  public List<ReadingRow> details() {
    return measured.flatMap(Readings::details).orElse(List.of());
  }

  public List<ReadingRow> readingsAndDetails() {
    return Stream.concat(readings().stream(), details().stream()).toList();
  }
}
