package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.order.GroupTasks;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.data.transport.DownloadLoop;
import io.echofield.swarmkit.data.transport.StreamId;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.storage.StoredPuts;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Keeps a download for each transfer that this node reads, and reports how it ends. Not
 * thread-safe.
 */
final class TaskDownloads {
  private static final long RECEIPT_MILLIS_MAX = 600_000;

  private final FeatureContext node;
  private final TransferRouter router;
  private final Destinations destinations;
  private final ProgressBoard board;
  private final TransferResults results;
  private final SpoolCleaner cleaner;
  private final StoredPuts storedPuts;
  private final Map<TaskKey, Finished> finishedByTask = new ConcurrentHashMap<>();
  private Map<StreamId, TaskDownload> downloadByStream = Map.of();

  /**
   * A download that has ended, while its task is still open.
   *
   * @param receipt empty for a put
   * @param sends how often the receipt was sent since its source became reachable
   * @param delayMillis the time until it is sent again, of which each evaluation uses one interval
   */
  private record Finished(Optional<Receipt> receipt, int sends, long delayMillis) {}

  TaskDownloads(
      FeatureContext node,
      TransferRouter router,
      Destinations destinations,
      ProgressBoard board,
      TransferResults results,
      SpoolCleaner cleaner) {
    this.node = node;
    this.router = router;
    this.destinations = destinations;
    this.board = board;
    this.results = results;
    this.cleaner = cleaner;
    this.storedPuts = new StoredPuts(node.dataDir());
  }

  /** Returns the download of this attempt of a transfer. */
  Optional<TaskDownload> of(Transfer transfer) {
    return Optional.ofNullable(downloadByStream.get(transfer.stream()));
  }

  /**
   * Returns the receipt of a fetch that has ended here, while its task is still open. Thread-safe.
   */
  Optional<Receipt> receiptOf(TaskKey fetch) {
    return Optional.ofNullable(finishedByTask.get(fetch)).flatMap(Finished::receipt);
  }

  /** Gives the loop the downloads of these running transfers, and stops all others. */
  void update(List<Transfer> running, DownloadLoop loop) {
    Map<StreamId, TaskDownload> reading = new LinkedHashMap<>();
    for (Transfer transfer : running) {
      if (transfer.reader().equals(router.self()) && (!transfer.isInput() || isAwaited(transfer))) {
        reading.put(transfer.stream(), of(transfer).orElseGet(() -> newDownload(transfer)));
      }
    }
    TaskDownload.orderPuts(reading.values(), source -> router.routeTo(source).isPresent());
    loop.setFiles(reading.values());
    for (TaskDownload old : downloadByStream.values()) {
      if (!reading.containsKey(old.stream())) {
        finishedByTask.remove(old.transfer().key());
        cleaner.request();
      }
    }
    downloadByStream = reading;
    reading.values().stream().filter(one -> one.end().isPresent()).forEach(this::finish);
    if (reading.isEmpty()) {
      storedPuts.unload();
    }
  }

  /** Whether the gate would let a command start here if it had its input. */
  private boolean isAwaited(Transfer input) {
    return node.client()
        .query(core -> core.waitReason(input.key()))
        .filter(why -> why.is(WaitCode.WAIT_INPUT))
        .isPresent();
  }

  private TaskDownload newDownload(Transfer transfer) {
    Predicate<Offer> isSigned =
        offer -> {
          Bytes statement = transfer.bytesToSign(node.swarmId(), offer.file());
          return node.client()
              .query(core -> core.roster().member(transfer.source()))
              .filter(source ->
                  new Ed25519Verifier().verify(source.publicKey(), statement, offer.signature()))
              .isPresent();
        };
    // The tasks of a group may be added much later than the group itself.
    TaskView task = transfer.task();
    TaskView first =
        GroupTasks.headOf(task).isEmpty()
            ? task
            : node.client().query(core -> GroupTasks.head(task, core.ledger()::task)).orElse(task);
    StoredPuts.Stamp stamp = StoredPuts.Stamp.of(first.create(), first.id().key().brief());
    return new TaskDownload(
        transfer, stamp, router, destinations, storedPuts, isSigned, this::reportProgress);
  }

  private void reportProgress(TaskDownload download) {
    if (download.end().isEmpty()) {
      download.report(board);
    } else if (!finishedByTask.containsKey(download.transfer().key())) {
      finish(download);
    }
  }

  /** Reports the end of a download. Repeated at each evaluation until its task has ended. */
  private void finish(TaskDownload download) {
    Transfer transfer = download.transfer();
    Finished before = finishedByTask.get(transfer.key());
    if (!download.end().orElseThrow().done() && before == null) {
      // Delete the files now, because the task may stay open for a long time.
      cleaner.drop(transfer.task().id(), Optional.of(transfer));
    }

    if (transfer.kind() == TransferKind.PUT) {
      finishedByTask.put(transfer.key(), new Finished(Optional.empty(), 0, 0));
      results.end(transfer, download.end().orElseThrow());
    } else if (router.routeTo(transfer.source()).isEmpty()) {
      finishedByTask.put(transfer.key(), new Finished(Optional.of(download.receipt()), 0, 0));
    } else {
      // Resend with exponential backoff, because each receipt may cost money.
      long intervalMillis = TransferGate.EVALUATE_INTERVAL_MILLIS;
      int sends = before == null ? 0 : before.sends();
      long delayMillis = before == null ? 0 : before.delayMillis() - intervalMillis;
      if (delayMillis <= 0) {
        delayMillis = Backoff.delayMillis(++sends, intervalMillis, RECEIPT_MILLIS_MAX);
        download.sendReceipt();
      }
      finishedByTask.put(
          transfer.key(), new Finished(Optional.of(download.receipt()), sends, delayMillis));
    }
  }
}
