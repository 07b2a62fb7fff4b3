package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.ledger.TransferKind;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.feature.transfer.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.Transfer;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fetches a file from another machine. */
@Command(
    customSynopsis = "echofield file get NODE PATH [--to FILE] [--wait]",
    description = {
      "Fetches a file of up to 4 GiB from another machine.",
      "The transfer continues after a cut or a restart, and a machine that is away sends",
      "the file when it returns. Its owner must accept the folder:",
      "  sudo echofield config accept files=/data",
      "More than 100 kB on a metered link need --yes, and so does replacing a file.",
      "A new file is no more readable than its source; a replaced one keeps its mode."
    },
    footerHeading = "%nExit code 2 if the machine is away.%n%nExamples%n",
    footer = {
      "  echofield file get van-2 /data/rover.csv",
      "  echofield file get van-2 /data/rover.csv --to van-2.csv",
      "  echofield file get van-2 /data/rover.csv --to - | tail"
    })
public final class FileGetCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "the machine")
  private String node;

  @Parameters(index = "1", paramLabel = "PATH", description = "the file's whole path there")
  private String path;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description =
          "file or folder to write, or - for standard output (default: the current folder)")
  private String to = "";

  @Mixin private TransferOptions options;

  @Override
  public Integer call() {
    String plain = Fetch.plainPath(path);
    if (path.endsWith("/") || path.endsWith("/.")) {
      throw new Failure(
          Exit.USAGE,
          path + " names a folder",
          "see its files: echofield file list " + ShellWord.of(node) + " " + ShellWord.of(path));
    } else if (!AcceptedFolders.isPlain(plain)) {
      throw new Failure(
          Exit.USAGE,
          "that is no whole path of a file, without . and ..",
          "write one like /data/rover.csv");
    }
    LocalFile file = LocalFile.of(globals, to, AcceptedFolders.nameOf(plain));
    try (Fetch fetch = new Fetch(globals, options)) {
      fetch.destination = Optional.of(file.file().toString()).filter(any -> !to.isEmpty());
      return fetch.run(
          TransferKind.GET, node, Map.of(Transfer.PATH, plain), done -> save(fetch, done, file));
    }
  }

  private static int save(Fetch fetch, AnswerFields output, LocalFile file) {
    int exit = file.save(fetch, output);
    // While the task is open, the node would fetch it again.
    if (output.text("status").equals("done")) {
      AnswerFields unused = fetch.call("file.forget", Map.of("id", output.text("id")));
    }
    return exit;
  }
}
