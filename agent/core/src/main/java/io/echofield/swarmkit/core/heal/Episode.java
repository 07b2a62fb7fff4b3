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
 * The state of one rule: what the health cycles showed, and how far its actions got. Not
 * thread-safe.
 */
public final class Episode {
  private final Rule rule;
  private final List<TermWatch> watches;

  /** Whether the latest health cycle showed the problem; empty if its reading was missing. */
  private Optional<Boolean> trouble = Optional.empty();

  /** The first term that did not hold in the newest cycle. */
  private Optional<Term> lacking;

  /** Whether the condition had held for long enough in the newest cycle. */
  private boolean heldLately;

  /** Whether the problem returned soon after the last repair. */
  boolean relapsed;

  /** Whether the latest action was only a notification. */
  boolean notified;

  private long lookedMono;
  private long seenMono;
  private EpisodeState state;

  Episode(Rule rule, EpisodeState state, long cycleMillis) {
    this.rule = rule;
    this.watches = rule.terms().stream().map(term -> new TermWatch(term, cycleMillis)).toList();
    this.state = state;
    this.lacking = Optional.of(rule.trouble());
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
  public boolean holdsNow() {
    return lacking.isEmpty();
  }

  /** Returns the first term of the condition that did not hold in the newest cycle. */
  public Optional<Term> lacking() {
    return lacking;
  }

  void become(EpisodeState next) {
    if (next.phase() == Phase.CALM && state.phase() != Phase.CALM) {
      watches.forEach(TermWatch::forget);
    }
    state = next;
  }

  /** Whether the findings contain any of the rule's readings. */
  boolean sees(SortedMap<String, Reading> readings) {
    return rule.terms().stream().anyMatch(term -> readings.containsKey(term.reading()));
  }

  void look(SortedMap<String, Reading> readings, long mono) {
    lookedMono = mono;
    List<Optional<Boolean>> holds =
        watches.stream().map(watch -> watch.observe(readings, mono)).toList();
    trouble = holds.get(0);
    seenMono = trouble.isPresent() || seenMono == 0 ? mono : seenMono;
    lacking =
        IntStream.range(0, holds.size())
            .filter(i -> !holds.get(i).orElse(false))
            .mapToObj(i -> rule.terms().get(i))
            .findFirst();
    heldLately = satisfied(mono);
  }

  /** Whether the condition had held for long enough in the newest cycle. */
  boolean heldLately() {
    return heldLately;
  }

  /** Whether the condition has held for long enough. */
  boolean satisfied(long mono) {
    return watches.stream().allMatch(watch -> watch.satisfied(mono));
  }

  /** Whether the problem has been gone for as many cycles as the rule needs to fire. */
  boolean cleared() {
    return watches.get(0).cleared();
  }

  /**
   * Whether the problem has ended, however briefly. One healthy cycle is not enough if the rule
   * tolerates some, as in "10 of 20 cycles".
   */
  public boolean hasRecovered() {
    Hold hold = rule.trouble().hold();
    return hold.cycles() == hold.of() ? trouble.equals(Optional.of(false)) : cleared();
  }

  /**
   * Returns how much longer the problem must last until the rule fires, in milliseconds if the rule
   * gives a time, else in cycles.
   */
  public long missing() {
    return watches.get(0).missing(lookedMono);
  }

  /** Returns how long the problem has lasted without interruption. */
  public long troubleMillis(long mono) {
    return watches.get(0).heldMillis(mono);
  }

  /** Returns how long the problem's reading has been missing. */
  long unseenMillis(long mono) {
    return mono - seenMono;
  }

  /** Returns whether the newest cycle showed the problem; empty if its reading was missing. */
  public Optional<Boolean> trouble() {
    return trouble;
  }
}
