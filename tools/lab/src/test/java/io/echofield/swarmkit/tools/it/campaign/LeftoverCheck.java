package io.echofield.swarmkit.tools.it.campaign;

import java.nio.file.Files;

/** Work that has ended leaves no process, temporary folder or partial file. */
final class LeftoverCheck implements Check {
  @Override
  public void atTheEnd(Trial trial) throws Exception {
    trial.findings.await(
        Fault.LEFT_BEHIND,
        () ->
            trial.story.runs().stream()
                .filter(run -> run.isAlive() || Files.exists(run.folder()))
                .map(run -> run + (run.isAlive() ? " still runs" : " left " + run.folder()))
                .toList());
    trial.findings.await(
        Fault.PARTIAL_FILE_LEFT,
        () ->
            trial.fleet.all().stream()
                .flatMap(machine -> Disk.tree(machine.disk()).stream())
                .filter(file -> file.getFileName().toString().matches(".*\\.(part|put)|upload-.*"))
                .toList());
  }
}
