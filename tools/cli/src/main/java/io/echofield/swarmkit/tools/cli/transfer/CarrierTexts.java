package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.cargo.CarrierRow;
import io.echofield.swarmkit.feature.transfer.answers.VanLoad;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.Table;
import io.echofield.swarmkit.tools.show.TimeText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Formats what vans and USB drives carry, for {@code file list}. */
final class CarrierTexts {
  private static final int ROWS_MAX = 30;

  private CarrierTexts() {}

  /** Returns the suffix that says how long ago a carrier last got data, if any has. */
  static String age(Optional<List<CarrierRow>> carriers, Instant now) {
    return carriers.stream()
        .flatMap(List::stream)
        .flatMap(carrier -> carrier.since().stream())
        .max(Comparator.comparing(Instant::parse))
        .map(time -> " (loaded " + TimeText.age(time, now) + " ago)")
        .orElse("");
  }

  static List<String> load(VanLoad load, Colours colours, Instant now) {
    Table table = new Table(colours, "~CARRIES", ">SIZE", "~FROM", "~TO", "LOADED");
    load.items().stream()
        .limit(ROWS_MAX)
        .forEach(item ->
            table.row(
                AcceptedFolders.nameOf(item.subject()),
                Texts.size(item.bytes()),
                item.from(),
                item.to(),
                item.since().map(time -> TimeText.age(time, now) + " ago").orElse("-")));
    List<String> lines = new ArrayList<>(table.linesOr());
    if (load.items().size() > ROWS_MAX) {
      lines.add("Not shown: " + (load.items().size() - ROWS_MAX) + "; -o json lists all.");
    }
    lines.add(
        "This machine carries %s for others; its limit is %s."
            .formatted(
                load.items().isEmpty() ? "no files" : Texts.size(load.bytes()),
                Texts.size(load.limitBytes())));
    load.companions().map(CarrierTexts::companionLines).ifPresent(lines::addAll);
    return lines;
  }

  private static List<String> companionLines(List<String> names) {
    return Paragraph.lines(
        "It lost the base together with "
            + MessageCatalog.joinNames(names)
            + ", as in an outage. It takes their data home only after an hour without the base, or after they have been apart for a few minutes.");
  }
}
