package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.time.WallTime;
import io.echofield.swarmkit.data.clock.ClockCorrections;
import io.echofield.swarmkit.data.clock.MachineClocks;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores health cycle results in at most 5 MB: individual cycles for about a day, ten-minute
 * summaries for two weeks, and hourly summaries for a year.
 *
 * <p>Cycles are written every few minutes, to reduce wear on SD cards; a crash loses the unwritten
 * ones. A run's first cycles are written sooner, because a timer may cut its power within minutes.
 * Summaries are rebuilt from the finer samples, so a crash does not affect them further. While the
 * disk refuses writes, the history has a gap.
 *
 * <p>Thread-safe. Only its own thread uses the files, and a health cycle never waits for it.
 */
public final class HealthHistory extends SampleStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthHistory.class);

  /** Interval at which buffered cycles are written. A crash loses this much history. */
  static final long WRITE_INTERVAL_MILLIS = TimeUnit.MINUTES.toMillis(5);

  /**
   * Write interval after a reading has changed its state: the last cycles may show why a machine
   * crashed.
   */
  static final long URGENT_WRITE_INTERVAL_MILLIS = TimeUnit.MINUTES.toMillis(1);

  private static final long WRITE_INTERVAL_MILLIS_MIN = 20_000;

  /** Number of buffered cycles that triggers a write. */
  static final int CYCLES_PER_WRITE = 200;

  /** Maximum number of cycles buffered while the disk refuses writes; older ones are dropped. */
  static final int BUFFERED_CYCLES_MAX = 1_000;

  /** That is a sixth more ten-minute summaries at most. */
  private static final int RELAPSES_PER_DAY_MAX = 24;

  /** Summaries are written in groups of this size. */
  private static final int SUMMARIES_PER_WRITE = 6;

  /** Number of recent higher-resolution files that are read to rebuild unwritten summaries. */
  private static final int RECENT_FILES = 2;

  private static final long CLOSE_TIMEOUT_MILLIS = 2_000;
  private static final long READ_TIMEOUT_SECONDS = 20;
  private static final int TASKS_MAX = 1_000;

  private final Path folder;
  private final MachineClocks clocks;
  private final Ring cycles;
  private final Ring minutes;
  private final Ring hours;
  private final ThreadPoolExecutor executor;

  // Confined to the executor's thread.
  private final List<Sample> bufferedCycles = new ArrayList<>();
  private final Downsampler tenMinuteSampler =
      new Downsampler(TimeUnit.MINUTES.toMillis(10), RELAPSES_PER_DAY_MAX);
  private final Downsampler hourSampler = new Downsampler(TimeUnit.HOURS.toMillis(1), 0);
  private Optional<ClockCorrections> corrections = Optional.empty();
  private boolean loaded;
  private boolean writeFailing;
  private long lastCycle;
  private long run;
  private long runStartMono;
  private long lastWriteAttemptMono;
  private Map<String, HealthState> lastFaults = Map.of();
  private boolean stateChanged;

  /** Creates a history for cycles that were not timed by this machine's clocks. */
  public HealthHistory(Path folder) {
    this(folder, () -> 0);
  }

  /** Creates a history without accessing the folder yet. */
  HealthHistory(Path folder, MachineClocks clocks) {
    this.folder = folder;
    this.clocks = clocks;
    this.cycles = new Ring(folder, "cycles", 3 << 19);
    this.minutes = new Ring(folder, "minutes", 1 << 19);
    this.hours = new Ring(folder, "hours", 3 << 20);
    this.executor =
        new ThreadPoolExecutor(
            0,
            1,
            30,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(TASKS_MAX),
            Daemons.threadFactory("health-history"),
            new ThreadPoolExecutor.DiscardPolicy());
  }

  /** Records the result of a health cycle. Returns immediately. */
  public void add(long wallMillis, long monoMillis, Findings findings) {
    executor.execute(() -> recordCycle(wallMillis, monoMillis, findings));
  }

  private void recordCycle(long wallMillis, long monoMillis, Findings findings) {
    load();
    if (run == 0) {
      run = lastCycle + 1;
      runStartMono = monoMillis;
      lastWriteAttemptMono = monoMillis;
    }
    observeClocks();
    lastCycle++;
    Sample sample = Sample.of(lastCycle, run, wallMillis, monoMillis, findings);
    bufferedCycles.add(sample);
    tenMinuteSampler.add(sample).ifPresent(hourSampler::add);
    if (bufferedCycles.size() > BUFFERED_CYCLES_MAX) {
      bufferedCycles.removeFirst();
    }
    Map<String, HealthState> faults =
        findings.readings().stream()
            .filter(reading -> reading.state() != HealthState.OK)
            .collect(Collectors.toMap(Reading::name, Reading::state, (first, other) -> first));
    stateChanged |= !faults.equals(lastFaults);
    lastFaults = faults;
    boolean many = bufferedCycles.size() >= CYCLES_PER_WRITE && !writeFailing;
    if (many || monoMillis - lastWriteAttemptMono >= writeIntervalMillis()) {
      lastWriteAttemptMono = monoMillis;
      stateChanged = false;
      write();
    }
  }

  /** A run's first cycle is written immediately. Then the interval grows with the run's age. */
  private long writeIntervalMillis() {
    long ageMillis = lastWriteAttemptMono - runStartMono;
    long longest = stateChanged ? URGENT_WRITE_INTERVAL_MILLIS : WRITE_INTERVAL_MILLIS;
    return lastCycle == run
        ? 0
        : Math.min(Math.max(ageMillis / 2, WRITE_INTERVAL_MILLIS_MIN), longest);
  }

  /** Writes the buffered cycles soon, so that a power cut does not take back what has been told. */
  void flush() {
    executor.execute(() -> {
      if (run > 0) {
        write();
      }
    });
  }

  private ClockCorrections corrections() {
    if (corrections.isEmpty()) {
      // A gap between two runs is an absence: a whole history must not move for a step that nobody
      // saw.
      corrections = Optional.of(new ClockCorrections(folder, clocks, false));
    }
    return corrections.get();
  }

  private void observeClocks() {
    if (run > 0) {
      corrections().observe(run, lastCycle + 1);
    }
  }

  /** Returns a consumer that passes samples on with their corrected times. */
  private Consumer<Sample> correcting(Consumer<Sample> consumer) {
    observeClocks();
    return sample -> {
      long millis = corrections().millis(sample.run(), sample.firstCycle());
      consumer.accept(millis == 0 ? sample : sample.startingAt(sample.fromMillis() + millis));
    };
  }

  private void write() {
    try {
      if (!bufferedCycles.isEmpty()) {
        cycles.append(bufferedCycles);
        bufferedCycles.clear();
      }
      write(minutes, tenMinuteSampler);
      write(hours, hourSampler);
      writeFailing = false;
    } catch (IOException e) {
      if (!writeFailing) {
        LOG.info("health-history=paused reason=\"{}\"", e.toString());
      }
      writeFailing = true;
    }
  }

  private static void write(Ring ring, Downsampler sampler) throws IOException {
    List<Sample> completed = sampler.completed();
    if (completed.size() >= SUMMARIES_PER_WRITE) {
      ring.append(completed);
      sampler.markWritten(completed.size());
    }
  }

  /** Loads the state left by the previous process. */
  private void load() {
    if (loaded) {
      return;
    }
    loaded = true;
    try {
      long hour = newestCycle(hours);
      long ten = newestCycle(minutes);
      lastCycle = Math.max(newestCycle(cycles), Math.max(hour, ten));
      minutes.read(RECENT_FILES, samples -> forEachAfter(samples, hour, hourSampler::add));
      cycles.read(
          RECENT_FILES,
          samples ->
              forEachAfter(samples, ten, s -> tenMinuteSampler.add(s).ifPresent(hourSampler::add)));
    } catch (IOException e) {
      LOG.info("health-history=not-read reason=\"{}\"", e.toString());
    }
  }

  private static void forEachAfter(List<Sample> samples, long number, Consumer<Sample> consumer) {
    samples.stream().filter(sample -> sample.lastCycle() > number).forEach(consumer);
  }

  private static long newestCycle(Ring ring) throws IOException {
    long[] newest = {0};
    ring.read(
        RECENT_FILES,
        samples -> samples.forEach(s -> newest[0] = Math.max(newest[0], s.lastCycle())));
    return newest[0];
  }

  /** Calls a reader on the thread that uses the files. */
  @Override
  public <T> T read(Callable<T> reader) throws IOException {
    if (executor.isShutdown()) {
      throw new IOException("the node is stopping");
    }
    Future<T> answer = executor.submit(reader);
    try {
      return answer.get(READ_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IOException("cannot read the health history: " + e.getCause().getMessage(), e);
    } catch (TimeoutException e) {
      throw new IOException("timed out reading the health history from disk", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /**
   * Visits the ten-minute summaries, ending with the incomplete one. Call only from {@link #read}.
   */
  void forEachSummary(Consumer<Sample> visitor) throws IOException {
    load();
    Consumer<Sample> consumer = correcting(visitor);
    forEachInRing(minutes, tenMinuteSampler.completed(), Long.MAX_VALUE, new long[1], consumer);
    tenMinuteSampler.current().ifPresent(consumer);
  }

  /** Visits the summaries of one resolution. Call only from {@link #read}. */
  void forEachSummary(Resolution resolution, Consumer<Sample> visitor) throws IOException {
    if (resolution == Resolution.HOUR) {
      forEachHour(visitor);
    } else {
      forEachSummary(visitor);
    }
  }

  /** Visits the hourly summaries, ending with the incomplete one. */
  private void forEachHour(Consumer<Sample> visitor) throws IOException {
    load();
    Downsampler newest = new Downsampler(TimeUnit.HOURS.toMillis(1), 0);
    hourSampler.current().ifPresent(newest::add);
    tenMinuteSampler.current().ifPresent(newest::add);
    List<Sample> unwritten = new ArrayList<>(hourSampler.completed());
    unwritten.addAll(newest.completed());
    newest.current().ifPresent(unwritten::add);
    forEachInRing(hours, unwritten, Long.MAX_VALUE, new long[1], correcting(visitor));
  }

  /**
   * Whether the sample's time shares the present error of the clock. Call only from {@link #read}.
   */
  boolean isByPresentClock(Sample sample) {
    return corrections().isByPresentClock(sample.run(), sample.firstCycle());
  }

  /** Visits the samples, using the finest resolution available for each period. */
  @Override
  void forEach(Consumer<Sample> visitor) throws IOException {
    forEachSince(Long.MIN_VALUE, visitor);
  }

  @Override
  void forEachSince(long sinceMillis, Consumer<Sample> visitor) throws IOException {
    load();
    Consumer<Sample> consumer = correcting(visitor);
    Optional<Sample> oldestCycle = oldest(cycles, bufferedCycles);
    Optional<Sample> oldestTen = oldest(minutes, tenMinuteSampler.completed());
    long firstCycle = oldestCycle.map(Sample::firstCycle).orElse(Long.MAX_VALUE);
    long firstTen = Math.min(oldestTen.map(Sample::firstCycle).orElse(firstCycle), firstCycle);
    long[] lastVisited = {0};
    if (oldestTen.filter(sample -> beginsBefore(sample, sinceMillis)).isEmpty()) {
      forEachInRing(hours, hourSampler.completed(), firstTen, lastVisited, consumer);
    }
    forEachInRing(minutes, tenMinuteSampler.completed(), firstCycle, lastVisited, consumer);
    forEachInRing(cycles, bufferedCycles, Long.MAX_VALUE, lastVisited, consumer);
  }

  private boolean beginsBefore(Sample sample, long millis) {
    long from = sample.fromMillis() + corrections().millis(sample.run(), sample.firstCycle());
    return WallTime.isPlausible(from) && from < millis;
  }

  /**
   * Visits the samples of one ring.
   *
   * @param before the first cycle that is read from a higher-resolution ring instead
   * @param lastVisited holds the number of the last cycle visited
   */
  private static void forEachInRing(
      Ring ring, List<Sample> unwritten, long before, long[] lastVisited, Consumer<Sample> consumer)
      throws IOException {
    Ring.Reader reader =
        samples -> {
          for (Sample sample : samples) {
            if (sample.firstCycle() < before && sample.lastCycle() > lastVisited[0]) {
              lastVisited[0] = sample.lastCycle();
              consumer.accept(sample);
            }
          }
        };
    ring.read(Integer.MAX_VALUE, reader);
    reader.read(unwritten);
  }

  private static Optional<Sample> oldest(Ring ring, List<Sample> unwritten) throws IOException {
    return ring.oldest().or(() -> unwritten.stream().findFirst());
  }

  /** Writes the buffered samples, waiting at most two seconds for the disk. */
  @Override
  public void close() {
    flush();
    executor.shutdown();
    var _ = Daemons.awaitEnd(executor, CLOSE_TIMEOUT_MILLIS);
  }
}
