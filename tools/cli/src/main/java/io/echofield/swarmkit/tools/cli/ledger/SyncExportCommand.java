package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.feature.carry.bundle.BundleFiles;
import io.echofield.swarmkit.feature.carry.bundle.Ranges;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.SizeArgument;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.SyncFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    customSynopsis = "echofield sync export FILE|DIR [--for NODE] [--volume SIZE]",
    description = {
      "Writes this node's entries to a file that you carry to other nodes.",
      "When the command ends, the file is complete on the disk and you can unmount it. If the",
      "disk cannot hold such a large file, the export continues in FILE.2, FILE.3 ... In a DIR,",
      "the file is named after the node."
    },
    footer = {
      "  echofield sync export /media/usb",
      "  echofield sync export /media/usb/to-base.bundle --for base",
      "  echofield sync export /media/usb --volume 700M"
    })
public final class SyncExportCommand extends Subcommand {
  /** File name extension of exports. A volume number may follow it. */
  static final String SUFFIX = ".bundle";

  @Parameters(
      paramLabel = "FILE|DIR",
      description = "file or folder to write; replaces an older export")
  private Path file;

  @Option(
      names = "--for",
      paramLabel = "NODE",
      description = "omit entries that NODE has confirmed")
  private String peer;

  @Option(
      names = "--volume",
      paramLabel = "SIZE",
      description = "maximum size of each file, such as 700M or 4G (default: the FAT limit)")
  private SizeArgument volume;

  @Override
  public Integer call() {
    Path target = Files.isDirectory(file) ? file.resolve(defaultFileName()) : file;
    Path folder = target.toAbsolutePath().getParent();
    if (!Files.isDirectory(folder)) {
      throw new Failure(
          Exit.CANNOT_CREATE,
          "no such folder: " + folder,
          "check that the drive is mounted, or create the folder");
    }
    requireWritable(folder);
    if (globals.isDryRun()) {
      return DryRun.print(globals, "write the ledger to " + target);
    }
    long bytesMax = volume == null ? BundleFiles.FAT_BYTES_MAX : volume.bytes();
    if (bytesMax < BundleFiles.VOLUME_BYTES_MIN) {
      throw new Failure(Exit.USAGE, "--volume must be at least 1 MB", "use --volume 1M or more");
    }
    Optional<SeqRanges> unconfirmed = Optional.ofNullable(peer).map(this::unconfirmedBy);
    BundleFiles.WriteResult written =
        LedgerOpener.read(
            globals,
            (care, line) ->
                care.copies(line::update).export(target, globals.isYes(), bytesMax, unconfirmed));
    Row document =
        Documents.of("sync.export")
            .with("files", written.files().stream().map(Path::toString).toList())
            .with("entries", written.entries())
            .with("bytes", written.bytes())
            .with("for", Optional.ofNullable(peer));
    return print(document.ok(), "files", (doc, colours, now) -> SyncFormatter.formatExport(doc));
  }

  /**
   * Rejects a read-only file system early, because the error for a failed write suggests a full
   * disk.
   */
  static void requireWritable(Path folder) {
    boolean readOnly;
    try {
      readOnly = Files.getFileStore(folder).isReadOnly();
    } catch (IOException e) {
      return; // The write itself will report the error.
    }
    if (readOnly) {
      throw new Failure(
          Exit.CANNOT_CREATE,
          "cannot write to " + folder + ": it is mounted read-only",
          "mount it writable, or choose another location");
    }
  }

  private String defaultFileName() {
    try (AgentCalls agent = globals.agent()) {
      NodeStatus status = AnswerPrinter.check(agent.call("status", Map.of())).as(NodeStatus.class);
      return status.node() + (peer == null ? "" : "-for-" + peer) + SUFFIX;
    }
  }

  /** Returns the entries that the peer has not confirmed. Requests them in pages. */
  private SeqRanges unconfirmedBy(String node) {
    List<SeqRanges> parts = new ArrayList<>();
    try (AgentCalls agent = globals.agent()) {
      long next = 0;
      do {
        ApiAnswer answer = agent.call("sync.lacking", Map.of("node", node, "after", next));
        AnswerPrinter.check(answer);
        parts.add(Ranges.ofDocument(answer.document().get("arrivals")));
        next = ((Number) answer.document().get("next")).longValue();
      } while (next > 0);
    }
    return Ranges.union(parts);
  }
}
