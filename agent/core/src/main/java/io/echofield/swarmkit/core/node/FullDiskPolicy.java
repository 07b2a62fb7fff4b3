package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.Healer;
import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.order.TransferKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides what a node still stores and runs when its disk is full, and which share of the reserve
 * pays for it. A task without a share is an ordinary one, and must wait. Not thread-safe.
 */
final class FullDiskPolicy {
  /**
   * Number of gaps in a log from which other nodes' tasks are skipped, because each write of a log
   * includes all its gaps.
   */
  private static final int GAPS_MAX = 256;

  private static final int INCOMPLETE_TASKS_MAX = 4_096;

  /** Actions that need free space themselves. */
  private static final List<ActionName> NEEDING_SPACE =
      List.of(TransferKind.PUT.action(), TransferKind.GET.action(), SupersededUpgrades.ACTION);

  private final NodeContext node;
  private final Healer healer;

  /** Tasks whose cancellation or result was skipped. They might run if the rest were stored. */
  private final Map<TaskKey, Boolean> incompleteTasks = BoundedMap.lru(INCOMPLETE_TASKS_MAX);

  FullDiskPolicy(NodeContext node, Healer healer) {
    this.node = node;
    this.healer = healer;
  }

  /**
   * Whether the node picks from its peers' entries, because the disk is full or the ledger nearly
   * fills it.
   */
  boolean isSelecting() {
    return (node.storeMode.usesReserve() || node.limits.isFull(Resource.DISK))
        && !node.limits.isFull(Resource.HEAP);
  }

  /** Whether the store takes the writes of a share, or ordinary ones if it is empty. */
  boolean hasRoom(Optional<ReserveShare> share) {
    return node.storeMode.readOnly().isEmpty()
        || share.filter(node.storeMode::hasRoomFor).isPresent();
  }

  boolean mayRun(TaskView task) {
    return node.storeMode.readOnly().isEmpty() || hasRoom(shareOf(task));
  }

  /** Whether the ledger may accept an entry that another process wrote. */
  boolean admits(Entry entry) {
    boolean withinLimits = node.limits.admits(entry, node.ledger);
    if (!node.storeMode.usesReserve() && (withinLimits || !isSelecting())) {
      return withinLimits;
    } else if (node.ledger.knows(entry)) {
      return true;
    }
    Optional<ReserveShare> share = shareOf(entry);
    if (!hasRoom(share) || entry.key().filter(incompleteTasks::containsKey).isPresent()) {
      return false;
    }
    return share.filter(one -> one != ReserveShare.PEERS).isPresent()
        ? withinLimits || isSelecting()
        : withinLimits && node.ledger.log(entry.log()).held().ranges().size() < GAPS_MAX;
  }

  /** Records an entry that was not admitted; returns whether that advances the exchange. */
  boolean skip(Entry entry) {
    node.storeMode.defer();
    if (!isSelecting()) {
      return false;
    }
    if (entry.body() instanceof Body.Cancel || entry.author().equals(node.self)) {
      entry.key().ifPresent(key -> incompleteTasks.put(key, true));
    }
    return node.ledger.skipped().add(entry);
  }

  void forgetSkipped() {
    node.ledger.skipped().clear();
    incompleteTasks.clear();
  }

  /** Returns the share that pays for a batch; empty if it has neither entries nor repairs. */
  Optional<ReserveShare> shareOf(List<Write> writes) {
    if (writes.stream().anyMatch(Write.Healing.class::isInstance)) {
      return Optional.of(ReserveShare.REPAIRS);
    }
    return writes.stream()
        .filter(Write.Append.class::isInstance)
        .findFirst()
        .flatMap(write -> shareOf(((Write.Append) write).stored().entry()));
  }

  private Optional<ReserveShare> shareOf(Entry entry) {
    if (entry.body() instanceof Body.RosterItem) {
      return Optional.of(ReserveShare.ORDERS);
    } else if (entry.body() instanceof Body.Create create) {
      return shareOf(entry.author(), create.action(), create.target(), create.spec().parameters());
    }
    Optional<TaskView> task = entry.key().flatMap(node.ledger::task);
    if (task.isPresent()) {
      return shareOf(task.get(), entry.author(), entry.body());
    }
    // An approval or a cancellation may arrive before its task. New orders name their target's
    // epoch.
    return entry.body().requiresSignature() || entry.body() instanceof Body.EpochStart
        ? Optional.of(ReserveShare.PEERS)
        : Optional.empty();
  }

  /** Returns the share for a further entry of a task. */
  Optional<ReserveShare> shareOf(TaskView task, Author author, Body step) {
    Optional<ReserveShare> share = shareOf(task);
    if (!author.equals(node.self) || share.filter(one -> one != ReserveShare.PEERS).isPresent()) {
      return share;
    }
    // This node notes an alert, or an operator decides here about another node's task.
    return step instanceof Body.Note
        ? Optional.of(ReserveShare.RECORDS)
        : share.map(peers -> ReserveShare.ORDERS);
  }

  private Optional<ReserveShare> shareOf(TaskView task) {
    return task.creator().equals(node.self)
            && (healer.episodeOf(task.id().key()).isPresent() || RepairNote.of(task).isPresent())
        ? Optional.of(ReserveShare.REPAIRS)
        : shareOf(task.creator(), task.body().action(), task.target(), task.spec().parameters());
  }

  /** Returns the share for a new task that is not a repair of this node. */
  Optional<ReserveShare> shareOf(
      Author creator, ActionName action, Optional<Author> target, Map<String, String> parameters) {
    boolean own = creator.equals(node.self);
    boolean mayOrder = own || node.ledger.isOperator(creator);
    if (InternalTasks.isInternal(action, TaskStatus.DONE)) {
      boolean group = action.equals(InternalTasks.GROUP) || action.equals(InternalTasks.GROUP_PART);
      if (group ? own : mayOrder && InternalTasks.isRequest(action, parameters)) {
        return Optional.of(ReserveShare.ORDERS);
      }
      return Optional.of(own ? ReserveShare.RECORDS : ReserveShare.PEERS);
    } else if (target.isEmpty()
        || NEEDING_SPACE.contains(action)
        || !node.parts.gate().mayChangeMachine(action)) {
      return Optional.empty();
    } else if (own || target.get().equals(node.self)) {
      return mayOrder ? Optional.of(ReserveShare.ORDERS) : Optional.empty();
    }
    return Optional.of(ReserveShare.PEERS);
  }
}
