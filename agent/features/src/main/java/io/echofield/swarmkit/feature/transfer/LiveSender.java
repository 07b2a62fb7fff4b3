package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.feature.OnDemandTimer;
import io.echofield.swarmkit.feature.transfer.RunningOutputs.Attempt;
import io.echofield.swarmkit.feature.transfer.TransferRouter.NextHop;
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
final class LiveSender implements AutoCloseable {
  /** Output is collected for this long, so that not every line needs a packet. */
  private static final long COLLECT_MILLIS = 200;

  private static final int HOLD_SECONDS_MAX = 60;

  /** Maximum number of pending requests. Further ones are dropped, and their watchers retry. */
  private static final int HELD_MAX = 256;

  private final RunningOutputs outputs;
  private final TransferRouter router;
  private final Predicate<Author> mayWatch;
  private final OnDemandTimer timer = new OnDemandTimer("live-output", this::run);
  private final Map<Position, Held> held = new ConcurrentHashMap<>();

  private record Position(Author watcher, Attempt attempt, long offset) {}

  private record Held(TransferMessage message, Request request, long untilMillis) {}

  LiveSender(RunningOutputs outputs, TransferRouter router, Predicate<Author> mayWatch) {
    this.outputs = outputs;
    this.router = router;
    this.mayWatch = mayWatch;
  }

  /** Handles a request. Never blocks. */
  void take(TransferMessage message) {
    if (message.content() instanceof Request request && held.size() < HELD_MAX) {
      long until = LinkThread.monoMillis() + 1_000L * Math.min(HOLD_SECONDS_MAX, request.round());
      Held one = new Held(message, request, until);
      held.put(new Position(message.from(), Attempt.of(message), request.offset()), one);
      boolean isFull = available(one).size() == Math.min(request.length(), request.partBytes());
      timer.plan(isFull || request.offset() == 0 ? 0 : COLLECT_MILLIS);
    }
  }

  private Bytes available(Held one) {
    int length = Math.min(one.request().length(), one.request().partBytes());
    return outputs
        .of(Attempt.of(one.message()))
        .map(output -> output.read(one.request().offset(), length))
        .orElse(Bytes.EMPTY);
  }

  private void run() {
    held.values().removeIf(one -> one.untilMillis() < LinkThread.monoMillis());
    Map.copyOf(held)
        .forEach(
            (position, one) -> {
              Bytes bytes = available(one);
              if (!bytes.isEmpty()
                  && held.remove(position, one)
                  && mayWatch.test(position.watcher())) {
                router.back(position.watcher()).ifPresent(back -> answer(one, bytes, back));
              }
            });
    if (!held.isEmpty()) {
      timer.plan(COLLECT_MILLIS);
    }
  }

  private void answer(Held one, Bytes bytes, NextHop back) {
    Request request = one.request();
    Optional<Refusal> refusal = router.cost(back, request);
    Part part =
        new Part(
            request.round(),
            request.offset(),
            bytes.slice(0, Math.min(bytes.size(), back.partBytesMax())));
    router.send(Optional.of(back), one.message().reply(refusal.isPresent() ? refusal.get() : part));
  }

  @Override
  public void close() {
    timer.close();
  }
}
