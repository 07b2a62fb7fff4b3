package io.echofield.swarmkit.data.delivery.base;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.VerifiedNote;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.driver.Worker;
import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/**
 * Runs one sink on a thread of its own, so that neither a slow broker holds up files, nor large
 * files hold up messages. Thread-safe; only {@link #call} blocks.
 */
public final class SinkRunner implements Confined<SinkExchange> {
  /** Maximum number of queued reports. Further ones are dropped, and their sources resend them. */
  private static final int REPORTS_MAX = 1_024;

  /** Longest wait for a parcel to be stored. The last piece of a large file takes minutes. */
  private static final long CALL_MILLIS_MAX = 600_000;

  /** Pause between two checks for abandoned downloads. */
  private static final long TIDY_MILLIS = 60_000;

  private final FileTree tree;
  private final String busyReason;
  private final Worker worker;
  private final SinkExchange exchange;
  private final Queue<VerifiedNote> reports = new LinkedBlockingQueue<>(REPORTS_MAX);

  /**
   * Creates a runner.
   *
   * @param tree the sink's folder, which is released after each use
   * @param busyReason what a carrier is told if the sink hangs
   * @param exchanges creates the exchange from the executor of its thread
   */
  public SinkRunner(
      String name, FileTree tree, String busyReason, Function<Executor, SinkExchange> exchanges) {
    this.tree = tree;
    this.busyReason = busyReason;
    this.worker = new Worker(name, this::step, this::cleanUp);
    this.exchange = exchanges.apply(this::submit);
  }

  public Worker worker() {
    return worker;
  }

  public void onReport(VerifiedNote report) {
    if (reports.offer(report)) {
      worker.schedule(0);
    }
  }

  /** Forgets the sources of machines that are no longer members. */
  public void retainStations(SourceKind kind, Map<Author, NodeId> members) {
    submit(() -> exchange.retainStations(kind, members));
  }

  /** See {@link Sink#discardIncomplete}. */
  public void discardIncomplete(NodeId station) {
    submit(() -> exchange.discardIncomplete(station));
  }

  @Override
  public <R> R call(Work<SinkExchange, R> work) throws IOException {
    return worker.call(() -> work.apply(exchange), CALL_MILLIS_MAX, busyReason);
  }

  /**
   * A step follows each task, so new reports do not wait for the backlogs of all other stations.
   */
  private void submit(Runnable task) {
    worker.execute(() -> {
      worker.schedule(0);
      task.run();
    });
  }

  private void step() throws IOException {
    try (tree) {
      for (int left = reports.size(); left > 0; left--) {
        VerifiedNote report = reports.remove();
        exchange.onReport(report.author().author(), report.author().name(), report.note());
      }
      worker.schedule(exchange.step());
    }
    if (exchange.stopAbandoned()) {
      worker.schedule(TIDY_MILLIS);
    }
  }

  private void cleanUp() {
    try (tree) {
      exchange.close();
    } catch (IOException e) {
      // An open folder holds no unwritten data.
    }
  }
}
