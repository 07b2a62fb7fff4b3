package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.Optional;

/**
 * The progress of one machine in a task group.
 *
 * @param index the machine's position in the plan
 * @param hasTask whether the machine's task was added
 */
record GroupMember(int index, Author machine, State state, boolean hasTask, Contact contact) {
  /** The state of a machine's task, which may not have been added yet. */
  enum State {
    DONE,
    FAILED,
    CANCELLED,
    EXPIRED,
    /** The prerequisite task can no longer succeed. */
    BLOCKED,
    REMOVED,
    /**
     * The group's hook rejects the machine's result, and the roll has stopped waiting for the
     * machine.
     */
    CONTRADICTED,
    RUNNING,
    /** The machine reported success, but the confirmation that the roll requires is missing. */
    UNCONFIRMED,
    /** The machine must first run its task of an earlier roll, which has not been added yet. */
    BEHIND,
    /** The machine is waiting for its input files, and gets its task once they have arrived. */
    RECEIVING,
    WAITING;

    /** Whether the task can still succeed without user intervention. */
    boolean isOpen() {
      return this == RUNNING
          || this == UNCONFIRMED
          || this == BEHIND
          || this == RECEIVING
          || this == WAITING;
    }

    ReportedStatus status() {
      return switch (this) {
        case DONE -> ReportedStatus.DONE;
        case FAILED, CONTRADICTED -> ReportedStatus.FAILED;
        case CANCELLED -> ReportedStatus.CANCELLED;
        case EXPIRED -> ReportedStatus.EXPIRED;
        case BLOCKED -> ReportedStatus.BLOCKED;
        case REMOVED -> ReportedStatus.REMOVED;
        case RUNNING, UNCONFIRMED -> ReportedStatus.RUNNING;
        case BEHIND, RECEIVING, WAITING -> ReportedStatus.WAITING;
      };
    }
  }

  /** Whether and how this node can reach the machine. */
  enum Contact {
    REACHABLE,
    AWAY,
    /** Only the machine's entries arrive, for example on USB drives, so its presence is unknown. */
    INDIRECT,
    /** The machine's task travels by van or USB drive, so its silence means nothing (G-10). */
    CARRIED;

    static Contact of(SwarmNode node, Author machine, long nowMillis) {
      if (machine.equals(node.self())) {
        return REACHABLE;
      }
      Optional<PeerView> view = node.board().view(machine, nowMillis);
      if (view.filter(peer -> peer.state().isReachable()).isPresent()) {
        return REACHABLE;
      }
      return view.filter(node::needsNoReport).isPresent() ? INDIRECT : AWAY;
    }
  }

  boolean isCarried() {
    return contact == Contact.CARRIED;
  }

  boolean isReachable() {
    return contact == Contact.REACHABLE;
  }

  /** Whether the machine is waiting for its task to be added. */
  boolean isDue() {
    return state == State.WAITING && !hasTask;
  }

  /** Whether the machine's task has ended without success. */
  boolean hasEndedUnsuccessfully() {
    return hasTask && !state.isOpen() && state != State.DONE;
  }

  /** Whether the machine has a task that has not ended. */
  boolean isInProgress() {
    return hasTask && state.isOpen();
  }
}
