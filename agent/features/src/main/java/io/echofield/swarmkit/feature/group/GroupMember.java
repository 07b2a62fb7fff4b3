package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.Optional;

/**
 * How far one machine of a group is.
 *
 * @param index its place in the plan
 * @param hasTask whether its task was added
 */
record GroupMember(int index, Author machine, State state, boolean hasTask, Contact contact) {
  /** The state of its task, or of the task that it is still to get. */
  enum State {
    DONE,
    FAILED,
    CANCELLED,
    EXPIRED,
    /** The task that must be done first never will be. */
    BLOCKED,
    REMOVED,
    /** The group's hook objects to its result, and the roll has stopped waiting for it. */
    CONTRADICTED,
    RUNNING,
    /** It reported that it is done, but the proof that the roll needs is missing. */
    UNCONFIRMED,
    /** It must follow its task of an earlier roll, which it does not have yet. */
    BEHIND,
    /** It gets its task once its input has arrived. */
    RECEIVING,
    WAITING;

    /** Whether it may still become done without a person. */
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

  /** How this node hears of the machine. */
  enum Contact {
    REACHABLE,
    AWAY,
    /** Only its entries arrive, for example on USB drives, so nobody can tell when it is there. */
    INDIRECT;

    static Contact of(SwarmNode node, Author machine, long nowMillis) {
      if (machine.equals(node.self())) {
        return REACHABLE;
      }
      Optional<PeerView> view = node.board().view(machine, nowMillis);
      if (view.filter(peer -> peer.state().isThere()).isPresent()) {
        return REACHABLE;
      }
      return view.filter(node::needsNoReport).isPresent() ? INDIRECT : AWAY;
    }
  }

  boolean isReachable() {
    return contact == Contact.REACHABLE;
  }

  /** Whether it is still to get its task. */
  boolean isDue() {
    return state == State.WAITING && !hasTask;
  }

  /** Whether its task has ended without being done. */
  boolean hasEndedUndone() {
    return hasTask && !state.isOpen() && state != State.DONE;
  }

  /** Whether it has a task that has not ended. */
  boolean isUnderWay() {
    return hasTask && state.isOpen();
  }
}
