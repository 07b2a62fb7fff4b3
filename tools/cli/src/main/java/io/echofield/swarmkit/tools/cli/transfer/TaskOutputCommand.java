package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.transfer.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.Transfer;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.cli.task.MachineOutput;
import io.echofield.swarmkit.tools.cli.task.RunReport;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints all that a task has left, from whichever machine has it. */
@Command(
    customSynopsis = "echofield task output ID [--to FILE] [--wait] [-o json]",
    description = {
      "Prints all that a script printed, up to 1 MB, or the report before a repair.",
      "The ledger has only the last 512 bytes, so the rest is fetched from its machine.",
      "With the ID of a transfer, it prints what that has fetched. For a command of",
      "\"echofield run\" it waits, prints and exits as that does. Of a running script it",
      "prints the output so far, with exit code 1."
    },
    footerHeading = "%nExit code 2 if the machine is away.%n%nExamples%n",
    footer = {"  echofield task output 3f2a", "  echofield task output 7c1e --to rover.csv"})
public final class TaskOutputCommand extends Subcommand {
  @Parameters(paramLabel = "ID", description = "the first digits of the task's ID, at least 4")
  private String id;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description = "save a fetched file, as file get does")
  private String to;

  @Mixin private TransferOptions options;

  @Override
  public Integer call() {
    try (Fetch fetch = new Fetch(globals, options)) {
      Optional<Integer> ofCommand =
          to == null && globals.format() == Format.TABLE && !globals.isDryRun()
              ? RunReport.ofEarlier(globals, fetch.agent, id)
              : Optional.empty();
      if (ofCommand.isPresent()) {
        return ofCommand.get();
      }
      AnswerFields output = fetch.call("task.output", Map.of("id", id));
      String action = output.doc("transfer").text("action");
      boolean isForgottenFile = output.flag("has_file") && !output.has("transfer");
      if (isForgottenFile || Fetch.isFile(output.doc("transfer"))) {
        Fetch.Arrival save = done -> place(done).save(fetch, done);
        return isForgottenFile ? save.take(output) : fetch.await(output.text("id"), false, save);
      } else if (to != null) {
        throw new Failure(Exit.USAGE, "this task has fetched no file", "leave out --to");
      } else if (output.has("transfer") && !action.equals(TransferKind.PUT.action().text())) {
        return fetch.await(output.text("id"), false, done -> collect(fetch, action, done));
      } else if (output.flag("more_there")) {
        Map<String, String> parameters = Map.of(Transfer.TASK, output.text("id"));
        return fetch.run(TransferKind.OUTPUT, output.text("node"), parameters, fetch::print);
      } else if (List.of("open", "claimed", "running").contains(output.text("status"))) {
        if (output.text("status").equals("running")
            && !output.has("transfer")
            && globals.format() == Format.TABLE
            && !globals.isDryRun()) {
          MachineOutput.printSoFar(globals, fetch.agent, output.text("id"));
        }
        throw new Failure(
            Exit.FAILED,
            "the task has not ended, so its output is incomplete",
            "wait for it: echofield task show " + id + " --wait");
      }
      Map<String, Object> plain = new LinkedHashMap<>(output.fields());
      plain.remove("transfer");
      return fetch.print(new AnswerFields(plain));
    }
  }

  private int collect(Fetch fetch, String action, AnswerFields output) {
    if (action.equals(TransferKind.DOCTOR.action().text()) && output.flag("stored")) {
      return RemoteDoctor.print(globals, output);
    }
    return action.equals(TransferKind.GET.action().text()) && output.flag("stored")
        ? FileListCommand.printFolder(globals, output)
        : fetch.print(output);
  }

  private LocalFile place(AnswerFields output) {
    if (to == null && (globals.terminal().outIsTerminal() || globals.format() != Format.TABLE)) {
      throw new Failure(
          Exit.USAGE,
          "this task has fetched a file",
          "save it: echofield task output " + id + " --to FILE");
    }
    String name = AcceptedFolders.nameOf(output.doc("transfer").text("subject"));
    return LocalFile.of(globals, to == null ? "-" : to, name.isEmpty() ? id : name);
  }
}
