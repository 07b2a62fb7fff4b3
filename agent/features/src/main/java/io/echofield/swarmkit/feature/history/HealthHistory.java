package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
 * Stores the results of health cycles: each one for about a day, summaries of ten minutes for two
 * weeks and of hours for a year, in at most 3 MB.
 *
 * <p>Cycles are written every few minutes, to reduce wear on SD cards; a crash loses the unwritten
 * ones. Summaries are rebuilt from the finer samples, so a crash does not affect them further.
 * While the disk refuses writes, the history has a gap.
 *
 * <p>Thread-safe. Only its own thread uses the files, and a health cycle never waits for it.
 */
public final class HealthHistory extends SampleStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthHistory.class);

  /** Interval at which buffered cycles are written. A crash loses this much history. */
  static final long WRITE_MILLIS = TimeUnit.MINUTES.toMillis(5);

  /**
   * Write interval after a reading became critical, or recovered: the last cycles may show why a
   * machine crashed.
   */
  static final long WRITE_CHANGE_MILLIS = TimeUnit.MINUTES.toMillis(1);

  /** Number of buffered cycles that triggers a write. */
  static final int WRITE_CYCLES = 200;

  /** Maximum number of cycles buffered while the disk refuses writes; older ones are dropped. */
  static final int WAITING_CYCLES_MAX = 1_000;

  /** Summaries are written in groups of this size. */
  private static final int WRITE_SUMMARIES = 6;

  /** Number of files of a finer ring that are read to rebuild unwritten summaries. */
  private static final int RECENT_FILES = 2;

  private static final long CLOSE_MILLIS = 2_000;
  private static final long READ_SECONDS = 20;
  private static final int TASKS_MAX = 1_000;

  private final Ring cycles;
  private final Ring minutes;
  private final Ring hours;
  private final ThreadPoolExecutor thread;

  // Confined to the executor's thread.
  private final List<Sample> waiting = new ArrayList<>();
  private final Downsampler tens = new Downsampler(TimeUnit.MINUTES.toMillis(10));
  private final Downsampler sixties = new Downsampler(TimeUnit.HOURS.toMillis(1));
  private boolean loaded;
  private boolean failing;
  private long last;
  private long run;
  private long triedMono;
  private Set<String> critical = Set.of();
  private boolean changed;

  /** Creates a history without accessing the folder yet. */
  public HealthHistory(Path folder) {
    this.cycles = new Ring(folder, "cycles", 3 << 19);
    this.minutes = new Ring(folder, "minutes", 1 << 19);
    this.hours = new Ring(folder, "hours", 1 << 20);
    this.thread =
        new ThreadPoolExecutor(
            0,
            1,
            30,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(TASKS_MAX),
            Daemons.named("health-history"),
            new ThreadPoolExecutor.DiscardPolicy());
  }

  /** Records the result of a health cycle. Returns immediately. */
  public void add(long wallMillis, long monoMillis, Findings found) {
    thread.execute(() -> take(wallMillis, monoMillis, found));
  }

  private void take(long wallMillis, long monoMillis, Findings found) {
    load();
    if (run == 0) {
      run = last + 1;
      triedMono = monoMillis;
    }
    last++;
    Sample sample = Sample.of(last, run, wallMillis, monoMillis, found);
    waiting.add(sample);
    tens.add(sample).ifPresent(sixties::add);
    if (waiting.size() > WAITING_CYCLES_MAX) {
      waiting.remove(0);
    }
    Set<String> nowCritical =
        found.readings().stream()
            .filter(reading -> reading.state() == HealthState.CRITICAL)
            .map(Reading::name)
            .collect(Collectors.toSet());
    changed |= !nowCritical.equals(critical);
    critical = nowCritical;
    boolean many = waiting.size() >= WRITE_CYCLES && !failing;
    if (many || monoMillis - triedMono >= (changed ? WRITE_CHANGE_MILLIS : WRITE_MILLIS)) {
      triedMono = monoMillis;
      changed = false;
      write();
    }
  }

  private void write() {
    try {
      if (!waiting.isEmpty()) {
        cycles.append(waiting);
        waiting.clear();
      }
      write(minutes, tens);
      write(hours, sixties);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.info("health-history=paused reason=\"{}\"", e.toString());
      }
      failing = true;
    }
  }

  private static void write(Ring ring, Downsampler gatherer) throws IOException {
    List<Sample> whole = gatherer.whole();
    if (whole.size() >= WRITE_SUMMARIES) {
      ring.append(whole);
      gatherer.written(whole.size());
    }
  }

  /** Continues where the last process stopped. */
  private void load() {
    if (loaded) {
      return;
    }
    loaded = true;
    try {
      long hour = newest(hours);
      long ten = newest(minutes);
      last = Math.max(newest(cycles), Math.max(hour, ten));
      minutes.read(RECENT_FILES, samples -> after(samples, hour, sixties::add));
      cycles.read(
          RECENT_FILES, samples -> after(samples, ten, s -> tens.add(s).ifPresent(sixties::add)));
    } catch (IOException e) {
      LOG.info("health-history=not-read reason=\"{}\"", e.toString());
    }
  }

  private static void after(List<Sample> samples, long number, Consumer<Sample> use) {
    samples.stream().filter(sample -> sample.number() > number).forEach(use);
  }

  private static long newest(Ring ring) throws IOException {
    long[] newest = {0};
    ring.read(
        RECENT_FILES, samples -> samples.forEach(s -> newest[0] = Math.max(newest[0], s.number())));
    return newest[0];
  }

  /** Calls a reader on the thread that uses the files. */
  @Override
  public <T> T read(Callable<T> reader) throws IOException {
    if (thread.isShutdown()) {
      throw new IOException("the node is stopping");
    }
    Future<T> answer = thread.submit(reader);
    try {
      return answer.get(READ_SECONDS, TimeUnit.SECONDS);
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
  void forEachSummary(Consumer<Sample> use) throws IOException {
    load();
    each(minutes, tens.whole(), Long.MAX_VALUE, new long[1], use);
    tens.begun().ifPresent(use);
  }

  /** Whether the current process recorded the sample. Call only from {@link #read}. */
  boolean isOfThisProcess(Sample sample) {
    return sample.run() == run;
  }

  /** Visits the samples, using the finest resolution available for each period. */
  @Override
  void forEach(Consumer<Sample> use) throws IOException {
    load();
    long firstCycle = first(cycles, waiting);
    long firstTen = Math.min(first(minutes, tens.whole()), firstCycle);
    long[] told = {0};
    each(hours, sixties.whole(), firstTen, told, use);
    each(minutes, tens.whole(), firstCycle, told, use);
    each(cycles, waiting, Long.MAX_VALUE, told, use);
  }

  /**
   * Visits the samples of one ring.
   *
   * @param before samples that begin with this cycle or later come from a finer ring
   * @param told holds the number of the last cycle visited
   */
  private static void each(
      Ring ring, List<Sample> unwritten, long before, long[] told, Consumer<Sample> use)
      throws IOException {
    Ring.Reader reader =
        samples -> {
          for (Sample sample : samples) {
            if (sample.first() < before && sample.number() > told[0]) {
              told[0] = sample.number();
              use.accept(sample);
            }
          }
        };
    ring.read(Integer.MAX_VALUE, reader);
    reader.read(unwritten);
  }

  private static long first(Ring ring, List<Sample> unwritten) throws IOException {
    return ring.oldest()
        .or(() -> unwritten.stream().findFirst())
        .map(Sample::first)
        .orElse(Long.MAX_VALUE);
  }

  /** Writes the buffered samples, waiting at most two seconds for the disk. */
  @Override
  public void close() {
    thread.execute(
        () -> {
          if (run > 0) {
            write();
          }
        });
    thread.shutdown();
    boolean unused = Daemons.awaitEnd(thread, CLOSE_MILLIS);
  }
}
