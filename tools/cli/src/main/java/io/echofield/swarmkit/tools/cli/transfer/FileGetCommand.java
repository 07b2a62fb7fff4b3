package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.ledger.TransferKind;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.transfer.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.Transfer;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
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
      "More than 100 kB on a metered link need --yes, and so does replacing a file."
    },
    footerHeading = "%nExit code 2 if the machine is away.%n%nExamples%n",
    footer = {
      "  echofield file get van-2 /data/rover.csv",
      "  echofield file get van-2 /data/rover.csv --to van-2.csv"
    })
public final class FileGetCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "the machine")
  private String node;

  @Parameters(index = "1", paramLabel = "PATH", description = "the file's whole path there")
  private String path;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description = "file or folder to write (default: the current folder)")
  private Path to = Path.of("");

  @Mixin private TransferOptions options;

  @Override
  public Integer call() {
    if (!AcceptedFolders.isPlain(path)) {
      throw new Failure(
          Exit.USAGE,
          "that is no whole path of a file, without . and ..",
          "write one like /data/rover.csv");
    }
    Path file = Files.isDirectory(to) ? to.resolve(AcceptedFolders.nameOf(path)) : to;
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
        && !(globals.isYes() && Files.isRegularFile(file))) {
      throw new Failure(
          Exit.CANNOT_CREATE, file + " exists", "name another with --to, or replace it with --yes");
    } else if (!Files.isWritable(file.toAbsolutePath().getParent())) {
      throw new Failure(Exit.CANNOT_CREATE, "cannot write " + file, "name another with --to");
    }
    try (Fetch fetch = new Fetch(globals, options)) {
      return fetch.run(
          TransferKind.GET,
          node,
          Map.of(Transfer.PATH, path),
          done -> save(fetch, done.text("id"), file));
    }
  }

  private int save(Fetch fetch, String id, Path file) {
    Path part = file.resolveSibling(".echofield-" + UUID.randomUUID() + ".part");
    long size;
    try (AtomicFile draft = new AtomicFile(part)) {
      size = fetch.copy(id, draft.out());
      draft.commit(file);
    } catch (IOException e) {
      throw Failure.cannotWrite(
          file,
          e,
          "the node still has it: echofield task output " + id.substring(0, 8) + " > FILE");
    }
    AnswerFields unused = fetch.call("file.forget", Map.of("id", id));
    Row document =
        AnswerPrinter.document("file.get")
            .with("id", id)
            .with("file", file.toString())
            .with("size", size);
    return print(
        document.ok(),
        (doc, colours, now) ->
            List.of(Table.printable("Saved " + file + " (" + Texts.size(size) + ").")));
  }
}
