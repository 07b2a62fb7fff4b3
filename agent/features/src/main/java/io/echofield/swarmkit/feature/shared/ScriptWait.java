package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.host.SharedScript;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Lets an order wait for the shared settings that were written before it. A machine that returns
 * receives both together, and would otherwise refuse a new script, or run an old version.
 *
 * <p>Confined to the driver thread, so that orders are released together and keep their sequence.
 */
final class ScriptWait implements ExecutionHook {
  static final String REASON = "shared settings may bring or change its script";

  /**
   * Maximum wait for missing earlier entries of an order's author. A radio link may never deliver
   * them.
   */
  static final long KNOWN_ACTION_WAIT_MILLIS = 120_000;

  /**
   * Maximum wait for missing entries if the machine does not have the action, so that the task
   * would otherwise fail.
   */
  static final long UNKNOWN_ACTION_WAIT_MILLIS = 1_800_000;

  /**
   * Maximum number of tracked tasks. Further tasks wait until there is room, or are examined again.
   */
  private static final int TASKS_MAX = 4_096;

  /** Identifies a task at its latest creation, reopening, retry or approval. */
  record Order(TaskKey key, int gen, int version, boolean approved) {}

  private record WaitingOrder(Entry create, long sinceMillis, long millisMax) {}

  private final LongSupplier monoMillis;
  private final Map<Order, WaitingOrder> waiting = new LinkedHashMap<>();
  private final Set<Order> released = new LinkedHashSet<>();

  /** The sequence number in each log up to which missing entries are no longer awaited. */
  private final Map<LogId, Long> abandonedSeqByLog = new TreeMap<>();

  private boolean applying;

  // Accessed from any thread.
  private volatile boolean enabled = true;
  private volatile Runnable requestPoll = () -> {};

  ScriptWait(LongSupplier monoMillis) {
    this.monoMillis = monoMillis;
  }

  /**
   * Sets the callback that requests a poll of the ledger. Orders wait from the node's start until
   * it is set.
   */
  void onWaiting(Runnable callback) {
    requestPoll = callback;
  }

  /** Disables waiting, for a node that receives no shared settings. */
  void disable() {
    enabled = false;
  }

  @Override
  public Optional<String> scriptWaitReason(TaskView task, Optional<Action> order) {
    if (!enabled) {
      return Optional.empty();
    } else if (order.isPresent() && !SharedScript.isSharedScript(order.get())) {
      return waitForEarlierOrder(task);
    }
    Order request = new Order(task.id().key(), task.gen(), task.spec().version(), task.approved());
    if (!applying && released.contains(request)) {
      return waitForEarlierOrder(task);
    } else if (waiting.size() < TASKS_MAX) {
      long millisMax = order.isPresent() ? KNOWN_ACTION_WAIT_MILLIS : UNKNOWN_ACTION_WAIT_MILLIS;
      waiting.putIfAbsent(
          request, new WaitingOrder(task.create(), monoMillis.getAsLong(), millisMax));
    }
    requestPoll.run();
    return Optional.of(REASON);
  }

  private Optional<String> waitForEarlierOrder(TaskView task) {
    return waiting.values().stream().anyMatch(other -> isBefore(other.create(), task.create()))
        ? Optional.of("an earlier order waits for shared settings")
        : Optional.empty();
  }

  private static boolean isBefore(Entry one, Entry other) {
    return one.hlc().compareTo(other.hlc()) < 0;
  }

  /**
   * Begins a poll of the ledger, and returns the orders that it covers.
   *
   * @param mayChange whether the settings may change
   */
  List<Order> beginPoll(boolean mayChange) {
    applying |= mayChange;
    return List.copyOf(waiting.keySet());
  }

  /**
   * Ends a poll, and releases the covered orders that need not wait any longer.
   *
   * @param upToDate whether the node runs with the newest settings that it knows of
   * @param held returns the entries of a log that this node stores
   * @param requests returns the entries with which users requested a task; none if the task has
   *     ended
   */
  void endPoll(
      List<Order> covered,
      boolean upToDate,
      Function<LogId, SeqRanges> held,
      Function<TaskKey, List<Entry>> requests) {
    applying = !upToDate;
    for (Order order : covered) {
      List<Entry> entries = requests.apply(order.key());
      if (entries.isEmpty()) {
        waiting.remove(order);
      } else if (upToDate
          && entries.stream().noneMatch(entry -> awaitsEntries(waiting.get(order), entry, held))) {
        waiting.remove(order);
        released.add(order);
      }
    }
    while (released.size() > TASKS_MAX) {
      released.remove(released.iterator().next());
    }
  }

  /** Whether any order is waiting, so that further polls are needed. */
  boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  private boolean awaitsEntries(
      WaitingOrder order, Entry request, Function<LogId, SeqRanges> held) {
    LogId log = request.log();
    long seq = request.seq();
    if (held.apply(log).missing(abandonedSeqByLog.getOrDefault(log, 0L) + 1, seq, 1).isEmpty()) {
      return false;
    } else if (monoMillis.getAsLong() - order.sinceMillis() < order.millisMax()) {
      return true;
    }
    abandonedSeqByLog.merge(log, seq, Math::max);
    return false;
  }
}
