package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.data.transport.Sender;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.data.transport.TransferRouter.NextHop;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.io.IOException;
import java.util.Optional;

/**
 * Answers the readers' requests from the {@link Offers}, and records their progress. Thread-safe.
 */
public final class OfferCatalogue implements Sender.Catalogue {
  private final TransferRouter router;
  private final Offers offers;
  private final ProgressBoard board;

  public OfferCatalogue(TransferRouter router, Offers offers, ProgressBoard board) {
    this.router = router;
    this.offers = offers;
    this.board = board;
  }

  @Override
  public Optional<Sender.Served> find(TransferMessage message, NextHop returnHop)
      throws IOException {
    Request request = (Request) message.content();
    Optional<Offers.Source> source = offers.sourceFor(message);
    if (source.isEmpty()) {
      return Optional.empty();
    } else if (request.file().isEmpty() || !source.get().id().startsWith(request.file())) {
      router.send(Optional.of(returnHop), offers.offer(source.get()));
      return Optional.empty();
    }
    long size = source.get().manifest().size();
    Optional<Refusal> refusal = router.checkCost(returnHop, request);
    board.update(message.task().key(), size - Math.min(size, request.missing()), size, refusal);
    return Optional.of(new Sender.Served(source.get().manifest(), source.get().content()));
  }
}
