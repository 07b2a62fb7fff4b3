package io.echofield.swarmkit.feature.transfer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.PeerAbilities;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Command.EndTransfers.End;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.order.GroupTasks;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's open transfers, and completes the transfer tasks targeted at this node. All
 * state is in the ledger and in partial files, so transfers resume after a restart. Its thread
 * exists only while it has work.
 */
final class TransferRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TransferRunner.class);

  /** Interval at which running transfers are re-evaluated, to notice a pause or expiry. */
  private static final long EVALUATE_INTERVAL_MILLIS = 2_000;

  /**
   * Number of open transfers per millisecond of delay between passes. Each change costs a pass over
   * all of them.
   */
  private static final int TRANSFERS_PER_MILLI = 4;

  private static final long RECEIPT_MILLIS_MAX = 600_000;
  private static final long CLEANUP_INTERVAL_MILLIS = 600_000;

  /** Maximum total size of the queued messages; further ones are dropped and requested again. */
  private static final int QUEUED_BYTES_MAX = 4 << 20;

  private static final int MESSAGE_OVERHEAD_BYTES = 256;

  // Set at construction.
  private final FeatureContext node;
  private final Author self;
  private final TransferRouter router;
  private final Offers offers;
  private final Destinations destinations;
  private final Spool spool;
  private final ProgressBoard board;
  private final CommandInputs inputs;
  private final Worker timer = new Worker("transfers", this::run);

  // Accessed from any thread.
  private final Queue<TransferMessage> inbox = new ConcurrentLinkedQueue<>();
  private final Semaphore inboxCapacity = new Semaphore(QUEUED_BYTES_MAX);
  private final AtomicBoolean changed = new AtomicBoolean(true);
  private volatile List<Transfer> openTransfers = List.of();
  private volatile boolean sawTransfers;
  private volatile Runnable changeListener = () -> {};
  private volatile List<Transfer> allowedTransfers = List.of();
  private final AtomicBoolean piecesChanged = new AtomicBoolean();
  private final Map<TaskKey, Finished> finishedByTask = new ConcurrentHashMap<>();
  private final Map<Path, PieceDownload> pieceByFolder = new ConcurrentHashMap<>();

  // Guarded by this.
  private final Downloads downloads;
  private final StoredPuts storedPuts;
  private final PendingEnds pendingEnds = new PendingEnds(this::write);
  private final IdentityHashMap<TaskView, ExecutionGate.Verdict> verdicts = new IdentityHashMap<>();
  private List<TaskDownload> taskDownloads = List.of();

  /** Whether a piece waits for the end of an identical download. */
  private boolean hasDuplicatePiece;

  @GuardedBy("this")
  private Set<Bytes> lastNeededFiles = Set.of();

  @GuardedBy("this")
  private long nextEvaluationMillis;

  @GuardedBy("this")
  private long nextGateCheckMillis = Long.MIN_VALUE;

  @GuardedBy("this")
  private long nextChangePassMillis = Long.MIN_VALUE;

  @GuardedBy("this")
  private long nextCleanupMillis = LinkThread.monoMillis() + CLEANUP_INTERVAL_MILLIS;

  @GuardedBy("this")
  private boolean closed;

  /**
   * A download that has ended, while its task is still open.
   *
   * @param receipt empty for a put
   * @param evaluations the number of evaluations in a row that could have sent the receipt
   */
  private record Finished(Optional<Receipt> receipt, int evaluations) {}

  TransferRunner(
      FeatureContext node,
      TransferRouter router,
      Offers offers,
      Destinations destinations,
      ProgressBoard board) {
    this.node = node;
    this.self = node.signer().author();
    this.router = router;
    this.offers = offers;
    this.destinations = destinations;
    this.spool = destinations.spool();
    this.board = board;
    this.inputs = new CommandInputs(node.dataDir());
    this.downloads = new Downloads(router::routeTo, this::onProgress);
    this.storedPuts = new StoredPuts(node.dataDir());
  }

  /** Sets the open transfers. Never blocks. */
  void setOpenTransfers(List<TaskView> tasks) {
    openTransfers =
        tasks.stream().flatMap(task -> Transfer.ofTaskOrInput(task, self).stream()).toList();
    inputs.retainOnly(openTransfers);
    if (!openTransfers.stream().allMatch(Transfer::isInput)) {
      sawTransfers = true;
    }
    wake();
  }

  /**
   * Starts downloading a piece, replacing any other download into the same folder. Never blocks.
   */
  void addPiece(Path folder, PieceDownload download) {
    pieceByFolder.put(folder, download);
    wakePieces();
  }

  void removePiece(Path folder, PieceDownload download) {
    if (pieceByFolder.remove(folder, download)) {
      wakePieces();
    }
  }

  /** Signals a change to the pieces, which needs no pass over the open transfers. */
  void wakePieces() {
    piecesChanged.set(true);
    timer.schedule(0);
  }

  void wake() {
    changed.set(true);
    timer.schedule(0);
  }

  CommandInputs inputs() {
    return inputs;
  }

  boolean hasSeenTransfers() {
    return sawTransfers;
  }

  List<Transfer> openTransfers() {
    return openTransfers;
  }

  /** Returns the open transfers that are neither expired nor held back by this node's gate. */
  List<Transfer> allowedTransfers() {
    return allowedTransfers;
  }

  /** Sets who is told when {@link #allowedTransfers} changes. It must not block. */
  void onChange(Runnable listener) {
    changeListener = listener;
  }

  /** Returns the receipt of a fetch that has ended here, while its task is still open. */
  Optional<Receipt> receiptOf(TaskKey fetch) {
    return Optional.ofNullable(finishedByTask.get(fetch)).flatMap(Finished::receipt);
  }

  /** Does all due work on the calling thread, and writes the ends of tasks without delay. */
  synchronized void update() throws IOException {
    nextChangePassMillis = Long.MIN_VALUE;
    run();
    pendingEnds.write(false, LinkThread.monoMillis());
  }

  /** A short piece of work on a download. */
  interface DownloadStep<T> {
    T apply(TaskDownload download) throws IOException;
  }

  /**
   * Runs a step on the calling thread; empty if this node does not read that attempt of the
   * transfer now.
   */
  synchronized <T> Optional<T> withDownload(Transfer transfer, DownloadStep<T> step)
      throws IOException {
    Optional<TaskDownload> download =
        taskDownload(transfer.source(), transfer.key())
            .filter(one -> one.transfer().attempt() == transfer.attempt());
    if (download.isEmpty()) {
      return Optional.empty();
    }
    T result = step.apply(download.get());
    downloads.touch(download.get());
    return Optional.of(result);
  }

  /** Returns the files that this node still has to send. */
  Set<Bytes> neededFiles() {
    long now = System.currentTimeMillis();
    return openTransfers.stream()
        .filter(transfer -> transfer.source().equals(self) && !transfer.isExpired(now))
        .flatMap(transfer -> transfer.file().stream())
        .collect(Collectors.toSet());
  }

  /** Queues a message for this node, other than a request. Never blocks. */
  void enqueue(TransferMessage message) {
    if (inboxCapacity.tryAcquire(bytes(message))) {
      inbox.add(message);
      timer.schedule(0);
    }
  }

  private static int bytes(TransferMessage message) {
    return MESSAGE_OVERHEAD_BYTES
        + (message.content() instanceof Part part ? part.bytes().size() : 0);
  }

  private synchronized void run() throws IOException {
    if (closed) {
      return;
    }
    long now = LinkThread.monoMillis();
    boolean hasChanges = now >= nextChangePassMillis && changed.getAndSet(false);
    if (hasChanges || now >= nextEvaluationMillis) {
      hasChanges |= evaluate();
      nextChangePassMillis = LinkThread.monoMillis() + openTransfers.size() / TRANSFERS_PER_MILLI;
    }
    if (piecesChanged.get()) {
      hasChanges |= updateDownloads();
    }
    for (int left = inbox.size(); left > 0; left--) {
      TransferMessage message = inbox.remove();
      inboxCapacity.release(bytes(message));
      deliver(message);
    }
    long wakeMillis = Math.min(nextEvaluationMillis, downloads.step(LinkThread.monoMillis()));
    wakeMillis =
        Math.min(wakeMillis, pendingEnds.write(downloads.anyWaits(), LinkThread.monoMillis()));
    if (hasChanges || LinkThread.monoMillis() >= nextCleanupMillis) {
      cleanUp();
    }
    wakeMillis = changed.get() ? Math.min(wakeMillis, nextChangePassMillis) : wakeMillis;
    wakeMillis = spool.exists() ? Math.min(wakeMillis, nextCleanupMillis) : wakeMillis;
    if (wakeMillis != Long.MAX_VALUE) {
      timer.schedule(Math.max(0, wakeMillis - LinkThread.monoMillis()));
    }
  }

  /**
   * Starts the transfers that may run and stops all others. Returns whether a download was stopped.
   */
  @GuardedBy("this")
  private boolean evaluate() {
    long wallMillis = System.currentTimeMillis();
    List<Transfer> all = openTransfers;
    refreshVerdicts(all);
    cancelReplacedPuts(all);
    List<Transfer> allowed = all.stream().filter(one -> isAllowed(one, wallMillis)).toList();
    offers.retainOnly(allowed.stream().filter(one -> one.source().equals(self)).toList());
    board.retainOnly(all.stream().map(Transfer::key).collect(Collectors.toSet()));
    List<TaskDownload> reading = new ArrayList<>();
    for (Transfer transfer : allowed.stream().filter(Transfer::isRunning).toList()) {
      if (transfer.source().equals(self) && transfer.kind() != TransferKind.PUT) {
        prepare(transfer);
      }
      if (transfer.reader().equals(self) && (!transfer.isInput() || isAwaited(transfer))) {
        reading.add(
            taskDownload(transfer.source(), transfer.key())
                .filter(old -> old.transfer().attempt() == transfer.attempt())
                .orElseGet(() -> newDownload(transfer)));
      }
    }
    taskDownloads = reading;
    boolean hasStopped = updateDownloads();
    if (!allowed.equals(allowedTransfers)) {
      allowedTransfers = allowed;
      changeListener.run();
    }
    reading.stream().filter(one -> one.end().isPresent()).forEach(this::finish);
    if (reading.isEmpty()) {
      storedPuts.unload();
    }
    boolean runs = all.stream().anyMatch(one -> one.isRunning() && !isExpired(one, wallMillis));
    boolean mustEnd = all.stream().anyMatch(this::endsHere);
    nextEvaluationMillis =
        runs || mustEnd ? LinkThread.monoMillis() + EVALUATE_INTERVAL_MILLIS : Long.MAX_VALUE;
    return hasStopped;
  }

  /** Whether a transfer is running, and this node must end its task. */
  private boolean endsHere(Transfer transfer) {
    return transfer.isRunning() && !transfer.isInput() && transfer.target().equals(self);
  }

  /** Whether the gate would let a command start here if it had its input. */
  private boolean isAwaited(Transfer input) {
    return node.client()
        .query(core -> core.waitReason(input.key()))
        .filter(why -> why.is(WaitCode.WAIT_INPUT))
        .isPresent();
  }

  /**
   * Cancels superseded puts to machines with an earlier release, which stores puts in any order
   * (Y-7).
   */
  private void cancelReplacedPuts(List<Transfer> all) {
    Map<TaskKey, Transfer> replacements = Transfer.replacements(all);
    for (Transfer put : all) {
      Transfer later = replacements.get(put.key());
      if (later != null
          && put.source().equals(self)
          && !later.file().equals(put.file())
          && node.client().query(core -> new PeerAbilities(core, put.target()).isFirstRelease())) {
        String reason = TransferTexts.replacedBy(later.key().brief());
        ApiAnswer unused = node.client().command(new Command.CancelTask(put.key(), reason), "task");
      }
    }
  }

  /**
   * Refreshes the execution gate's verdicts. The target checks for itself, because any member can
   * write RUNNING in another's name.
   */
  @GuardedBy("this")
  private void refreshVerdicts(List<Transfer> all) {
    if (LinkThread.monoMillis() >= nextGateCheckMillis || all.size() <= NodeClient.SLICE_TASKS) {
      nextGateCheckMillis = LinkThread.monoMillis() + EVALUATE_INTERVAL_MILLIS;
      verdicts.clear();
    }
    node.client()
        .forEachSlice(
            all.stream()
                .filter(this::endsHere)
                .map(Transfer::task)
                .filter(task -> !verdicts.containsKey(task))
                .toList(),
            (core, slice) -> slice.forEach(task -> verdicts.put(task, core.judge(task))));
  }

  /**
   * Whether a transfer has expired. Asks the core, which knows whether this machine's clock is
   * ahead of the creator's.
   */
  boolean isExpired(Transfer transfer, long wallMillis) {
    return transfer.isExpired(wallMillis)
        && (transfer.task().creator().equals(self)
            || node.client().query(core -> core.isExpired(transfer.task(), wallMillis)));
  }

  private boolean isAllowed(Transfer transfer, long wallMillis) {
    if (transfer.isInput() || !transfer.target().equals(self)) {
      return !isExpired(transfer, wallMillis);
    } else if (!transfer.isRunning()) {
      return transfer.kind() == TransferKind.PUT;
    }
    ExecutionGate.Verdict verdict = verdicts.get(transfer.task());
    if (verdict instanceof ExecutionGate.Refuse refusal) {
      end(transfer, new Download.End(false, refusal.reason()));
    }
    return verdict instanceof ExecutionGate.Run;
  }

  private void prepare(Transfer transfer) {
    try {
      offers.prepare(
          transfer,
          source -> {
            wake();
            source.ifPresent(this::announce);
          });
    } catch (IOException e) {
      end(transfer, new Download.End(false, reason(e)));
    }
  }

  /**
   * Sends the offer unprompted, so that a receiver whose first request came too early need not wait
   * for its retry.
   */
  private void announce(Offers.Source source) {
    try {
      router.send(router.returnRouteTo(source.transfer().reader()), offers.offer(source));
    } catch (RuntimeException e) {
      LOG.debug("transfer=not-offered reason=\"{}\"", e.toString()); // The node is stopping.
    }
  }

  /** Schedules the downloads of tasks and pieces. Returns whether that of a task was stopped. */
  private boolean updateDownloads() {
    piecesChanged.set(false);
    hasDuplicatePiece = false;
    Map<Downloads.Key, Download> byKey = new LinkedHashMap<>();
    taskDownloads.forEach(download -> byKey.put(Downloads.Key.of(download), download));
    for (PieceDownload piece : pieceByFolder.values()) {
      Download same = byKey.putIfAbsent(Downloads.Key.of(piece), piece);
      hasDuplicatePiece |= same != null;
      // A finished piece stays registered, so that the next one inherits its request window.
      if (same instanceof PieceDownload && same.end().isPresent()) {
        byKey.put(Downloads.Key.of(piece), piece);
      }
    }
    List<TaskKey> stopped =
        downloads.keep(List.copyOf(byKey.values()), LinkThread.monoMillis()).stream()
            .filter(TaskDownload.class::isInstance)
            .map(Download::key)
            .toList();
    stopped.forEach(finishedByTask::remove);
    return !stopped.isEmpty();
  }

  private Optional<TaskDownload> taskDownload(Author source, TaskKey task) {
    return downloads
        .of(source, task)
        .filter(TaskDownload.class::isInstance)
        .map(TaskDownload.class::cast);
  }

  private TaskDownload newDownload(Transfer transfer) {
    Predicate<Offer> isSigned =
        offer -> {
          Bytes statement = transfer.bytesToSign(node.swarmId(), offer.file());
          return node.client()
              .query(core -> core.roster().member(transfer.source()))
              .filter(
                  source ->
                      new Ed25519Verifier()
                          .verify(source.publicKey(), statement, offer.signature()))
              .isPresent();
        };
    // The tasks of a group may be added much later than the group itself.
    TaskView task = transfer.task();
    TaskView first =
        GroupTasks.headOf(task).isEmpty()
            ? task
            : node.client().query(core -> GroupTasks.head(task, core.ledger()::task)).orElse(task);
    StoredPuts.Stamp stamp = StoredPuts.Stamp.of(first.create(), first.id().key().brief());
    return new TaskDownload(transfer, stamp, router, destinations, storedPuts, isSigned);
  }

  private void deliver(TransferMessage message) {
    TaskKey task = message.task().key();
    if (PieceExchange.concerns(message)) {
      downloads
          .of(message.from(), task)
          .filter(PieceDownload.class::isInstance)
          .ifPresent(piece -> downloads.take(piece, message.content(), LinkThread.monoMillis()));
      return;
    }
    Optional<TaskDownload> download =
        taskDownload(message.from(), task)
            .filter(one -> one.transfer().attempt() == message.attempt());
    if (message.content() instanceof Receipt receipt) {
      // Accept a receipt even without a prepared source: the receiver may have got everything from
      // an earlier process.
      openTransfers.stream()
          .filter(one -> one.key().equals(task) && one.attempt() == message.attempt())
          .filter(one -> one.kind() != TransferKind.PUT && one.reader().equals(message.from()))
          .filter(one -> one.target().equals(self))
          .forEach(one -> end(one, resultOfReceipt(one, receipt)));
    } else if (download.isPresent()) {
      downloads.take(download.get(), message.content(), LinkThread.monoMillis());
    } else if (message.content() instanceof TransferMessage.Refusal why
        && openTransfers.stream()
            .anyMatch(one -> one.key().equals(task) && one.reader().equals(message.from()))) {
      Optional<ProgressBoard.Progress> known = board.of(task);
      board.update(
          task,
          known.map(ProgressBoard.Progress::bytes).orElse(0L),
          known.map(ProgressBoard.Progress::size).orElse(0L),
          Optional.of(why));
    }
  }

  private Download.End resultOfReceipt(Transfer transfer, Receipt receipt) {
    if (!receipt.error().isEmpty()) {
      return new Download.End(false, "the receiver gave up: " + receipt.error());
    }
    Optional<Offers.Source> source = offers.preparedSource(transfer.key());
    String size = source.map(Offers.Source::summary).orElse("");
    return new Download.End(
        true, (transfer.isText() ? "sent the " : "sent ") + transfer.subject() + size);
  }

  private void onProgress(Download download) {
    if (download instanceof TaskDownload task) {
      reportProgress(task);
    } else if (download instanceof PieceDownload piece) {
      piece.reportIfEnded();
      if (hasDuplicatePiece && piece.end().isPresent()) {
        wakePieces();
      }
    }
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
      drop(transfer.task().id(), Optional.of(transfer));
    }

    if (transfer.kind() == TransferKind.PUT) {
      finishedByTask.put(transfer.key(), new Finished(Optional.empty(), 0));
      end(transfer, download.end().orElseThrow());
    } else if (router.routeTo(transfer.source()).isEmpty()) {
      finishedByTask.put(transfer.key(), new Finished(Optional.of(download.receipt()), 0));
    } else {
      // Resend with exponential backoff, because each receipt may cost money.
      int times = before == null ? 1 : before.evaluations() + 1;
      finishedByTask.put(transfer.key(), new Finished(Optional.of(download.receipt()), times));
      if (Integer.bitCount(times) == 1
          || times % (RECEIPT_MILLIS_MAX / EVALUATE_INTERVAL_MILLIS) == 0) {
        download.sendReceipt();
      }
    }
  }

  private void end(Transfer transfer, Download.End end) {
    TaskView task = transfer.task();
    String text = end.text().replaceAll("[\\p{Cc}\\p{Cf}]", " ");
    if (!transfer.isInput()) {
      pendingEnds.add(new End(transfer.key(), task.gen(), task.term(), end.done(), text));
    } else if (!end.done()) {
      inputs.recordFailure(transfer.key(), text);
    }
  }

  /**
   * Writes transfer results to the ledger. If the store refuses them, the next evaluation retries.
   */
  private boolean write(List<End> all) {
    Reply.Result result =
        node.driver().command(new Command.EndTransfers(all)).exceptionally(e -> null).join();
    if (result instanceof Reply.Accepted) {
      for (End end : all) {
        LOG.info("task={} transfer=ended done={} text=\"{}\"", end.task(), end.done(), end.text());
      }
    }
    return result instanceof Reply.Accepted;
  }

  /** Deletes the files of tasks that have ended. */
  @GuardedBy("this")
  private void cleanUp() throws IOException {
    long wallMillis = System.currentTimeMillis();
    for (TaskId id : spool.tasks()) {
      Optional<Transfer> task =
          node.client()
              .query(core -> core.ledger().task(id.key()))
              .flatMap(one -> Transfer.ofTaskOrInput(one, self));
      if (task.filter(one -> one.task().accepted() && !one.task().isSettled())
          .filter(one -> !isExpired(one, wallMillis))
          .isEmpty()) {
        drop(id, task);
      }
    }
    Set<Bytes> now = neededFiles();
    lastNeededFiles.stream().filter(file -> !now.contains(file)).forEach(spool::touch);
    lastNeededFiles = now;
    // Do not clean the spool soon after a start, when the node may not have found all open
    // transfers yet.
    if (LinkThread.monoMillis() >= nextCleanupMillis) {
      nextCleanupMillis = LinkThread.monoMillis() + CLEANUP_INTERVAL_MILLIS;
      spool.cleanUp(now);
    }
  }

  private void drop(TaskId id, Optional<Transfer> task) {
    try {
      destinations.cleanUp(id, task);
    } catch (IOException e) {
      LOG.debug("task={} files=kept reason=\"{}\"", id, reason(e)); // The next clean-up retries.
    }
  }

  /** Returns a user-facing reason why a file could not be read or written. */
  static String reason(Exception e) {
    return e instanceof FileSystemException file
        ? file.getFile() + ": " + FileErrors.of(file)
        : String.valueOf(e.getMessage());
  }

  @Override
  public void close() {
    timer.close();
    offers.close();
    synchronized (this) {
      closed = true;
      pendingEnds.write(false, 0);
      List<Download> unused = downloads.keep(List.of(), 0);
    }
  }
}
