package io.echofield.swarmkit.feature.transfer.live;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.task.TaskLive;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.sync.Hop;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.data.transport.TransferRouter.NextHop;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.live.RunningOutputs.Attempt;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.process.LiveOutput;
import io.echofield.swarmkit.wire.TransferMessage;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Handles {@code task.live}, with a {@link LiveWatch} for each caller and task. Thread-safe. */
public final class LiveWatches {
  private static final long WATCH_EXPIRY_MILLIS = 15_000;

  /** Maximum number of watches. Further watchers get no live output. */
  private static final int WATCHES_MAX = 128;

  // Read-ahead limits per watcher and in total.
  private static final int BUFFER_BYTES_MAX = 256 * 1_024;
  private static final int ALL_BUFFERS_BYTES_MAX = 1 << 20;

  private final FeatureContext node;
  private final TransferRouter router;
  private final Map<Key, LiveWatch> watches = new ConcurrentHashMap<>();

  private record Key(String watcher, Attempt attempt) {}

  public LiveWatches(FeatureContext node, TransferRouter router) {
    this.node = node;
    this.router = router;
  }

  /**
   * Whether a node may watch another node's live output. As with final output, the watcher must be
   * an operator.
   */
  public static boolean mayWatch(FeatureContext node, Author watcher, Author runner) {
    return watcher.equals(runner)
        || node.client()
            .query(core -> core.roster().member(watcher))
            .filter(member -> member.hasCapability(Capability.OPERATOR))
            .isPresent();
  }

  /** Returns new output without waiting. {@code subscribe} runs before any request is sent. */
  public TaskLive poll(Arguments arguments, Runnable subscribe) {
    TaskView task = node.client().query(core -> new Lookup(core).task(arguments.text("id")));
    long offset = arguments.number("offset", 0, 0, Integer.MAX_VALUE);
    Key key = new Key(arguments.text("watcher"), Attempt.of(task.id(), task.gen(), task.term()));
    Optional<LiveWatch> watch = watch(key, task);
    subscribe.run();
    int room = Math.min(BUFFER_BYTES_MAX, ALL_BUFFERS_BYTES_MAX / Math.max(1, watches.size()));
    Bytes range =
        watch.map(one -> one.poll(offset, room, LinkThread.monoMillis())).orElse(Bytes.EMPTY);
    List<TaskLive.Piece> pieces = new ArrayList<>();
    long next = offset + LiveOutput.decode(range, piece -> pieces.add(encode(piece)));
    Optional<String> limit = Optional.empty();
    if (next >= LiveOutput.BYTES_MAX) {
      limit = Optional.of("Live output ends after 1 MB.");
    } else if (watch.isPresent() && watch.get().isTooExpensive()) {
      limit = Optional.of("Live output has reached the limit of a metered link.");
    }
    return new TaskLive(task.gen() + "." + task.term(), pieces, next, limit);
  }

  private static TaskLive.Piece encode(LiveOutput.Piece piece) {
    return new TaskLive.Piece(
        piece.descriptor() == LiveOutput.STDERR,
        Base64.getEncoder().encodeToString(piece.bytes().toArray()));
  }

  private Optional<LiveWatch> watch(Key key, TaskView task) {
    Author self = node.signer().author();
    Author runner = task.target().or(task::holder).orElse(self);
    if (task.phase() != Phase.RUNNING
        || Transfer.of(task).isPresent()
        || !mayWatch(node, self, runner)
        || (watches.size() >= WATCHES_MAX && !watches.containsKey(key))) {
      return Optional.empty();
    }
    LiveWatch watch =
        watches.computeIfAbsent(
            key,
            any -> new LiveWatch(self, runner, key.attempt(), router, LinkThread.monoMillis()));
    Optional<NextHop> hop = router.routeTo(runner);
    boolean metered =
        !runner.equals(self)
            && node.client()
                .query(core -> router.hop(runner, core))
                .filter(first -> first.cost() == Hop.Cost.MONEY)
                .isPresent();
    watch.setRoute(hop, metered || hop.filter(NextHop::slow).isPresent());
    return Optional.of(watch);
  }

  /** Passes a machine's reply to all watches. Never blocks. */
  public void onReply(TransferMessage message) {
    watches.values().forEach(watch -> watch.onReply(message, LinkThread.monoMillis()));
  }

  /** Removes inactive watchers, and returns whether any remain. */
  public boolean hasActiveWatchers() {
    watches
        .values()
        .removeIf(one -> LinkThread.monoMillis() - one.lastPollMillis() > WATCH_EXPIRY_MILLIS);
    return !watches.isEmpty();
  }
}
