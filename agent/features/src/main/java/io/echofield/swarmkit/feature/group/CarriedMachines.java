package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.feature.GroupHook;
import io.echofield.swarmkit.feature.group.GroupMember.Contact;
import java.util.Optional;

/**
 * Decides which machines of a roll get their tasks by van or USB drive (G-10). Nobody configures
 * that, so it is inferred from how their reports and entries arrive. Confined to the driver thread.
 */
final class CarriedMachines {
  /** An entry that is this much newer than its author's last report has come without a link. */
  private static final long REPORT_LAG_MILLIS = 3_600_000;

  private final GroupPlan plan;
  private final GroupHook hook;
  private final GroupNotes notes;

  CarriedMachines(GroupPlan plan, GroupHook hook, GroupNotes notes) {
    this.plan = plan;
    this.hook = hook;
    this.notes = notes;
  }

  /** Returns how the roll reaches a machine. */
  Contact contact(SwarmNode node, int index, long nowMillis) {
    Author machine = plan.machines().get(index);
    Contact contact = Contact.of(node, machine, nowMillis);
    if (!plan.isRoll()) {
      return contact;
    }
    boolean wasAbsent = index >= plan.reachableCount();
    boolean isCarried;
    if (contact == Contact.REACHABLE) {
      isCarried = wasAbsent && hook.lacksLinkForInput(node, machine);
    } else if (node.board().peer(machine).filter(Peer::hasCarriedReport).isPresent()) {
      isCarried = true;
    } else if (notes.task(index).isPresent()) {
      isCarried = notes.isCarried(index) && !runsWithLink(node, index);
    } else {
      isCarried = wasAbsent && (hasOutdatedReport(node, machine) || mayNeedCarrier(node, machine));
    }
    return isCarried ? Contact.CARRIED : contact;
  }

  /**
   * Whether a machine has been heard from since the roll expired. Until then, it may have run its
   * task in time.
   */
  boolean hasNewsSinceExpiry(SwarmNode node, Author machine) {
    long lastSeen = node.board().peer(machine).map(Peer::lastSeenWallMillis).orElse(0L);
    return plan.spec().isExpired(Math.max(lastSeen, lastEntryMillis(node, machine)));
  }

  /**
   * Whether an order travels with its input although no carrier is known yet, as before a station's
   * first visit. If all absent machines fit into one batch, that cannot exceed the batch size.
   */
  private boolean mayNeedCarrier(SwarmNode node, Author machine) {
    return hook.inputName().isPresent()
        && (node.board().peer(machine).isEmpty()
            || plan.machines().size() - plan.reachableCount() <= plan.batch());
  }

  /** Whether a machine has returned to one of this node's links and begun its task there. */
  private boolean runsWithLink(SwarmNode node, int index) {
    Author machine = plan.machines().get(index);
    long lastSeen = node.board().peer(machine).map(Peer::lastSeenWallMillis).orElse(0L);
    Optional<TaskView> task = notes.task(index).flatMap(node.ledger()::task);
    return task.filter(one ->
            one.status() == TaskStatus.RUNNING && lastSeen > one.create().hlc().wallMillis())
            .isPresent()
        && node.links().stream()
            .filter(link -> !OwnLinks.isFallback(link.name()) && !node.isRadio(link.name()))
            .anyMatch(link -> link.peers().contains(machine));
  }

  /** Compares two times of the machine's own clock, so that clock may be wrong. */
  private static boolean hasOutdatedReport(SwarmNode node, Author machine) {
    return node.board()
        .peer(machine)
        .flatMap(Peer::report)
        .filter(report ->
            lastEntryMillis(node, machine) - report.time().wallMillis() > REPORT_LAG_MILLIS)
        .isPresent();
  }

  private static long lastEntryMillis(SwarmNode node, Author machine) {
    return LogState.of(machine, node.ledger().logs()).stream()
        .flatMap(state ->
            node.ledger().reader().log(state.log(), state.maxSeq(), state.maxSeq(), 1).stream())
        .mapToLong(stored -> stored.entry().hlc().wallMillis())
        .max()
        .orElse(0);
  }
}
