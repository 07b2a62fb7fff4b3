package io.echofield.swarmkit.data.clock;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.time.ClockStep;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.store.state.SavedFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Corrects the times of numbered records that were made before the wall clock was set. The records
 * themselves are never rewritten. Not thread-safe.
 *
 * <p>The wall clock minus the uptime is the date of the boot, which changes only when the clock is
 * set. Within one boot, a later date corrects an earlier one, unless another machine's clock has
 * confirmed the earlier one, or the later one would put this boot before the previous one.
 */
public final class ClockCorrections {
  /** Clocks agree if they differ by less, because the report of a time may be this old. */
  private static final long AGREEMENT_MILLIS = 300_000;

  /** Beyond this number, the oldest spans lose their correction. */
  private static final int SPANS_MAX = 1_024;

  private static final int LINE_BYTES_MAX = 128;
  private static final long SAVE_RETRY_MILLIS = 60_000;

  /** A smaller jump of the wall clock is not worth reading the uptime. */
  private static final long JUMP_MILLIS_MIN = 1_000;

  private final SavedFile file;
  private final MachineClocks clocks;
  private final boolean followsUnseenSteps;
  private final String bootId;

  /** The newest first. */
  private final Deque<Span> spans = new ArrayDeque<>();

  private OptionalLong wallMinusMono = OptionalLong.empty();
  private long saveMono = Long.MAX_VALUE;
  private boolean hasNewCorrection;

  private enum State {
    OPEN,
    /**
     * Its clock was set back between two runs, or to before the previous boot. It corrects no
     * earlier span until it is confirmed.
     */
    DOUBTED,
    CONFIRMED,
    /** Its clock cannot be compared with the present one, so its correction is final. */
    CLOSED
  }

  /** The records of a run, from one number until the clock was next set. */
  private static final class Span {
    final long run;
    final long first;
    final long bootMillis;
    long correctionMillis;
    State state = State.OPEN;

    Span(long run, long first, long bootMillis) {
      this.run = run;
      this.first = first;
      this.bootMillis = bootMillis;
    }

    static Span parse(String line) {
      String[] words = line.split(" ", -1);
      Span span =
          new Span(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
      span.correctionMillis = Long.parseLong(words[3]);
      span.state = State.valueOf(words[4]);
      return span;
    }

    String line() {
      return run + " " + first + " " + bootMillis + " " + correctionMillis + " " + state;
    }

    boolean isPlausible() {
      return WallTime.isPlausible(bootMillis);
    }
  }

  /**
   * Reads the corrections of the records in a folder.
   *
   * @param followsUnseenSteps whether to correct a plausible clock that was set between two runs
   */
  public ClockCorrections(Path folder, MachineClocks clocks, boolean followsUnseenSteps) {
    this.file =
        SavedFile.at(
            folder.resolve("clock-steps"),
            SPANS_MAX * LINE_BYTES_MAX,
            SavedFile.Trait.CREATES_FOLDER,
            SavedFile.Trait.NOT_PRIVATE);
    this.clocks = clocks;
    this.followsUnseenSteps = followsUnseenSteps;
    this.bootId = clocks.bootId();
    file.readText(this::parse).ifPresent(spans::addAll);
  }

  private List<Span> parse(String text) {
    List<Span> saved = text.lines().skip(1).map(Span::parse).toList();
    if (bootId.isEmpty() || !text.startsWith(bootId + "\n")) {
      saved.forEach(span -> span.state = State.CLOSED);
    }
    return saved;
  }

  /**
   * Compares the clocks, and returns the wall clock's time. Call it before making a record, and
   * before reading corrections.
   *
   * @param run identifies the records of this instance
   * @param next the number of the next record
   */
  @CanIgnoreReturnValue
  public long observe(long run, long next) {
    long wall = clocks.wallMillis();
    long mono = clocks.monoMillis();
    if (wallMinusMono.isEmpty()
        || Math.abs(wall - mono - wallMinusMono.getAsLong()) >= JUMP_MILLIS_MIN) {
      Span span = new Span(run, next, wall - mono - clocks.suspendedMillis());
      if (wallMinusMono.isEmpty()) {
        beginRun(span);
      } else if (isStep(span.bootMillis - spans.element().bootMillis)) {
        span.state = isImpossible(span) ? State.DOUBTED : State.OPEN;
        add(span);
      }
      wallMinusMono = OptionalLong.of(wall - mono);
    }
    clocks.referenceMillis().ifPresent(reference -> confirm(reference - wall));
    if (mono >= saveMono) {
      String text =
          spans.stream().map(Span::line).collect(Collectors.joining("\n", bootId + "\n", "\n"));
      saveMono = file.save(text) ? Long.MAX_VALUE : mono + SAVE_RETRY_MILLIS;
    }
    return wall;
  }

  private static boolean isStep(long millis) {
    return Math.abs(millis) >= ClockStep.STEP_MILLIS_MIN;
  }

  /**
   * Whether a step dates this boot before the previous one, which an earlier clock of it did not.
   */
  private boolean isImpossible(Span span) {
    long earliest =
        previous().map(last -> last.bootMillis + last.correctionMillis).orElse(Long.MIN_VALUE);
    return span.bootMillis < earliest
        && spans.stream()
            .anyMatch(other -> other.state != State.CLOSED && other.bootMillis >= earliest);
  }

  private Optional<Span> previous() {
    return spans.stream().filter(span -> span.state == State.CLOSED).findFirst();
  }

  private void beginRun(Span first) {
    // A run that crashed before it wrote a record leaves its ID to the next.
    spans.removeIf(span -> span.run == first.run);
    if (!spans.isEmpty()
        && spans.element().state != State.CLOSED
        && spans.element().isPlausible()) {
      long step = first.bootMillis - spans.element().bootMillis;
      if (isStep(step) && !followsUnseenSteps) {
        spans.forEach(span -> span.state = State.CLOSED);
      } else if (isStep(step) ? step < 0 : spans.element().state == State.DOUBTED) {
        first.state = State.DOUBTED;
      }
    }
    Set<Long> neededRuns =
        spans.stream()
            .filter(span -> span.state != State.CLOSED || span.correctionMillis != 0)
            .map(span -> span.run)
            .collect(Collectors.toCollection(HashSet::new));
    previous().ifPresent(span -> neededRuns.add(span.run));
    spans.removeIf(span -> !neededRuns.contains(span.run));
    add(first);
  }

  private void add(Span span) {
    spans.addFirst(span);
    if (spans.size() > SPANS_MAX) {
      spans.removeLast();
    }
    correct();
  }

  /** Confirms the newest span that agrees with a clock which is so far ahead of the present one. */
  private void confirm(long aheadMillis) {
    long bootMillis = spans.element().bootMillis + aheadMillis;
    spans.stream()
        .takeWhile(span -> span.state != State.CLOSED)
        .filter(
            span -> span.isPlausible() && Math.abs(span.bootMillis - bootMillis) < AGREEMENT_MILLIS)
        .findFirst()
        .filter(span -> span.state != State.CONFIRMED)
        .ifPresent(span -> {
          span.state = State.CONFIRMED;
          correct();
        });
  }

  /** Dates each open span by the next confirmed one, or else by the newest plausible one. */
  private void correct() {
    OptionalLong trueBootMillis = OptionalLong.empty();
    for (Span span : spans) {
      if (span.state == State.CLOSED) {
        break;
      }
      if (span.state == State.CONFIRMED
          || (trueBootMillis.isEmpty() && span.state == State.OPEN && span.isPlausible())) {
        trueBootMillis = OptionalLong.of(span.bootMillis);
      }
      long difference = trueBootMillis.orElse(span.bootMillis) - span.bootMillis;
      long correction = isStep(difference) ? difference : 0;
      hasNewCorrection |= correction != span.correctionMillis;
      span.correctionMillis = correction;
    }
    saveMono = Long.MIN_VALUE;
  }

  /** Returns whether a correction has changed since the last call. */
  public boolean pollChange() {
    boolean result = hasNewCorrection;
    hasNewCorrection = false;
    return result;
  }

  /** Returns the milliseconds to add to the time of a record. */
  public long millis(long run, long number) {
    return spanOf(run, number).map(span -> span.correctionMillis).orElse(0L);
  }

  /** Whether the corrected time of a record is as right or wrong as the clock is now. */
  public boolean isByPresentClock(long run, long number) {
    return wallMinusMono.isPresent()
        && spanOf(run, number)
            .filter(span ->
                span.state != State.CLOSED
                    && !isStep(
                        span.bootMillis + span.correctionMillis - spans.element().bootMillis))
            .isPresent();
  }

  private Optional<Span> spanOf(long run, long number) {
    return spans.stream().filter(span -> span.run == run && span.first <= number).findFirst();
  }
}
