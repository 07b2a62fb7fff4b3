package io.echofield.swarmkit.feature.transfer.live;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.data.transport.TransferRouter.NextHop;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.transfer.live.RunningOutputs.Attempt;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Answers each request for live output with one part, as soon as the script has printed more (Y-9).
 * Its thread exists only while somebody watches. Thread-safe.
 */
public final class LiveSender implements AutoCloseable {
  /** Output is collected for this long, so that not every line needs a packet. */
  private static final long COLLECT_MILLIS = 200;

  private static final int HOLD_SECONDS_MAX = 60;

  /** Maximum number of pending requests. Further ones are dropped, and their watchers retry. */
  private static final int PENDING_REQUESTS_MAX = 256;

  private final RunningOutputs outputs;
  private final TransferRouter router;
  private final Predicate<Author> mayWatch;
  private final Worker timer = new Worker("live-output", this::run);
  private final Map<Position, PendingRequest> pendingByPosition = new ConcurrentHashMap<>();

  private record Position(Author watcher, Attempt attempt, long offset) {}

  private record PendingRequest(TransferMessage message, Request request, long untilMillis) {}

  public LiveSender(RunningOutputs outputs, TransferRouter router, Predicate<Author> mayWatch) {
    this.outputs = outputs;
    this.router = router;
    this.mayWatch = mayWatch;
  }

  /** Handles a request. Never blocks. */
  public void onRequest(TransferMessage message) {
    if (message.content() instanceof Request request
        && pendingByPosition.size() < PENDING_REQUESTS_MAX) {
      long until = LinkThread.monoMillis() + 1_000L * Math.min(HOLD_SECONDS_MAX, request.round());
      PendingRequest pending = new PendingRequest(message, request, until);
      pendingByPosition.put(
          new Position(message.from(), Attempt.of(message), request.offset()), pending);
      boolean isFull = available(pending).size() == Math.min(request.length(), request.partBytes());
      timer.schedule(isFull || request.offset() == 0 ? 0 : COLLECT_MILLIS);
    }
  }

  private Bytes available(PendingRequest pending) {
    int length = Math.min(pending.request().length(), pending.request().partBytes());
    return outputs
        .of(Attempt.of(pending.message()))
        .map(output -> output.read(pending.request().offset(), length))
        .orElse(Bytes.EMPTY);
  }

  private void run() {
    pendingByPosition.values().removeIf(pending -> pending.untilMillis() < LinkThread.monoMillis());
    Map.copyOf(pendingByPosition)
        .forEach((position, pending) -> {
          Bytes bytes = available(pending);
          if (!bytes.isEmpty()
              && pendingByPosition.remove(position, pending)
              && mayWatch.test(position.watcher())) {
            router
                .returnRouteTo(position.watcher())
                .ifPresent(returnHop -> answer(pending, bytes, returnHop));
          }
        });
    if (!pendingByPosition.isEmpty()) {
      timer.schedule(COLLECT_MILLIS);
    }
  }

  private void answer(PendingRequest pending, Bytes bytes, NextHop returnHop) {
    Request request = pending.request();
    Optional<Refusal> refusal = router.checkCost(returnHop, request);
    Part part =
        new Part(
            request.round(),
            request.offset(),
            bytes.slice(0, Math.min(bytes.size(), returnHop.partBytesMax())));
    router.send(
        Optional.of(returnHop),
        pending.message().reply(refusal.isPresent() ? refusal.get() : part));
  }

  @Override
  public void close() {
    timer.close();
  }
}
