package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.time.HybridTime;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What was announced about a machine's presence.
 *
 * @param untilMillis when it should be back; 0: no time was given
 * @param session of the machine when it was announced; 0 if another node did
 * @param reason for people, or empty
 */
public record Announcement(
    State state, long untilMillis, long session, String reason, HybridTime at) {
  /** What was announced. */
  public enum State {
    /** It is usually there. */
    ALWAYS,
    /** It comes and goes. */
    SOMETIMES,
    /** It is away for a while. */
    AWAY,
    /** It is not away any more. */
    HERE,
    /** A rule is switching it off. */
    OFF,
    /** It is restarting. */
    RESTART,
    /** It was to restart or to go off, but that failed. */
    STAYS,
    /** It starts no actions, for maintenance. */
    PAUSED,
    /** It paused the whole swarm, and ends that at the given time. */
    PAUSED_SWARM;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    static Optional<State> of(String word) {
      return Stream.of(values()).filter(state -> state.word().equals(word)).findFirst();
    }

    /** Returns what a later announcement replaces. */
    Subject subject() {
      return switch (this) {
        case ALWAYS, SOMETIMES -> Subject.HABIT;
        case AWAY, HERE -> Subject.JOURNEY;
        case OFF, RESTART, STAYS -> Subject.POWER;
        case PAUSED -> Subject.PAUSE;
        case PAUSED_SWARM -> Subject.SWARM;
      };
    }
  }

  /** An announcement replaces the earlier one on its subject. */
  enum Subject {
    HABIT,
    JOURNEY,
    POWER,
    PAUSE,
    SWARM
  }
}
