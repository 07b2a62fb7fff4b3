package io.echofield.swarmkit.feature.traffic;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.traffic.TrafficMeter.Kept;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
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
 * Stores the usage of links in a JSON file, which is replaced as a whole. Damage costs only the
 * counts of the links that cannot be read. Not thread-safe.
 */
final class TrafficFile {
  private static final Logger LOG = LoggerFactory.getLogger(TrafficFile.class);

  /** Maximum file size; enough for all links and days. */
  private static final int BYTES_MAX = 1 << 20;

  /** Upper bound for a plausible daily byte count. */
  private static final long DAY_BYTES_MAX = 1L << 50;

  private static final String BEGUN = "begun";
  private static final String SLOWER = "slower";
  private static final String DAYS = "days";

  private final Path file;
  private boolean failing;

  TrafficFile(Path file) {
    this.file = file;
  }

  SortedMap<LinkName, Kept> read() {
    SortedMap<LinkName, Kept> accounts = new TreeMap<>();
    try {
      JSON.std
          .mapFrom(PrivateText.read(file, BYTES_MAX))
          .forEach((link, account) -> read(link, account, accounts));
    } catch (NoSuchFileException e) {
      // Nothing was counted yet.
    } catch (IOException e) {
      LOG.warn(
          "traffic=not-read file={} reason=\"{}\" next=\"counting begins again\"",
          file,
          String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
    }
    return accounts;
  }

  private void read(String link, Object document, Map<LinkName, Kept> accounts) {
    try {
      Map<?, ?> account = (Map<?, ?>) document;
      SortedMap<LocalDate, TrafficAmount> days = new TreeMap<>();
      ((Map<?, ?>) account.get(DAYS))
          .forEach((day, amount) -> days.put(LocalDate.parse((String) day), amount(amount)));
      int slower = Math.toIntExact(number(account.get(SLOWER), 1, BudgetThrottle.SLOWEST));
      long begun = Instant.parse((String) account.get(BEGUN)).toEpochMilli();
      accounts.put(new LinkName(link), new Kept(begun, slower, days));
    } catch (ClassCastException
        | NullPointerException
        | DateTimeException
        | IllegalArgumentException e) {
      LOG.warn("link={} traffic=not-read file={} reason=\"{}\"", link, file, e.toString());
    }
  }

  private static TrafficAmount amount(Object pair) {
    List<?> numbers = (List<?>) pair;
    if (numbers.size() != 2) {
      throw new IllegalArgumentException("an amount must have two numbers, not " + numbers.size());
    }
    long bytes = number(numbers.get(0), 0, DAY_BYTES_MAX);
    return new TrafficAmount(bytes, number(numbers.get(1), bytes, bytes * BudgetThrottle.SLOWEST));
  }

  private static long number(Object value, long min, long max) {
    long number = ((Number) value).longValue();
    if (number < min || number > max) {
      throw new IllegalArgumentException(number + " must be between " + min + " and " + max);
    }
    return number;
  }

  /**
   * Saves the usage and returns whether that succeeded. Only the first of consecutive failures is
   * logged.
   */
  boolean write(Map<LinkName, Kept> accounts) {
    Map<String, Object> document = new LinkedHashMap<>();
    accounts.forEach((link, kept) -> document.put(link.text(), document(kept)));
    try {
      PrivateText.writeCache(file, JSON.std.asString(document));
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn("traffic=not-kept file={} reason=\"{}\"", file, e.toString());
      }
      failing = true;
    }
    return !failing;
  }

  private static Map<String, Object> document(Kept kept) {
    Map<String, Object> days = new LinkedHashMap<>();
    kept.days()
        .forEach(
            (day, amount) -> days.put(day.toString(), List.of(amount.bytes(), amount.usual())));
    return new Row()
        .with(BEGUN, Instant.ofEpochMilli(kept.begunWallMillis()).toString())
        .with(SLOWER, kept.slower())
        .with(DAYS, days);
  }
}
