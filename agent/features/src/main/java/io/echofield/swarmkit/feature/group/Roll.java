package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.feature.group.GroupMember.Contact;
import io.echofield.swarmkit.feature.group.GroupMember.State;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A snapshot of a group's machines, and the rules by which they get their tasks. Has no side
 * effects.
 *
 * @param batch the batch size; with 0, all machines get their tasks immediately and nothing stops
 *     the group
 * @param present how many of the first machines were reachable when the group was added
 * @param skipped the indexes of the machines that a user has told the roll to skip
 */
record Roll(int batch, int present, List<GroupMember> members, Set<Integer> skipped) {
  List<GroupMember> in(State... states) {
    return members.stream().filter(one -> List.of(states).contains(one.state())).toList();
  }

  List<GroupMember> open() {
    return members.stream().filter(one -> one.state().isOpen()).toList();
  }

  /**
   * Returns the machine that stops the roll: the first whose task has ended without being done, or
   * else the first whose turn did not come in time.
   */
  Optional<GroupMember> failure() {
    return members.stream()
        .filter(one -> batch > 0 && one.hasEndedUndone())
        .filter(one -> one.state() == State.FAILED || !isSkipped(one))
        .findFirst()
        .or(
            () ->
                in(State.EXPIRED).stream().filter(one -> batch > 0 && !one.hasTask()).findFirst());
  }

  /**
   * Returns the absent or unconfirmed machines that the task may have harmed. They pause the roll,
   * and stop it after a timeout.
   *
   * <p>An order can also cut off a machine that has not run it yet. But once the roll waits only
   * for machines that were absent, which may take weeks, the others are free to leave.
   */
  List<GroupMember> missing() {
    boolean waitsOnlyForAbsent =
        members.stream()
            .limit(present)
            .filter(one -> one.state() != State.RECEIVING || one.isReachable())
            .noneMatch(one -> one.state().isOpen() && !isSkipped(one));
    return members.stream()
        .filter(one -> batch > 0 && !isSkipped(one))
        .filter(one -> one.contact() == Contact.AWAY || one.state() == State.UNCONFIRMED)
        .filter(
            one ->
                one.isUnderWay()
                    || (!waitsOnlyForAbsent
                        && one.index() < present
                        && (one.isDue() || one.state() == State.DONE)))
        .filter(one -> one.contact() != Contact.INDIRECT)
        .toList();
  }

  /** Returns the machines that get their tasks now. */
  List<GroupMember> next() {
    List<GroupMember> due = members.stream().filter(GroupMember::isDue).toList();
    if (batch == 0) {
      return due;
    } else if (failure().isPresent() || !missing().isEmpty() || isHeld()) {
      return List.of();
    }
    List<GroupMember> reachable =
        members.stream()
            .filter(one -> one.isReachable() && (one.isDue() || keepsTurn(one)))
            .limit(batch)
            .toList();
    if (reachable.isEmpty()) {
      return due.stream().filter(one -> one.contact() == Contact.INDIRECT).toList();
    }
    return reachable.stream().allMatch(GroupMember::isDue) ? reachable : List.of();
  }

  /** Whether a batch waits for a machine's input. Else the leader, which has it, came first. */
  private boolean keepsTurn(GroupMember one) {
    return one.state() == State.RECEIVING && one.index() < present;
  }

  /** Whether a machine is receiving its input now. */
  boolean receives() {
    return in(State.RECEIVING).stream().anyMatch(GroupMember::isReachable);
  }

  /** Whether the next batch waits for a machine's task. */
  boolean isHeld() {
    return members.stream()
        .filter(one -> one.isUnderWay() && one.isReachable())
        .anyMatch(one -> !(isSkipped(one) && one.state() == State.UNCONFIRMED));
  }

  /** Returns the machines that {@code task retry} skips because it cannot rerun their tasks. */
  List<Integer> toSkip() {
    Stream<GroupMember> ended =
        members.stream().filter(one -> one.hasEndedUndone() && one.state() != State.FAILED);
    Stream<GroupMember> silent =
        members.stream().filter(one -> one.index() < present && one.contact() == Contact.AWAY);
    return Stream.of(ended, silent, missing().stream())
        .flatMap(Function.identity())
        .filter(one -> !isSkipped(one))
        .map(GroupMember::index)
        .distinct()
        .toList();
  }

  /** Whether no machine is left to get a task or, in a roll, to be watched. */
  boolean isComplete() {
    return batch == 0
        ? members.stream()
            .noneMatch(
                one -> !one.hasTask() && (one.state().isOpen() || one.state() == State.BLOCKED))
        : failure().isEmpty()
            && members.stream()
                .noneMatch(
                    one ->
                        one.state().isOpen() || (!one.hasTask() && one.state() == State.BLOCKED));
  }

  private boolean isSkipped(GroupMember one) {
    return skipped.contains(one.index());
  }

  /** Whether the task has succeeded on every machine, which makes any stop irrelevant. */
  boolean isDone() {
    return members.stream().allMatch(one -> one.state() == State.DONE);
  }
}
