package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.time.HybridTime;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An announcement about a machine's availability, such as a planned absence or a pause.
 *
 * @param untilMillis when the machine is expected back; 0 if no time was given
 * @param longestAbsenceMillis as in {@link Availability}
 * @param session the machine's session at the time; 0 if another node made the announcement
 * @param reason the user's explanation; may be empty
 */
public record Announcement(
    State state,
    long untilMillis,
    long longestAbsenceMillis,
    long session,
    String reason,
    HybridTime time) {
  /** Returns what an announcement of availability or an expectation says. */
  Availability availability() {
    return state == State.SOMETIMES || state == State.EXPECT_SOMETIMES
        ? Availability.absentUpTo(longestAbsenceMillis)
        : Availability.ALWAYS;
  }

  /** The announced state of a machine. */
  public enum State {
    /** The machine is expected to be always online. */
    ALWAYS,
    /** The machine is only intermittently online. */
    SOMETIMES,
    /** Like {@link #ALWAYS}, but said by the base of a machine that it has never heard. */
    EXPECT_ALWAYS,
    /** Like {@link #SOMETIMES}, but said by the base of a machine that it has never heard. */
    EXPECT_SOMETIMES,
    /** The machine is temporarily away. */
    AWAY,
    /** The machine's absence has ended. */
    HERE,
    /** A rule is powering the machine off. */
    OFF,
    /** The machine is restarting. */
    RESTART,
    /** An announced restart or power-off failed. */
    STAYS,
    /** The machine is paused for maintenance and starts no actions. */
    PAUSED,
    /** The machine has paused the whole swarm and will resume it at the given time. */
    PAUSED_SWARM;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    static Optional<State> of(String word) {
      return Stream.of(values()).filter(state -> state.word().equals(word)).findFirst();
    }

    /** Returns this state's subject. Only the latest announcement on each subject applies. */
    Subject subject() {
      return switch (this) {
        case ALWAYS, SOMETIMES -> Subject.AVAILABILITY;
        case EXPECT_ALWAYS, EXPECT_SOMETIMES -> Subject.EXPECTATION;
        case AWAY, HERE -> Subject.ABSENCE;
        case OFF, RESTART, STAYS -> Subject.POWER;
        case PAUSED -> Subject.PAUSE;
        case PAUSED_SWARM -> Subject.SWARM_PAUSE;
      };
    }
  }

  /** What an announcement is about. An announcement replaces the earlier one on its subject. */
  enum Subject {
    AVAILABILITY,
    EXPECTATION,
    ABSENCE,
    POWER,
    PAUSE,
    SWARM_PAUSE
  }
}
