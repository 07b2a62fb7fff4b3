package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.feature.transfer.answers.FileList;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats the sources of {@code collect} for {@code file list}. */
final class SourceTable {
  /** Beyond this number of rows, sources that are up to date are only counted. */
  private static final int ROWS_MAX = 30;

  private SourceTable() {}

  static List<String> lines(FileList answer, Colours colours, Instant now) {
    List<SourceRow> sources = answer.sources();
    Table table = new Table(colours, "~SOURCE", ">WAITING", ">SIZE", ">OLDEST", "ARRIVED", "STATE");
    List<SourceRow> shown = new ArrayList<>();
    for (SourceRow source : sources) {
      if (shown.size() < ROWS_MAX || !source.isIdle() || source.asOf().isPresent()) {
        shown.add(source);
        table.row(
            source.node() + "/" + source.source(),
            source.waiting().map(String::valueOf).orElse("-"),
            source.waitingBytes().filter(bytes -> bytes > 0).map(Texts::size).orElse("-"),
            source.oldestAgeS().map(seconds -> Spans.approximate(1_000 * seconds)).orElse("-"),
            source.lastArrival().map(time -> ago(time, now)).orElse("-"),
            source.text()
                + CarrierTexts.age(source.carriers(), now)
                + source.asOf().map(time -> " (as of " + ago(time, now) + ")").orElse(""));
      }
    }
    List<String> lines = new ArrayList<>(table.lines());
    if (shown.size() < sources.size()) {
      lines.add(
          "Up to date and not shown: " + (sources.size() - shown.size()) + "; -o json lists all.");
    }
    if (sources.stream().anyMatch(source -> !source.problems().isEmpty())) {
      lines.add("For causes and next steps, run: echofield status");
    }
    if (answer.collected().isPresent()) {
      lines.add("");
      lines.addAll(HomeTable.lines(shown, answer.collected().get(), colours, now));
    }
    return lines;
  }

  static String ago(String time, Instant now) {
    return Spans.approximate(
            1_000 * Math.max(1, Duration.between(Instant.parse(time), now).toSeconds()))
        + " ago";
  }
}
