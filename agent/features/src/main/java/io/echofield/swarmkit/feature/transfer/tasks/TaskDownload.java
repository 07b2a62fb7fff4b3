package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.Download;
import io.echofield.swarmkit.data.transport.PartialFile;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.model.TransferTexts;
import io.echofield.swarmkit.feature.transfer.storage.StoredPuts;
import io.echofield.swarmkit.feature.transfer.storage.StoredPuts.Stamp;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The download of one attempt of a transfer task. Not thread-safe. */
final class TaskDownload extends Download {

  private final Transfer transfer;
  private final Stamp stamp;
  private final TransferRouter router;
  private final Destinations destinations;
  private final StoredPuts storedPuts;
  private final Predicate<Offer> isSigned;
  private final Consumer<TaskDownload> progressListener;
  private String destination = "";
  private boolean heldBack;

  /** Starts a download; {@code isSigned} checks the source's signature of an offer. */
  TaskDownload(
      Transfer transfer,
      Stamp stamp,
      TransferRouter router,
      Destinations destinations,
      StoredPuts storedPuts,
      Predicate<Offer> isSigned,
      Consumer<TaskDownload> progressListener) {
    super(transfer.source(), transfer.stream(), router);
    this.transfer = transfer;
    this.stamp = stamp;
    this.router = router;
    this.destinations = destinations;
    this.storedPuts = storedPuts;
    this.isSigned = isSigned;
    this.progressListener = progressListener;
    runOrFail(this::begin);
  }

  private void begin() throws IOException {
    destination = destinations.pathOf(transfer);
    destinations.check(transfer, destination);
    if (transfer.kind() == TransferKind.PUT) {
      expect(
          transfer.file().orElseThrow(() -> new IOException("the task does not specify a file")),
          transfer.numberParameter(Transfer.SIZE, 0, TransferMessage.FILE_BYTES_MAX));
      // After a crash between the rename and the record, an earlier put could overwrite the file.
      if (transfer.isPutToPath()
          && !storedPuts.covers(destination, stamp)
          && destinations.isStored(transfer, destination, size())) {
        storedPuts.add(destination, stamp);
      }
    } else if (destinations.isFetched(transfer)) {
      destinations.onComplete(transfer);
      endWith(new End(true, ""));
    }
  }

  Transfer transfer() {
    return transfer;
  }

  /**
   * Ends the puts that a later one has replaced, and holds back all but one of the others to each
   * path (Y-7).
   */
  static void orderPuts(Collection<TaskDownload> downloads, Predicate<Author> isReachable) {
    Map<String, List<TaskDownload>> putsByPath = new HashMap<>();
    for (TaskDownload one : downloads) {
      one.runOrFail(() -> one.replacedResult().ifPresent(one::endWith));
      one.heldBack = one.end().isEmpty() && one.transfer.isPutToPath();
      if (one.heldBack) {
        putsByPath.computeIfAbsent(one.destination, path -> new ArrayList<>()).add(one);
      }
    }
    for (List<TaskDownload> puts : putsByPath.values()) {
      choose(puts, isReachable).heldBack = false;
    }
  }

  /**
   * Chooses which of several puts to the same path runs while the rest wait. The latest put with a
   * reachable source wins, unless an earlier put has the same content and can continue instead.
   */
  private static TaskDownload choose(List<TaskDownload> puts, Predicate<Author> isReachable) {
    List<TaskDownload> reachable =
        puts.stream().filter(one -> isReachable.test(one.source())).toList();
    TaskDownload last =
        (reachable.isEmpty() ? puts : reachable)
            .stream().reduce((one, other) -> one.isAfter(other) ? one : other).orElseThrow();
    return reachable.stream()
        .filter(last::isAfter)
        .filter(one -> one.transfer().file().equals(last.transfer().file()))
        .filter(one -> one.transfer().allowsMetered() == last.transfer().allowsMetered())
        .reduce(last, (one, other) -> one.isAfter(other) ? other : one);
  }

  private boolean isAfter(TaskDownload other) {
    return stamp.isAfter(other.stamp);
  }

  void report(ProgressBoard board) {
    board.update(transfer.key(), writtenBytes(), size(), refusal());
  }

  private Optional<End> replacedResult() throws IOException {
    if (!transfer.isPutToPath()) {
      return Optional.empty();
    }
    return storedPuts
        .findLater(destination, stamp)
        .map(later -> new End(true, TransferTexts.replacedBy(later.task() + " of " + destination)));
  }

  /** Reports the end of a fetch to its source, which then ends the task. */
  void sendReceipt() {
    router.send(router.routeTo(source()), toSource(receipt()));
  }

  Receipt receipt() {
    End result = end().orElseThrow();
    return new Receipt(result.done() ? "" : result.text());
  }

  @Override
  protected boolean mayUseMeteredLinks() {
    return transfer.allowsMetered() || size() <= Transfer.UNCONFIRMED_BYTES_MAX;
  }

  @Override
  protected boolean avoidsSlowLines() {
    return transfer.avoidsSlowLines();
  }

  @Override
  protected boolean isBackground() {
    return false;
  }

  @Override
  protected long orderTime() {
    return stamp.time();
  }

  @Override
  protected boolean accepts(Offer offer) {
    return transfer.kind() != TransferKind.PUT && isSigned.test(offer);
  }

  @Override
  protected PartialFile openFile(Manifest manifest) throws IOException {
    return destinations.open(transfer, destination, manifest);
  }

  @Override
  protected End publish(PartialFile complete) throws IOException {
    Optional<End> replaced = replacedResult();
    if (replaced.isPresent()) {
      return replaced.get();
    }
    if (transfer.isPutToPath() && transfer.modified().isPresent()) {
      complete.setModified(transfer.modified().get());
    }
    complete.publish();
    destinations.onComplete(transfer);
    if (transfer.isPutToPath()) {
      storedPuts.add(destination, stamp);
    }
    String text =
        complete.isUnchanged() ? destination + " was there already" : "stored " + destination;
    return new End(true, text + " (" + Texts.size(size()) + ")" + complete.remark());
  }

  @Override
  protected String goneReason() {
    if (transfer.isInput()) {
      return "the sender no longer has the input; run the command again";
    }
    return transfer.kind() == TransferKind.PUT
        ? "the sender no longer has the file; put it again"
        : "the file was removed or truncated during the transfer; try again";
  }

  @Override
  protected void onProgress() {
    progressListener.accept(this);
  }

  @Override
  protected boolean isHeldBack() {
    return heldBack;
  }
}
