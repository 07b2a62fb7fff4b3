package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.data.delivery.Sources;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Table;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats what the base has of each source, for {@code file list}. */
final class HomeTable {
  private static final int DAYS = 14;
  private static final long FRESH_SECONDS = 60;

  private HomeTable() {}

  static List<String> lines(
      List<SourceRow> shown, Sources.Disk disk, Colours colours, Instant now) {
    if (disk.error().isPresent()) {
      return List.of(Table.printable("Cannot count " + disk.folder() + ": " + disk.error().get()));
    }
    Table table =
        new Table(
            colours, "~AT HOME", ">FILES", ">SIZE", "LAST " + DAYS + " DAYS", "COMPLETE UNTIL");
    for (SourceRow source : shown) {
      table.row(
          source.node() + "/" + source.source(),
          source.home().map(home -> String.valueOf(home.files())).orElse("-"),
          source.home().map(home -> Texts.size(home.bytes())).orElse("-"),
          source.home().map(home -> days(source, home.days())).orElse("not counted"),
          source.completeUntil().map(time -> until(source, time, now)).orElse("unknown"));
    }
    List<String> lines = new ArrayList<>(table.lines());
    lines.add("Days in UTC, today last: # has data, _ has none, . is not complete yet");
    shown.stream()
        .flatMap(source -> source.home().stream())
        .map(SourceRow.Home::counted)
        .min(String::compareTo)
        .filter(time -> !isFresh(time, now))
        .ifPresent(time -> lines.add("Counted " + SourceTable.ago(time, now) + "."));
    shown.stream()
        .flatMap(source -> source.fullAt().map(time -> full(source, time, now)).stream())
        .distinct()
        .forEach(lines::add);
    lines.add(
        Table.printable(
            Texts.format(
                "%s has %s of %s free.",
                disk.folder(),
                Texts.size(disk.freeBytes().orElse(0L)),
                Texts.size(disk.totalBytes().orElse(0L)))));
    return List.copyOf(lines);
  }

  private static String days(SourceRow source, SourceRow.Days days) {
    LocalDate first = LocalDate.parse(days.first());
    LocalDate open =
        source
            .completeUntil()
            .map(time -> LocalDate.ofInstant(Instant.parse(time), ZoneOffset.UTC))
            .orElse(LocalDate.MIN);
    return IntStream.range(days.files().size() - DAYS, days.files().size())
        .mapToObj(i -> {
          if (i < 0) {
            return " ";
          } else if (days.files().get(i) + days.moved().map(all -> all.get(i)).orElse(0L) > 0) {
            return "#";
          }
          return first.plusDays(i).isBefore(open) ? "_" : ".";
        })
        .collect(Collectors.joining());
  }

  private static boolean isFresh(String time, Instant now) {
    return Duration.between(Instant.parse(time), now).toSeconds() < FRESH_SECONDS;
  }

  private static String until(SourceRow source, String time, Instant now) {
    return source.asOf().isEmpty() && source.waiting().orElse(0L) == 0
        ? "now"
        : SourceTable.ago(time, now);
  }

  private static String full(SourceRow source, String time, Instant now) {
    long millis = Duration.between(now, Instant.parse(time)).toMillis();
    return (source.waitingMessages().isPresent()
            ? "The spool of " + source.node() + "/" + source.source()
            : "The disk of " + source.node())
        + (millis > 0
            ? " will be full in about " + Spans.approximate(millis) + "."
            : " may be full by now.");
  }
}
