package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.time.Spans;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;

/**
 * Describes a reading in plain language: {@code nginx is down}, not {@code nginx_up 0}. Each text
 * is a clause without the machine's name. Has no side effects.
 */
public final class ReadingText {
  private static final String UP = "_up";
  private static final String LINKS_UP = "links_up";
  private static final String DISK = "the disk";
  private static final String NETWORK = "the network";

  /** A clock that is 20 years behind has started from its default, in 1970 or 2000. */
  private static final long UNSET_CLOCK_MILLIS = 20 * 365 * 86_400_000L;

  /** Number of significant digits to which fractional values are rounded. */
  private static final int DIGITS = 3;

  /**
   * A text template for the readings with a given name or suffix.
   *
   * @param subject the subject of the clause; empty for a suffix, where the name of the check is
   *     used
   * @param says the text after the subject; {@code #} is the placeholder for the value
   */
  private record Form(String name, String subject, String says) {
    boolean fits(String reading) {
      return subject.isEmpty() ? reading.endsWith(name) : reading.equals(name);
    }

    /** Returns the text for a value: {@link #says}, or a special case such as the singular. */
    String at(long milli) {
      return switch (name) {
        case "clock_off_min" -> "is " + clockOffset(milli * 60);
        case UP -> milli == 0 ? "is down" : says;
        case LINKS_UP -> milli == 0 ? "has no link up" : says;
        case "undervoltage" -> milli == 0 ? "is normal" : says;
        case "_bad_runs" -> milli == 1_000 ? "failed" : says;
        case "_left_out" -> {
          if (milli == 0) {
            yield "waits for another job";
          }
          yield milli == 1_000 ? "dropped a run" : says;
        }
        case "_procs" -> milli == 1_000 ? "has 1 process" : says;
        case "_starts" -> milli == 1_000 ? "started once in the last hour" : says;
        default -> says;
      };
    }
  }

  /** The templates for all known readings. The first match applies. */
  private static final List<Form> FORMS =
      List.of(
          new Form("mem_pct", "memory use", "is at # %"),
          new Form("cpu_pct", "CPU usage", "is at # %"),
          new Form("swap_pct", "swap usage", "is at # %"),
          new Form("load1", "the load", "is #"),
          new Form("temp_c", "the temperature", "is # °C"),
          new Form("battery_pct", "the battery", "is at # %"),
          new Form("clock_off_min", "the clock", "is # min off"),
          new Form("disk_pct", DISK, "is # % full"),
          new Form("store_full", DISK, "is full"),
          new Form("store_failed", DISK, "is failing"),
          new Form("key_files_lost", "the data folder", "has lost keys or fleet.yaml"),
          new Form("ledger_files_lost", "the ledger", "has lost files"),
          new Form("duplicate_node", "the node's key", "is used by two machines"),
          new Form("heap_pct", "the heap", "is # % full"),
          new Form("heap_full", "the heap", "has no room for new tasks"),
          new Form("ledger_disk_pct", "the ledger", "takes # % of its disk space"),
          new Form("ledger_disk_full", "the ledger", "has no disk space for new tasks"),
          new Form("undervoltage", "the voltage", "is too low"),
          new Form("repair_turn", "a repair", "is under way"),
          new Form("repairs_week", "the same repair", "was needed # times in a week"),
          new Form(LINKS_UP, NETWORK, "has # of its links up"),
          new Form(UP, "", "is up"),
          new Form("_stopped", "", "was stopped"),
          new Form("_starting", "", "is starting"),
          new Form("_waits", "", "is waiting"),
          new Form("_slow", "", "answers late"),
          new Form("_check_failed", "", "cannot be checked"),
          new Form("_bad_runs", "", "failed # times in a row"),
          new Form("_left_out", "", "dropped # runs"),
          new Form("_procs", "", "has # processes"),
          new Form("_starts", "", "started # times in the last hour"),
          new Form("_inodes_free_pct", "", "has # % of its inodes free"),
          new Form("_free_pct", "", "has # % free"),
          new Form("_free_mb", "", "has # MB free"),
          new Form("_pct", "", "is at # %"),
          new Form("_mb", "", "is at # MB"),
          new Form("_ms", "", "takes # ms"),
          new Form("_c", "", "is at # °C"));

  private ReadingText() {}

  /** Returns {@code nginx is down} or {@code the disk has 4.2 % free}. */
  public static String of(Reading reading) {
    Optional<CollectReading> collect = CollectReading.kindOf(reading);
    if (collect.isPresent()) {
      return collect.get().source(reading) + " " + collect.get().text();
    }
    String name = reading.name();
    boolean warns =
        isSwitch(name) && reading.milli() != 0 && reading.state() == HealthState.DEGRADED;
    return warns ? subject(name) + " gives a warning" : of(name, reading.milli());
  }

  /** Like {@link #of(Reading)}, where the state is not known. */
  public static String of(String name, long milli) {
    String says = form(name).map(form -> form.at(milli)).orElse("is at #");
    return subject(name) + " " + says.replace("#", rounded(milli));
  }

  /** Returns {@code 45 min ahead}, {@code 3 days behind} or {@code not set}. */
  public static String clockOffset(long aheadMillis) {
    if (aheadMillis < -UNSET_CLOCK_MILLIS) {
      return "not set";
    }
    return Spans.nearest(Math.abs(aheadMillis)) + (aheadMillis < 0 ? " behind" : " ahead");
  }

  /** Returns what a reading is about: {@code nginx}, {@code the disk}. */
  public static String subject(String name) {
    String subject =
        form(name)
            .map(
                form ->
                    form.subject().isEmpty()
                        ? name.substring(0, name.length() - form.name().length())
                        : form.subject())
            .orElse(name);
    return subject.equals("disk") ? DISK : subject;
  }

  /** Whether a reading is about the main disk or the links. */
  public static boolean isOfDiskOrNetwork(String name) {
    return List.of(DISK, NETWORK).contains(subject(name));
  }

  /** Returns whether a reading says only that something is up (1) or down (0). */
  public static boolean isSwitch(String name) {
    return name.endsWith(UP) && !name.equals(LINKS_UP);
  }

  private static Optional<Form> form(String name) {
    return FORMS.stream().filter(form -> form.fits(name)).findFirst();
  }

  private static String rounded(long milli) {
    BigDecimal value = BigDecimal.valueOf(milli, 3);
    int digits = Math.max(DIGITS, value.precision() - value.scale());
    return value.round(new MathContext(digits)).stripTrailingZeros().toPlainString();
  }
}
