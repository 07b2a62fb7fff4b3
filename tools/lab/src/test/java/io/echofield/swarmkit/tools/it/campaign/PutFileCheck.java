package io.echofield.swarmkit.tools.it.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A file arrives whole or not at all, and a transfer that is done has brought the right one. */
final class PutFileCheck implements Check {
  @Override
  public void always(SeedTrial trial) throws IOException {
    for (FileWork put : puts(trial)) {
      boolean isNeeded = trial.operator.show(put.id).is("done") || hasStartedAnOrder(trial, put);
      if (Files.exists(put.file)) {
        if (sources(trial, put.file).isEmpty()) {
          trial.findings.add(FaultKind.WRONG_FILE, "nobody has put what is in " + put.file);
        }
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(put.file));
        if (!mode.equals(FileSteps.PRIVATE)) {
          trial.findings.add(FaultKind.PRIVATE_FILE_EXPOSED, put.file + " has the mode " + mode);
        }
      } else if (isNeeded) {
        trial.findings.add(FaultKind.WRONG_FILE, put.file + " is missing after " + put.id);
      }
    }
  }

  @Override
  public void atTheEnd(SeedTrial trial) throws Exception {
    for (FileWork transfer : trial.transfers) {
      Answer answer = trial.operator.show(transfer.id);
      if (answer.is("failed") && transfer.van().withdrawals.isEmpty() && transfer.van().isOn()) {
        trial.findings.add(FaultKind.FAILED_WITHOUT_CAUSE, answer.toString());
      } else if (answer.is("done") && !transfer.isPut()) {
        checkFetched(trial, transfer);
      } else if (answer.is("done")
          && puts(trial).contains(transfer)
          && sources(trial, transfer.file).stream()
              .allMatch(source -> source.typed < transfer.typed && source.retries == 0)) {
        trial.findings.add(
            FaultKind.OLDER_PUT_WINS, transfer.file + " is older than " + transfer.id);
      }
    }
    trial.findings.await(
        FaultKind.MOVED_TRANSFER_STUCK,
        () ->
            Stream.of(FileWork.PUT, FileWork.GET)
                .flatMap(action -> trial.operator.unfinishedTasks(action).stream())
                .toList());
  }

  private static void checkFetched(SeedTrial trial, FileWork get) {
    Operator.Typed output = trial.operator.type("task output " + get.id);
    if (!output.out().equals(get.content)) {
      boolean isForgotten =
          !output.isOk() && trial.operator.show(get.id).document().flag("archived");
      trial.findings.add(
          isForgotten ? FaultKind.FETCHED_FILE_FORGOTTEN : FaultKind.WRONG_FILE,
          get.id + " lacks " + get.file);
    }
  }

  private static boolean hasStartedAnOrder(SeedTrial trial, FileWork put) {
    return trial.orders.stream()
        .anyMatch(order ->
            order.after.equals(Optional.of(put.id)) && !trial.story.runs(order.action).isEmpty());
  }

  /** Returns the puts to machines that were not replaced. */
  private static List<FileWork> puts(SeedTrial trial) {
    return trial.transfers.stream()
        .filter(one -> one.isPut() && trial.fleet.vans().contains(one.van()))
        .toList();
  }

  /** Returns the puts whose content a file has. */
  private static List<FileWork> sources(SeedTrial trial, Path file) throws IOException {
    String content = Files.readString(file);
    return trial.transfers.stream()
        .filter(put -> put.file.equals(file) && put.content.equals(content))
        .toList();
  }
}
