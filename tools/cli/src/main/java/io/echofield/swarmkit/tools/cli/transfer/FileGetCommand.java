package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.transfer.answers.TaskOutput;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fetches files from other machines. */
@Command(
    customSynopsis = "echofield file get NODE PATH [--to FILE] [--wait]",
    description = {
      "Fetches files of up to 4 GiB, or folders, from other machines.",
      "With several machines, each gets a folder named after it. Files keep their"
          + " modification time.",
      "The transfer resumes after a lost connection or a restart, and a machine that is away sends",
      "the file when it returns. Its owner must accept the folder:",
      "  sudo echofield config accept files=/data",
      "More than 100 kB on a metered link requires --yes, and so does replacing a file.",
      "A new file is no more readable than its source; a replaced one keeps its mode."
    },
    footerHeading = "%nExit code 2 if the machine is away.%n%nExamples%n",
    footer = {
      "  echofield file get van-2 /data/rover.csv",
      "  echofield file get van-2 /data/rover.csv --to van-2.csv",
      "  echofield file get 'van-*' '/data/*.csv' --to readings",
      "  echofield file get van-2 /data/rover.csv --to - | tail"
    })
public final class FileGetCommand extends Subcommand {
  @Parameters(
      index = "0",
      paramLabel = "NODE",
      description = "one machine, or several: van-1,van-2 or 'van-*'")
  private String node;

  @Parameters(
      index = "1",
      paramLabel = "PATH",
      description = "the absolute path of a remote file or folder, or a pattern in quotes")
  private String path;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description =
          "file or folder to write, or - for standard output (default: the current folder)")
  private String destination = "";

  @Mixin private TransferOptions options;

  @Override
  public Integer call() {
    String remotePath = Fetch.normalisePath(path);
    if (!AcceptedFolders.isPlain(remotePath)) {
      throw new Failure(
          Exit.USAGE,
          "PATH must be an absolute path without . or ..",
          "for example: /data/rover.csv");
    }
    try (Fetch fetch = new Fetch(globals, options)) {
      TreeFetch tree = new TreeFetch(globals, fetch, destination);
      boolean isFolder = path.matches(".*/\\.?");
      boolean hasCopy =
          !LocalFile.isStdout(destination)
              && Files.isDirectory(
                  LocalFile.parsePath(destination).resolve(AcceptedFolders.nameOf(remotePath)));
      if (isFolder
          || hasCopy
          || MachineChoice.isSeveral(node)
          || (TreeFetch.isPattern(remotePath) && !LocalFile.isStdout(destination))) {
        return tree.run(node, remotePath, isFolder);
      }
      LocalFile file = LocalFile.of(globals, destination, AcceptedFolders.nameOf(remotePath));
      fetch.destination =
          destination.isEmpty() ? Optional.empty() : Optional.of(file.file().toString());
      Map<String, String> plain = Map.of(Transfer.PATH, remotePath);
      try {
        return fetch.run(
            TransferKind.GET,
            node,
            fetch.withPack(node, plain, List.of()),
            done ->
                FetchedPack.of(fetch, done)
                    .map(pack -> tree.unpack(pack, file.file()))
                    .orElseGet(() -> save(fetch, done, file)));
      } catch (Failure e) {
        if (!fetch.foundFolder()) {
          throw e;
        }
        return tree.run(node, remotePath, true);
      }
    }
  }

  private static int save(Fetch fetch, TaskOutput output, LocalFile file) {
    int exit = file.save(fetch, output);
    fetch.deleteNodeCopy(output);
    return exit;
  }
}
