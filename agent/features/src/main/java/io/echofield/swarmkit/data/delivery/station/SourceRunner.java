package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.SourceOptions;
import io.echofield.swarmkit.data.delivery.VerifiedNote;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs one source on a thread of its own, so that a hung disk does not block other sources. */
public final class SourceRunner implements RunningSource {
  /** Time without disk activity after which running work is considered blocked on the disk. */
  private static final long HUNG_MILLIS = 300_000;

  /** Maximum number of queued receipts. Further ones are dropped, and the report is repeated. */
  private static final int RECEIPTS_MAX = 16;

  /** Longest time for which a carrier waits for this source before it turns to others. */
  private static final long CALL_MILLIS_MAX = 10_000;

  private final SourceOptions options;
  private final FileTree state;
  private final Supplier<Optional<BaseContact>> base;
  private final Worker worker;
  private final SourceInput input;
  private final Queue<VerifiedNote> receipts = new ArrayBlockingQueue<>(RECEIPTS_MAX);

  // Read by other threads.
  private volatile SourceSummary summary;
  private volatile long lastArrivalMillis;
  private volatile long revision;
  private volatile OptionalLong busySinceMillis = OptionalLong.empty();

  // Confined to the source's thread.
  private Optional<IOException> failure = Optional.empty();
  private long retryMillis = Long.MIN_VALUE;

  /**
   * Creates a runner, which starts when its worker is scheduled.
   *
   * @param state the folder of the source's own files
   * @param inputs creates the input, which schedules the worker when it has news
   */
  public SourceRunner(
      SourceOptions options,
      FileTree state,
      Supplier<Optional<BaseContact>> base,
      Function<Worker, SourceInput> inputs) {
    this.options = options;
    this.state = state;
    this.base = base;
    this.summary = options.kind().startingSummary();
    this.worker = new Worker("collect-" + options.name(), this::step, this::closeInput);
    this.input = inputs.apply(worker);
  }

  public Worker worker() {
    return worker;
  }

  @Override
  public SourceOptions options() {
    return options;
  }

  @Override
  public long revision() {
    return revision;
  }

  @Override
  public KnownSource status() {
    long now = LinkThread.monoMillis();
    long stalled = now - Math.max(busySinceMillis.orElse(now), input.folder().lastUseMillis());
    return KnownSource.newBuilder()
        .setSource(options.name())
        .setLastArrival(lastArrivalMillis)
        .setFoundFiles(summary.getFoundFiles())
        .setSummary(
            stalled < HUNG_MILLIS
                ? summary
                : summaryWith(SourceFaults.of(SourceFault.Kind.HUNG, stalled / 1_000, place())))
        .build();
  }

  private String place() {
    return input.folder().locate("").toString();
  }

  private SourceSummary summaryWith(SourceFault fault) {
    return summary.toBuilder().clearFaults().addFaults(fault).build();
  }

  /** Queues a receipt from a link. Never blocks. */
  public void onReceipt(VerifiedNote receipt) {
    if (options.kind().isReceipt(receipt.note()) && receipts.offer(receipt)) {
      worker.schedule(0);
    }
  }

  @Override
  public <R> R call(Work<Source, R> work) throws IOException {
    return worker.call(() -> use(work), CALL_MILLIS_MAX, "still reading " + place());
  }

  private void step() {
    try {
      worker.schedule(use(this::advance));
    } catch (IOException e) {
      // The summary shows the error.
      worker.schedule(retryMillis - LinkThread.monoMillis());
    }
  }

  private long advance(Source source) throws IOException {
    if (source.pollArrival()) {
      lastArrivalMillis = System.currentTimeMillis();
    }
    long pauseMillis = source.step();
    summary = source.summary();
    revision =
        Objects.hash(
            summary.getWaitingFiles(),
            summary.getWaitingBytes(),
            summary.getFaultsCount(),
            source.revision());
    return Math.min(pauseMillis, input.pauseMillisMax(summary));
  }

  /**
   * Brings the source up to date, and runs work on it. After a failure, throws that for a while.
   */
  private <R> R use(Work<Source, R> work) throws IOException {
    if (LinkThread.monoMillis() < retryMillis) {
      throw failure.orElseThrow();
    }
    failure = Optional.empty();
    busySinceMillis = OptionalLong.of(LinkThread.monoMillis());
    try {
      Source source = input.refresh(base.get());
      while (!receipts.isEmpty()) {
        VerifiedNote receipt = receipts.remove();
        source.onReceipt(receipt.author().author(), receipt.note());
      }
      R result = work.apply(source);
      input.release();
      return result;
    } catch (IOException e) {
      fail(e);
      throw e;
    } catch (UncheckedIOException e) {
      fail(e.getCause());
      throw e.getCause();
    } catch (RuntimeException | Error e) {
      fail(new IOException(e));
      throw e;
    } finally {
      busySinceMillis = OptionalLong.empty();
    }
  }

  /** Closes the source, so that the next attempt starts from what is on disk. */
  private void fail(IOException error) {
    failure = Optional.of(error);
    retryMillis = LinkThread.monoMillis() + Worker.RETRY_MILLIS;
    // The interrupt of a closed worker is no fault of the disk. It cleans up next, and can then
    // sync.
    if (!worker.isClosed()) {
      summary = summaryWith(SourceFaults.notRecorded(state, error));
      closeInput();
    }
  }

  private void closeInput() {
    try (state) {
      input.close(failure.isPresent());
    } catch (IOException e) {
      // The next start performs crash recovery.
    }
  }
}
