package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.task.TaskChanged;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.order.TransferKind;
import java.util.List;
import java.util.Optional;

/**
 * Cancels, retries and approves all tasks of a group. Each operation may be repeated after a crash.
 * Must not be called on the driver thread.
 */
final class GroupChanges {
  private final GroupReader group;
  private final GroupWriter writer;
  private final Roll roll;

  /** Throws {@link CallRefusal} unless this node may change the group. */
  GroupChanges(NodeClient client, GroupReader group) {
    this.group = group;
    this.writer = new GroupWriter(client);
    this.roll = group.read();
    if (!client.query(node -> node.ledger().mayManage(node.self(), group.head()))) {
      String creator = client.query(node -> node.nameOf(group.head().creator()));
      throw new CallRefusal(
          Exit.DENIED,
          "only its creator " + creator + " or an operator may change this group",
          "run the command there");
    }
  }

  /** Cancels the group, and the transfers of the files that its tasks would have needed. */
  TaskChanged cancelWithInputs(String reason) {
    // After an earlier end, such transfers belong to a later group.
    List<GroupMember> waiting =
        group.notes().cancelReason().isEmpty() ? roll.openMembers() : List.of();
    TaskChanged answer = cancel(reason);
    writer.cancelInputs(group, waiting, Utf8.clip(reason, Body.REASON_BYTES_MAX));
    return answer;
  }

  private TaskChanged cancel(String reason) {
    String fitting = Utf8.clip(reason, Body.REASON_BYTES_MAX);
    boolean isNew = group.notes().cancelReason().isEmpty() && !roll.isDone();
    if (isNew) {
      // Write the note first, so that no further batch begins.
      writer.addNote(group, new GroupNote.Cancelled(fitting));
    }
    int changed = writer.cancel(group, group.read().members(), fitting);
    return result(
        new TaskChanged.OfGroup(changed, Optional.empty()),
        isNew,
        "the group is "
            + (group.notes().cancelReason().isPresent() ? "cancelled" : "done")
            + " already");
  }

  /**
   * Cancels the group in favour of a later one. Its failures remain visible, but no longer need
   * attention.
   */
  TaskChanged replaceBy(TaskKey successor) {
    writer.dismiss(group, roll.membersIn(GroupMember.State.FAILED));
    return cancel(ReplacedRoll.reason(successor));
  }

  TaskChanged retry(RollTexts texts) {
    requireNotCancelled();
    if (group.plan().isExpired() && !roll.isDone()) {
      throw new CallRefusal(
          Exit.FAILED,
          "the group has expired, so none of its tasks can start",
          "cancel it, then add it again: echofield task cancel " + group.key().brief());
    }
    int changed =
        writer.retry(group, roll.membersIn(GroupMember.State.FAILED))
            // Cancelled tasks are retried on the machines that replaced their targets.
            + writer.retry(group, roll.membersIn(GroupMember.State.CANCELLED));
    Optional<GroupReader> puts = group.needsInput() ? group.predecessor() : Optional.empty();
    if (puts.filter(one -> one.plan().action().equals(TransferKind.PUT.action())).isPresent()) {
      changed += writer.retry(puts.get(), puts.get().read().membersIn(GroupMember.State.FAILED));
    }
    boolean continues =
        !group.isFinished()
            && (group.notes().stopReason().isPresent()
                || roll.firstFailure().isPresent()
                || !roll.missingMembers().isEmpty());
    if (continues) {
      group.readNotes();
      if (group.plan().isRoll()) {
        writer.addNote(group, texts.retryNote(group, roll));
      }
      group
          .notes()
          .resumeNotes((puts.isPresent() ? group.read() : roll).indexesToSkip())
          .forEach(note -> writer.addNote(group, note));
    }
    return result(
        new TaskChanged.OfGroup(changed, Optional.of(continues)),
        continues,
        "no task of this group has failed");
  }

  TaskChanged approve() {
    requireNotCancelled();
    boolean isNew = !group.isFinished() && !group.notes().isApproved();
    if (isNew) {
      writer.addNote(group, GroupNote.Mark.APPROVED);
    }
    return result(
        new TaskChanged.OfGroup(writer.approve(group, roll.members()), Optional.empty()),
        isNew,
        "no task of this group is left to approve");
  }

  private void requireNotCancelled() {
    if (group.notes().cancelReason().isPresent()) {
      throw new CallRefusal(
          Exit.FAILED, "the group is cancelled", "to run it again: echofield task add");
    }
  }

  private TaskChanged result(
      TaskChanged.OfGroup change, boolean wroteNote, String noChangeMessage) {
    if (change.tasks() == 0 && !wroteNote) {
      throw new CallRefusal(
          Exit.FAILED, noChangeMessage, "see: echofield task show " + group.key().brief());
    }
    return new TaskChanged(
        group.head().id().toString(),
        Optional.of(change),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
