package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.task.TaskChanged;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.order.TransferKind;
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

  TaskChanged cancel(String reason) {
    String fitting = Utf8.clip(reason, Body.REASON_BYTES_MAX);
    boolean isNew = group.notes().cancel().isEmpty() && !roll.isDone();
    if (isNew) {
      // Write the note first, so that no further batch begins.
      writer.note(group, new GroupNote.Cancelled(fitting));
    }
    int changed = writer.cancel(group, group.read().members(), fitting);
    return changed(
        new TaskChanged.OfGroup(changed, Optional.empty()),
        isNew,
        "the group is " + (group.notes().cancel().isPresent() ? "cancelled" : "done") + " already");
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
        writer.retry(group, roll.in(GroupMember.State.FAILED))
            // Cancelled tasks are retried on the machines that replaced their targets.
            + writer.retry(group, roll.in(GroupMember.State.CANCELLED));
    Optional<GroupReader> puts = group.needsInput() ? group.earlier() : Optional.empty();
    if (puts.filter(one -> one.plan().action().equals(TransferKind.PUT.action())).isPresent()) {
      changed += writer.retry(puts.get(), puts.get().read().in(GroupMember.State.FAILED));
    }
    boolean continues =
        !group.isOver()
            && (group.notes().stop().isPresent()
                || roll.failure().isPresent()
                || !roll.missing().isEmpty());
    if (continues) {
      group.readNotes();
      if (group.plan().isRoll()) {
        writer.note(group, texts.retried(group, roll));
      }
      group
          .notes()
          .continuing((puts.isPresent() ? group.read() : roll).toSkip())
          .forEach(note -> writer.note(group, note));
    }
    return changed(
        new TaskChanged.OfGroup(changed, Optional.of(continues)),
        continues,
        "no task of this group has failed");
  }

  TaskChanged approve() {
    requireNotCancelled();
    boolean isNew = !group.isOver() && !group.notes().isApproved();
    if (isNew) {
      writer.note(group, GroupNote.Mark.APPROVED);
    }
    return changed(
        new TaskChanged.OfGroup(writer.approve(group, roll.members()), Optional.empty()),
        isNew,
        "no task of this group is left to approve");
  }

  private void requireNotCancelled() {
    if (group.notes().cancel().isPresent()) {
      throw new CallRefusal(
          Exit.FAILED, "the group is cancelled", "to run it again: echofield task add");
    }
  }

  private TaskChanged changed(TaskChanged.OfGroup change, boolean wroteNote, String nothing) {
    if (change.tasks() == 0 && !wroteNote) {
      throw new CallRefusal(
          Exit.FAILED, nothing, "see: echofield task show " + group.key().brief());
    }
    return new TaskChanged(
        group.head().id().toString(),
        Optional.of(change),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
