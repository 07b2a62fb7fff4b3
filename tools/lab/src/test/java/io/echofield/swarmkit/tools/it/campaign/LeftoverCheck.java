package io.echofield.swarmkit.tools.it.campaign;

import java.nio.file.Files;

/** Work that has ended leaves no process, temporary folder or partial file. */
final class LeftoverCheck implements Check {
  @Override
  public void atTheEnd(SeedTrial trial) throws Exception {
    trial.findings.await(
        FaultKind.LEFT_BEHIND,
        () ->
            trial.story.runs().stream()
                .filter(run -> run.isAlive() || Files.exists(run.folder()))
                .map(run -> run + (run.isAlive() ? " still runs" : " left " + run.folder()))
                .toList());
    trial.findings.await(
        FaultKind.PARTIAL_FILE_LEFT,
        () ->
            trial.fleet.all().stream()
                .flatMap(machine -> TrialFiles.tree(machine.disk()).stream())
                .filter(file -> file.getFileName().toString().matches(".*\\.(part|put)|upload-.*"))
                .toList());
  }
}
