package io.echofield.swarmkit.machine;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.Date;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;

/**
 * A time zone whose rules on this machine differ from those built into Java.
 *
 * <p>Java's rules cannot be replaced, so its {@link ZoneId} has another ID: the name, {@code ~} and
 * a hash of the rules. Daylight saving appears as a change of the standard offset.
 */
final class FileTimeZone extends TimeZone {
  private static final long serialVersionUID = 1L;

  /**
   * The time from which zone rules are compared: the start of 2025. Earlier differences do not
   * matter, and the clock may not be set.
   */
  private static final Instant COMPARED_FROM = Instant.ofEpochSecond(1_735_689_600);

  private final ZoneId zone;

  private FileTimeZone(ZoneId zone) {
    this.zone = zone;
    setID(MachineZone.nameOf(zone.getId()));
  }

  /**
   * Returns a time zone with these rules; empty if Java's built-in zone of that name has the same
   * rules.
   */
  static synchronized Optional<TimeZone> ifDifferent(String name, ZoneRules rules) {
    Set<String> known = ZoneRulesProvider.getAvailableZoneIds();
    if (known.contains(name) && areEquivalent(ZoneId.of(name).getRules(), rules)) {
      return Optional.empty();
    }
    String id =
        (name.matches("[A-Za-z][\\w/.+-]*") ? name : "Local")
            + "~"
            + Integer.toHexString(
                Objects.hash(rules.getOffset(Instant.EPOCH), rules.getTransitions()));
    if (!known.contains(id)) {
      ZoneRulesProvider.registerProvider(new Provider(id, rules));
    }
    return Optional.of(new FileTimeZone(ZoneId.of(id)));
  }

  private static boolean areEquivalent(ZoneRules one, ZoneRules other) {
    Instant time = COMPARED_FROM;
    while (Objects.equals(one.nextTransition(time), other.nextTransition(time))) {
      ZoneOffsetTransition next = one.nextTransition(time);
      if (next == null || next.getDateTimeBefore().getYear() >= ZoneFile.LAST_YEAR) {
        return one.getOffset(time).equals(other.getOffset(time));
      }
      time = next.getInstant();
    }
    return false;
  }

  @Override
  public ZoneId toZoneId() {
    return zone;
  }

  @Override
  public int getOffset(long millis) {
    return 1_000 * zone.getRules().getOffset(Instant.ofEpochMilli(millis)).getTotalSeconds();
  }

  @Override
  public int getOffset(int era, int year, int month, int day, int weekday, int millis) {
    return getOffset(
        LocalDate.of(year, month + 1, day).atStartOfDay(zone).toInstant().toEpochMilli() + millis);
  }

  @Override
  public int getRawOffset() {
    return getOffset(System.currentTimeMillis());
  }

  @Override
  public void setRawOffset(int millis) {
    throw new UnsupportedOperationException("the machine's zone file sets the offset");
  }

  @Override
  public boolean useDaylightTime() {
    return false;
  }

  @Override
  public boolean inDaylightTime(Date date) {
    return false;
  }

  private static final class Provider extends ZoneRulesProvider {
    private final String id;
    private final ZoneRules rules;

    Provider(String id, ZoneRules rules) {
      this.id = id;
      this.rules = rules;
    }

    @Override
    protected Set<String> provideZoneIds() {
      return Set.of(id);
    }

    @Override
    protected ZoneRules provideRules(String zoneId, boolean forCaching) {
      return rules;
    }

    @Override
    protected NavigableMap<String, ZoneRules> provideVersions(String zoneId) {
      return new TreeMap<>(Map.of(id, rules));
    }
  }
}
