package io.echofield.swarmkit.feature.carry.van;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.time.Backoff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when to repeat a note to each of some members: immediately if its reason is new, and then
 * with a backoff. Not thread-safe.
 */
final class Reminders {
  private static final long PAUSE_MILLIS_MIN = 1_000;
  private static final long PAUSE_MILLIS_MAX = 600_000;

  private final Map<Author, Reminder> byMember = new HashMap<>();

  private record Reminder(Object reason, int sent, long dueMillis) {}

  /**
   * Forgets all other members, and returns those of these that are due. Reasons are compared with
   * {@code equals}.
   */
  List<Author> due(Map<Author, ?> reasonByMember, long nowMillis) {
    byMember
        .entrySet()
        .removeIf(entry -> !entry.getValue().reason().equals(reasonByMember.get(entry.getKey())));
    List<Author> due = new ArrayList<>();
    reasonByMember.forEach((member, reason) -> {
      Reminder last = byMember.getOrDefault(member, new Reminder(reason, 0, nowMillis));
      if (nowMillis >= last.dueMillis()) {
        byMember.put(
            member,
            new Reminder(
                reason,
                last.sent() + 1,
                nowMillis
                    + Backoff.delayMillis(last.sent() + 1, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX)));
        due.add(member);
      }
    });
    return due;
  }

  /** Delays the next note to a member, because it has reacted. */
  void postpone(Author member, long untilMillis) {
    byMember.computeIfPresent(
        member,
        (key, last) ->
            new Reminder(last.reason(), last.sent(), Math.max(last.dueMillis(), untilMillis)));
  }

  long nextMillis() {
    return byMember.values().stream().mapToLong(Reminder::dueMillis).min().orElse(Long.MAX_VALUE);
  }
}
