package io.echofield.swarmkit.feature.traffic;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.traffic.TrafficMeter.SavedUsage;
import io.echofield.swarmkit.store.state.SavedFile;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the usage of links in a JSON file, which is replaced as a whole. If the file is damaged,
 * only the unreadable links lose their counts. Not thread-safe.
 */
final class TrafficFile {
  private static final Logger LOG = LoggerFactory.getLogger(TrafficFile.class);

  /** Maximum file size; enough for all links and days. */
  private static final int BYTES_MAX = 1 << 20;

  /** Upper bound for a plausible daily byte count. */
  private static final long DAY_BYTES_MAX = 1L << 50;

  private static final String START_KEY = "begun";
  private static final String SLOWDOWN_KEY = "slower";
  private static final String DAYS_KEY = "days";

  private final SavedFile file;

  TrafficFile(Path file) {
    this.file = SavedFile.at(file, BYTES_MAX, SavedFile.Trait.CACHE);
  }

  SortedMap<LinkName, SavedUsage> read() {
    SortedMap<LinkName, SavedUsage> accounts = new TreeMap<>();
    file.readText(JSON.std::mapFrom)
        .orElse(Map.of())
        .forEach((link, account) -> read(link, account, accounts));
    return accounts;
  }

  private void read(String link, Object document, Map<LinkName, SavedUsage> accounts) {
    try {
      Map<?, ?> account = (Map<?, ?>) document;
      SortedMap<LocalDate, TrafficAmount> days = new TreeMap<>();
      ((Map<?, ?>) account.get(DAYS_KEY))
          .forEach((day, amount) -> days.put(LocalDate.parse((String) day), amount(amount)));
      int slowdown =
          Math.toIntExact(number(account.get(SLOWDOWN_KEY), 1, BudgetThrottle.SLOWDOWN_MAX));
      long startMillis = Instant.parse((String) account.get(START_KEY)).toEpochMilli();
      accounts.put(new LinkName(link), new SavedUsage(startMillis, slowdown, days));
    } catch (ClassCastException
        | NullPointerException
        | DateTimeException
        | IllegalArgumentException e) {
      LOG.warn("link={} traffic=not-read file={} reason=\"{}\"", link, file.path(), e.toString());
    }
  }

  private static TrafficAmount amount(Object pair) {
    List<?> numbers = (List<?>) pair;
    if (numbers.size() != 2) {
      throw new IllegalArgumentException("an amount must have two numbers, not " + numbers.size());
    }
    long bytes = number(numbers.get(0), 0, DAY_BYTES_MAX);
    return new TrafficAmount(
        bytes, number(numbers.get(1), bytes, bytes * BudgetThrottle.SLOWDOWN_MAX));
  }

  private static long number(Object value, long min, long max) {
    long number = ((Number) value).longValue();
    if (number < min || number > max) {
      throw new IllegalArgumentException(number + " must be between " + min + " and " + max);
    }
    return number;
  }

  /** Saves the usage and returns whether that succeeded. */
  boolean write(Map<LinkName, SavedUsage> accounts) {
    Map<String, Object> document = new LinkedHashMap<>();
    accounts.forEach((link, usage) -> document.put(link.text(), document(usage)));
    return file.save(SavedFile.json(document));
  }

  private static Map<String, Object> document(SavedUsage usage) {
    Map<String, Object> days = new LinkedHashMap<>();
    usage
        .days()
        .forEach((day, amount) ->
            days.put(day.toString(), List.of(amount.bytes(), amount.unthrottledBytes())));
    return new Row()
        .with(START_KEY, Instant.ofEpochMilli(usage.startWallMillis()).toString())
        .with(SLOWDOWN_KEY, usage.slowdown())
        .with(DAYS_KEY, days);
  }
}
