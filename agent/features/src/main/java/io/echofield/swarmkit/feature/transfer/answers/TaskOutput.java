package io.echofield.swarmkit.feature.transfer.answers;

import io.echofield.swarmkit.api.task.ReportedStatus;
import java.util.Optional;

/**
 * The response of {@code task.output}: a task's output, as far as this node stores it.
 *
 * @param node the machine that runs the task
 * @param stored whether {@code text} is stored output, and not just the result in the ledger
 * @param moreThere whether the machine that ran the task has more output
 * @param hasFile whether {@code file.read} can return a fetched file
 * @param modified the modification time of that file's source
 * @param mode the permissions of that file's source, in octal
 * @param transfer present if the task is a transfer
 * @param folder present if the fetched file is a {@code FolderPack} of this folder
 */
public record TaskOutput(
    String id,
    ReportedStatus status,
    Optional<String> node,
    String text,
    boolean stored,
    boolean moreThere,
    boolean hasFile,
    Optional<String> modified,
    Optional<String> mode,
    Optional<TransferRow> transfer,
    Optional<String> folder) {
  /** Returns whether the task is a transfer that has not ended. */
  public boolean isOpenTransfer() {
    return transfer.filter(row -> row.status().isUnfinished()).isPresent();
  }

  public TaskOutput withoutTransfer() {
    return new TaskOutput(
        id,
        status,
        node,
        text,
        stored,
        moreThere,
        hasFile,
        modified,
        mode,
        Optional.empty(),
        folder);
  }
}
