package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.transfer.StoredPuts.Stamp;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/** The download of one attempt of a transfer task. Not thread-safe. */
final class TaskDownload extends Download {

  private final Transfer transfer;
  private final Stamp stamp;
  private final TransferRouter router;
  private final Destinations destinations;
  private final StoredPuts storedPuts;
  private final Predicate<Offer> isSigned;
  private String destination = "";

  /** Starts a download; {@code isSigned} checks the source's signature of an offer. */
  TaskDownload(
      Transfer transfer,
      Stamp stamp,
      TransferRouter router,
      Destinations destinations,
      StoredPuts storedPuts,
      Predicate<Offer> isSigned) {
    super(transfer.key(), router);
    this.transfer = transfer;
    this.stamp = stamp;
    this.router = router;
    this.destinations = destinations;
    this.storedPuts = storedPuts;
    this.isSigned = isSigned;
    runOrFail(this::begin);
  }

  private void begin() throws IOException {
    destination = destinations.pathOf(transfer);
    destinations.check(transfer, destination);
    if (transfer.kind() == TransferKind.PUT) {
      expect(
          transfer.file().orElseThrow(() -> new IOException("the task does not specify a file")),
          transfer.numberParameter(Transfer.SIZE, 0, TransferMessage.FILE_BYTES_MAX));
    } else if (destinations.isFetched(transfer)) {
      destinations.onComplete(transfer);
      endWith(new End(true, ""));
    }
  }

  Transfer transfer() {
    return transfer;
  }

  /** Returns where a put stores its file; empty for a fetch. */
  Optional<String> path() {
    return transfer.isPutToPath() ? Optional.of(destination) : Optional.empty();
  }

  boolean isAfter(TaskDownload other) {
    return stamp.isAfter(other.stamp);
  }

  void report(ProgressBoard board) {
    board.update(key(), writtenBytes(), size(), refusal());
  }

  /** Ends this put if a newer put has already been stored at the same path. */
  void endIfReplaced() {
    runOrFail(() -> replacedResult().ifPresent(this::endWith));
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
  Author source() {
    return transfer.source();
  }

  @Override
  TransferMessage toSource(Content content) {
    return transfer.toSource(content);
  }

  @Override
  boolean mayUseMeteredLinks() {
    return transfer.allowsMetered() || size() <= Transfer.UNCONFIRMED_BYTES_MAX;
  }

  @Override
  boolean avoidsSlowLines() {
    return transfer.avoidsSlowLines();
  }

  @Override
  boolean isBackground() {
    return false;
  }

  @Override
  long orderTime() {
    return stamp.time();
  }

  @Override
  boolean accepts(Offer offer) {
    return transfer.kind() != TransferKind.PUT && isSigned.test(offer);
  }

  @Override
  PartialFile openFile(Manifest manifest) throws IOException {
    return destinations.open(transfer, destination, manifest);
  }

  @Override
  End publish(PartialFile complete) throws IOException {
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
  String goneReason() {
    if (transfer.isInput()) {
      return "the sender no longer has the input; run the command again";
    }
    return transfer.kind() == TransferKind.PUT
        ? "the sender no longer has the file; put it again"
        : "the file was removed or truncated during the transfer; try again";
  }
}
