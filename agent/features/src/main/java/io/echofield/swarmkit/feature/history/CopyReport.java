package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.text.Texts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Describes when a peer was away, and which parts of its history this node lacks. {@code name} is
 * the peer's name, and {@code command} is the command that fetches the period over a metered link.
 */
public final class CopyReport {
  /** Minimum length of a gap that is reported. The latest minute is nearly always missing. */
  private static final long MISSING_MILLIS_MIN = TimeUnit.MINUTES.toMillis(1);

  private final HistoryCopy copy;
  private final String name;
  private final String command;

  public CopyReport(HistoryCopy copy, String name, String command) {
    this.copy = copy;
    this.name = name;
    this.command = command;
  }

  /**
   * Adds a period's coverage to a document: {@code known} (whether any data exists), and the lists
   * {@code away} and {@code missing}, newest first.
   *
   * @param gapReason the reason why history that the peer still has was not fetched
   */
  public void add(
      long spanMillis, long nowMillis, HistoryGap gapReason, Map<String, Object> document)
      throws IOException {
    Window period = new Window(nowMillis - spanMillis, nowMillis);
    Optional<Long> first = copy.firstMillis();
    document.put("known", first.isPresent() && !copy.missing(period).equals(List.of(period)));
    List<Object> away = new ArrayList<>();
    copy.absences().stream().filter(period::overlaps).forEach(each -> away.add(0, row(each)));
    document.put("away", away);

    List<Window> lacking = copy.missing(period);
    // As far as the peer has answered, it has no history before its first summary.
    long emptyUntil =
        Math.min(
            first.orElse(nowMillis), lacking.isEmpty() ? nowMillis : lacking.getFirst().from());
    List<Object> rows = new ArrayList<>();
    add(rows, List.of(new Window(period.from(), emptyUntil)), HistoryGap.NOT_KEPT, period);
    add(rows, lacking, gapReason, period);
    document.put("missing", rows);
  }

  private void add(List<Object> rows, List<Window> missing, HistoryGap gapReason, Window period) {
    Resolution resolution = Resolution.of(period.until() - period.from());
    long bytes =
        copy.missing(resolution, period).stream()
            .mapToLong(gap -> estimateBytes(resolution, gap))
            .sum();
    for (Window window : missing) {
      if (window.until() - window.from() >= MISSING_MILLIS_MIN) {
        Map<String, Object> row = row(window);
        row.put("code", gapReason.word());
        row.put("why", gapReason.sentence(name));
        if (gapReason == HistoryGap.METERED) {
          String cost =
              Texts.format(
                  " Each day costs up to about %d kB; use --since to fetch fewer days. To"
                      + " fetch up to %d kB:",
                  resolution.bytesPerDay() / 1_000, bytes / 1_000);
          row.put("why", gapReason.sentence(name) + cost);
          row.put("bytes", estimateBytes(resolution, window));
          row.put("command", command);
        }
        rows.add(0, row);
      }
    }
  }

  /**
   * Estimates the transfer size of a gap. A request begins about 75 minutes before the missing
   * time.
   */
  private static long estimateBytes(Resolution resolution, Window missing) {
    long minutes = TimeUnit.MILLISECONDS.toMinutes(missing.until() - missing.from()) + 75;
    return resolution.bytesPerDay() * minutes / TimeUnit.DAYS.toMinutes(1);
  }

  private static Map<String, Object> row(Window window) {
    Map<String, Object> row = new LinkedHashMap<>();
    Period.putTime(row, "from", window.from());
    Period.putTime(row, "to", window.until());
    row.put("seconds", (window.until() - window.from()) / 1_000);
    return row;
  }
}
