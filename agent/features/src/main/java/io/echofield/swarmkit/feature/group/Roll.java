package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.core.id.Author;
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
 * @param reachableCount how many of the first machines were reachable when the group was added
 * @param skipped the indexes of the machines that a user has told the roll to skip
 */
record Roll(int batch, int reachableCount, List<GroupMember> members, Set<Integer> skipped) {
  List<GroupMember> membersIn(State... states) {
    return members.stream().filter(member -> List.of(states).contains(member.state())).toList();
  }

  List<GroupMember> openMembers() {
    return members.stream().filter(member -> member.state().isOpen()).toList();
  }

  /**
   * Returns the machine that stops the roll: the first whose task ended unsuccessfully, or else the
   * first that timed out waiting for its turn.
   */
  Optional<GroupMember> firstFailure() {
    return members.stream()
        .filter(member -> batch > 0 && member.hasEndedUnsuccessfully())
        .filter(member -> member.state() == State.FAILED || !isSkipped(member))
        .findFirst()
        .or(() ->
            membersIn(State.EXPIRED).stream()
                .filter(member -> batch > 0 && !member.hasTask())
                .findFirst());
  }

  /**
   * Returns the absent or unconfirmed machines that the task may have harmed. They pause the roll,
   * and stop it after a timeout.
   *
   * <p>An order can also disconnect a machine that has not run it yet. However, once the roll is
   * waiting only for absent machines, which may take weeks, other machines may go offline without
   * stopping it.
   */
  List<GroupMember> missingMembers() {
    boolean waitsOnlyForAbsent =
        members.stream()
            .limit(reachableCount)
            .filter(member -> !member.isCarried())
            .filter(member -> member.state() != State.RECEIVING || member.isReachable())
            .noneMatch(member -> member.state().isOpen() && !isSkipped(member));
    return members.stream()
        .filter(member -> batch > 0 && !isSkipped(member))
        .filter(member -> member.contact() == Contact.AWAY || member.state() == State.UNCONFIRMED)
        .filter(member ->
            member.isInProgress()
                || (!waitsOnlyForAbsent
                    && member.index() < reachableCount
                    && (member.isDue() || member.state() == State.DONE)))
        .filter(member -> member.contact() != Contact.INDIRECT && !member.isCarried())
        .toList();
  }

  /** Returns the machines that get their tasks now. */
  List<GroupMember> nextBatch() {
    List<GroupMember> due = members.stream().filter(GroupMember::isDue).toList();
    if (batch == 0) {
      return due;
    } else if (firstFailure().isPresent() || !missingMembers().isEmpty() || isBatchInProgress()) {
      return List.of();
    }
    List<GroupMember> reachable =
        members.stream()
            .filter(member -> member.isReachable() && (member.isDue() || awaitsPackages(member)))
            .limit(batch)
            .toList();
    if (reachable.isEmpty()) {
      List<GroupMember> indirect =
          due.stream().filter(member -> member.contact() == Contact.INDIRECT).toList();
      return indirect.isEmpty() ? nextCarried(due) : indirect;
    }
    return reachable.stream().allMatch(GroupMember::isDue) ? reachable : List.of();
  }

  /**
   * Returns the machines whose tasks are given to carriers now. Each batch would take a round of
   * visits, so all get theirs together once the task has succeeded anywhere. Until then, only one
   * batch does.
   */
  private List<GroupMember> nextCarried(List<GroupMember> due) {
    long underWay =
        members.stream().filter(member -> member.isCarried() && member.isInProgress()).count();
    long room = membersIn(State.DONE).isEmpty() ? Math.max(0, batch - underWay) : due.size();
    return due.stream().filter(GroupMember::isCarried).limit(room).toList();
  }

  /**
   * Whether the batch must wait for this machine to receive its input. Without the wait, the leader
   * would run first, because it already has the input.
   */
  private boolean awaitsPackages(GroupMember member) {
    return member.state() == State.RECEIVING && member.index() < reachableCount;
  }

  /**
   * Whether the roll has failed, and a new roll for these machines can take over all that is left.
   * No machine may still be running its task or rolling back.
   */
  boolean mayBeRedoneBy(Set<Author> machines) {
    List<GroupMember> failed = membersIn(State.FAILED, State.CONTRADICTED, State.BLOCKED);
    return !failed.isEmpty()
        && membersIn(State.RUNNING).isEmpty()
        && !isBatchInProgress()
        && missingMembers().isEmpty()
        && Stream.concat(failed.stream(), openMembers().stream())
            .allMatch(member -> machines.contains(member.machine()));
  }

  /** Whether a machine is receiving its input now. */
  boolean isReceivingPackages() {
    return membersIn(State.RECEIVING).stream().anyMatch(GroupMember::isReachable);
  }

  /** Whether the next batch waits for a machine's task. */
  boolean isBatchInProgress() {
    return members.stream()
        .filter(member -> member.isInProgress() && member.isReachable())
        .anyMatch(member -> !(isSkipped(member) && member.state() == State.UNCONFIRMED));
  }

  /** Returns the machines that {@code task retry} skips because it cannot rerun their tasks. */
  List<Integer> indexesToSkip() {
    Stream<GroupMember> ended =
        members.stream()
            .filter(member -> member.hasEndedUnsuccessfully() && member.state() != State.FAILED);
    Stream<GroupMember> silent =
        members.stream()
            .filter(member -> member.index() < reachableCount && member.contact() == Contact.AWAY);
    return Stream.of(ended, silent, missingMembers().stream())
        .flatMap(Function.identity())
        .filter(member -> !isSkipped(member))
        .map(GroupMember::index)
        .distinct()
        .toList();
  }

  /** Whether no machine still needs a task or, in a roll, still needs monitoring. */
  boolean isComplete() {
    return batch == 0
        ? members.stream()
            .noneMatch(member ->
                !member.hasTask() && (member.state().isOpen() || member.state() == State.BLOCKED))
        : firstFailure().isEmpty()
            && members.stream()
                .noneMatch(member ->
                    member.state().isOpen()
                        || (!member.hasTask() && member.state() == State.BLOCKED));
  }

  private boolean isSkipped(GroupMember member) {
    return skipped.contains(member.index());
  }

  /** Whether the task has succeeded on every machine, which makes any stop irrelevant. */
  boolean isDone() {
    return members.stream().allMatch(member -> member.state() == State.DONE);
  }
}
