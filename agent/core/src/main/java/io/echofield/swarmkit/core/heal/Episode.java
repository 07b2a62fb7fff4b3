package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskKey;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The state of one rule: its recent health results and the progress of its actions. Not
 * thread-safe.
 */
public final class Episode {
  private final Rule rule;
  private final List<TermWatch> watches;

  /** Whether the latest health cycle showed the problem; empty if its reading was missing. */
  private Optional<Boolean> problemPresent = Optional.empty();

  /** The first term that did not hold in the newest cycle. */
  private Optional<Term> unmetTerm;

  /** Whether the condition had held for long enough in the newest cycle. */
  private boolean wasSatisfied;

  /** Whether the problem returned soon after the last repair. */
  boolean relapsed;

  /** Whether the latest action was only a notification. */
  boolean onlyNotified;

  private long lastCycleMono;
  private long lastReadingMono;
  private EpisodeState state;

  Episode(Rule rule, EpisodeState state, long cycleMillis) {
    this.rule = rule;
    this.watches = rule.terms().stream().map(term -> new TermWatch(term, cycleMillis)).toList();
    this.state = state;
    this.unmetTerm = Optional.of(rule.trouble());
  }

  public Rule rule() {
    return rule;
  }

  public EpisodeState state() {
    return state;
  }

  public Phase phase() {
    return state.phase();
  }

  /** Returns the task of this episode; empty while the rule is idle. */
  public Optional<TaskKey> task() {
    return state.phase() == Phase.CALM ? Optional.empty() : state.task();
  }

  /** Returns the action that runs now or next. */
  public ActionName action() {
    return rule.steps().get(Math.min(state.step(), rule.steps().size() - 1));
  }

  /** Whether all terms were true in the latest cycle, regardless of their required duration. */
  public boolean isConditionTrue() {
    return unmetTerm.isEmpty();
  }

  /** Returns the first term of the condition that did not hold in the newest cycle. */
  public Optional<Term> unmetTerm() {
    return unmetTerm;
  }

  void transitionTo(EpisodeState next) {
    if (next.phase() == Phase.CALM && state.phase() != Phase.CALM) {
      watches.forEach(TermWatch::reset);
    }
    state = next;
  }

  /** Whether the findings contain any of the rule's readings. */
  boolean usesAnyOf(SortedMap<String, Reading> readings) {
    return rule.terms().stream().anyMatch(term -> readings.containsKey(term.reading()));
  }

  void observe(SortedMap<String, Reading> readings, long mono) {
    lastCycleMono = mono;
    List<Optional<Boolean>> holds =
        watches.stream().map(watch -> watch.observe(readings, mono)).toList();
    problemPresent = holds.getFirst();
    lastReadingMono = problemPresent.isPresent() || lastReadingMono == 0 ? mono : lastReadingMono;
    unmetTerm =
        IntStream.range(0, holds.size())
            .filter(i -> !holds.get(i).orElse(false))
            .mapToObj(i -> rule.terms().get(i))
            .findFirst();
    wasSatisfied = isSatisfied(mono);
  }

  /** Whether the condition had held for long enough in the newest cycle. */
  boolean wasSatisfied() {
    return wasSatisfied;
  }

  /** Whether the condition has held for long enough. */
  boolean isSatisfied(long mono) {
    return watches.stream().allMatch(watch -> watch.isSatisfied(mono));
  }

  /** Whether the problem has been gone for as many cycles as the rule needs to fire. */
  boolean isCleared() {
    return watches.getFirst().isCleared();
  }

  /**
   * Whether the problem has ended, however briefly. One healthy cycle is not enough if the rule
   * tolerates some, as in "10 of 20 cycles".
   */
  public boolean hasRecovered() {
    Hold hold = rule.trouble().hold();
    return hold.cycles() == hold.of() ? problemPresent.equals(Optional.of(false)) : isCleared();
  }

  /**
   * Returns how much longer the problem must last until the rule fires, in milliseconds if the rule
   * gives a time, else in cycles.
   */
  public long remainingUntilFiring() {
    return watches.getFirst().remainingUntilSatisfied(lastCycleMono);
  }

  /** Returns how long the problem has lasted without interruption. */
  public long problemMillis(long mono) {
    return watches.getFirst().heldMillis(mono);
  }

  /** Returns how long the problem's reading has been missing. */
  long readingMissingMillis(long mono) {
    return mono - lastReadingMono;
  }

  /** Returns whether the newest cycle showed the problem; empty if its reading was missing. */
  public Optional<Boolean> problemPresent() {
    return problemPresent;
  }
}
