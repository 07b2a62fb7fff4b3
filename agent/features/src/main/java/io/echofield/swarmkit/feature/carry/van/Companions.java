package io.echofield.swarmkit.feature.carry.van;

import io.echofield.swarmkit.core.id.Author;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells a meeting from an outage. Members that shared the base's link with this node for ten
 * minutes, and have lost the base together with it, are its companions: neither gets home sooner
 * than the other, so they take nothing home for each other. Not thread-safe.
 */
final class Companions {
  /** After an outage this long, somebody may well drive one of the machines to the base. */
  private static final long OUTAGE_MILLIS_MAX = 3_600_000;

  /**
   * Companions find each other as neighbours within this time. A longer absence means that one of
   * them travels.
   */
  private static final long ABSENCE_MILLIS_MAX = 120_000;

  /** A member that has shared the base's link for this long needs no van. */
  private static final long RESIDENT_MILLIS = 600_000;

  private final Map<Author, Long> sinceByMember = new HashMap<>();
  private final Map<Author, Long> missedSinceByMember = new HashMap<>();
  private long homeMillis;

  /** Records the members that are on the base's link when a beacon of the base arrives. */
  void onBaseHeard(Collection<Author> members, long nowMillis) {
    sinceByMember.keySet().retainAll(new HashSet<>(members));
    members.forEach(member -> sinceByMember.putIfAbsent(member, nowMillis));
    missedSinceByMember.clear();
    homeMillis = nowMillis;
  }

  /**
   * Returns those of the members near a node that is away from the base which are no companions.
   */
  Set<Author> strangersAmong(Set<Author> near, long nowMillis) {
    sinceByMember
        .keySet()
        .removeIf(member ->
            nowMillis - homeMillis > OUTAGE_MILLIS_MAX
                || nowMillis - missedSinceByMember.getOrDefault(member, nowMillis)
                    > ABSENCE_MILLIS_MAX);
    sinceByMember.keySet().forEach(member -> missedSinceByMember.putIfAbsent(member, nowMillis));
    missedSinceByMember.keySet().removeAll(near);
    // A machine that was at the base only briefly has probably just been set up for the field.
    Set<Author> companions = residents();
    return near.stream().filter(member -> !companions.contains(member)).collect(Collectors.toSet());
  }

  Set<Author> residents() {
    return sinceByMember.keySet().stream()
        .filter(member -> homeMillis - sinceByMember.get(member) >= RESIDENT_MILLIS)
        .collect(Collectors.toSet());
  }
}
