package io.echofield.swarmkit.tools.it.campaign;

/** No shared script and no transfer starts once {@code config accept --remove} has returned. */
final class ConsentCheck implements Check {
  @Override
  public void always(SeedTrial trial) {
    for (Machine van : trial.fleet.vans()) {
      van.withdrawals.stream()
          .filter(one -> one.word.equals("scripts"))
          .forEach(one -> checkScripts(trial, van, one));
    }
    for (FileWork transfer : trial.transfers) {
      if (transfer.van().withdrawn("files").filter(one -> one.covers(transfer.typed)).isPresent()
          && trial.operator.show(transfer.id).is("done")) {
        trial.findings.add(FaultKind.STARTED_WITHOUT_CONSENT, transfer.action + " " + transfer.id);
      }
    }
  }

  private static void checkScripts(SeedTrial trial, Machine van, Withdrawal withdrawal) {
    // One script may have been started just before, and not have written its first line yet.
    boolean mayBeStarting = !withdrawal.wasBusy;
    for (RecordedRun run : trial.story.runs()) {
      if (run.isOn(van.name) && withdrawal.covers(run.start())) {
        boolean isOrderedLater =
            trial.orders.stream()
                .anyMatch(
                    order -> order.action.equals(run.script()) && withdrawal.covers(order.typed));
        if (Scripts.isShared(run.script()) && (isOrderedLater || !mayBeStarting)) {
          trial.findings.add(FaultKind.STARTED_WITHOUT_CONSENT, run.toString());
        }
        mayBeStarting = false;
      }
    }
  }
}
