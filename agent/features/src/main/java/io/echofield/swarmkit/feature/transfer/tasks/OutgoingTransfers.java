package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.data.io.FileFailures;
import io.echofield.swarmkit.data.transport.Download;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares the content of the transfers that this node sends, and handles what their readers
 * report. Not thread-safe.
 */
final class OutgoingTransfers {
  private static final Logger LOG = LoggerFactory.getLogger(OutgoingTransfers.class);

  private final TransferRouter router;
  private final Offers offers;
  private final ProgressBoard board;
  private final TransferResults results;
  private final Runnable onPrepared;

  OutgoingTransfers(
      TransferRouter router,
      Offers offers,
      ProgressBoard board,
      TransferResults results,
      Runnable onPrepared) {
    this.router = router;
    this.offers = offers;
    this.board = board;
    this.results = results;
    this.onPrepared = onPrepared;
  }

  /** Offers the content of these allowed transfers, and of no others. */
  void update(List<Transfer> allowed) {
    List<Transfer> sent =
        allowed.stream().filter(one -> one.source().equals(router.self())).toList();
    offers.retainOnly(sent);
    sent.stream()
        .filter(one -> one.isRunning() && one.kind() != TransferKind.PUT)
        .forEach(this::prepare);
  }

  private void prepare(Transfer transfer) {
    try {
      offers.prepare(
          transfer,
          source -> {
            onPrepared.run();
            source.ifPresent(this::announce);
          });
    } catch (IOException e) {
      results.fail(transfer, FileFailures.reason(e));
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

  /** Handles a message from the reader of an open transfer. */
  void onMessage(Transfer transfer, TransferMessage message) {
    // Accept a receipt even without a prepared source: the receiver may have got everything from
    // an earlier process.
    if (message.content() instanceof Receipt receipt
        && transfer.attempt() == message.attempt()
        && transfer.kind() != TransferKind.PUT
        && transfer.target().equals(router.self())) {
      results.end(transfer, resultOfReceipt(transfer, receipt));
    } else if (message.content() instanceof TransferMessage.Refusal why) {
      Optional<ProgressBoard.Progress> known = board.of(transfer.key());
      board.update(
          transfer.key(),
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
}
