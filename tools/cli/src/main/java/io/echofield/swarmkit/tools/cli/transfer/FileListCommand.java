package io.echofield.swarmkit.tools.cli.transfer;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.transfer.answers.FileList;
import io.echofield.swarmkit.feature.transfer.answers.TaskOutput;
import io.echofield.swarmkit.feature.transfer.answers.TransferRow;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.storage.FolderContents;
import io.echofield.swarmkit.feature.upgrade.PackageVersions;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.Table;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists transfers, or a folder of another machine. */
@Command(
    customSynopsis = "echofield file list [NODE [PATH]] [-o json|jsonl]",
    description = {
      "Lists transfers, or the files in a folder of another machine.",
      "Without arguments, it shows sent and fetched files, and pending log requests.",
      "For each source of collect, it shows what waits, why, and the last arrival.",
      "The base also shows what is at home, until when it is complete, and its free space.",
      "It names the vans and USB drives that have the data. A van also lists its load.",
      "The sender and the receiver show a transfer's progress. JSON output includes every"
          + " transfer.",
      "With NODE, it shows the folders that its owner accepts; with PATH, the contents of"
          + " that folder."
    },
    footer = {"  echofield file list", "  echofield file list van-2 /data/camera"})
public final class FileListCommand extends Subcommand {
  private static final int FILES_MAX = 20;

  /** Maximum number of machines named for a file. Above it, machines are counted by state. */
  private static final int NAMES_MAX = 8;

  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

  @Parameters(index = "0", arity = "0..1", paramLabel = "NODE", description = "the machine")
  private String node;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "PATH",
      description = "the absolute path of a remote folder")
  private String path = "/";

  @Mixin private TransferOptions options;

  @Override
  public Integer call() {
    if (node == null) {
      return request("file.list")
          .print(
              "transfers,sources",
              (doc, colours, now) -> lines(doc.as(FileList.class), colours, now));
    }
    String folder = Fetch.normalisePath(path);
    if (!folder.equals("/") && !AcceptedFolders.isPlain(folder + "/-")) {
      throw new Failure(
          Exit.USAGE, "PATH must be an absolute path without ..", "for example: /data");
    }
    try (Fetch fetch = new Fetch(globals, options)) {
      return fetch.run(
          TransferKind.GET,
          node,
          Map.of(Transfer.FOLDER, folder),
          output -> printFolder(globals, output));
    }
  }

  /** Prints the listing in an answer of {@code task.output}. */
  static int printFolder(Globals globals, TaskOutput output) {
    FolderContents listing = parseListing(output);
    Row document = Documents.of("file.folder").with("node", output.node()).with(listing);
    return AnswerPrinter.print(
        globals, document.ok(), "entries", (doc, colours, now) -> folderLines(listing, colours));
  }

  /** Reads the listing in an answer of {@code task.output}. */
  static FolderContents parseListing(TaskOutput output) {
    try {
      return JsonRecords.read(FolderContents.class, JSON.std.mapFrom(output.text()));
    } catch (IOException e) {
      throw new Failure(Exit.FAILED, "the listing is damaged", "try again", e);
    }
  }

  private static List<String> folderLines(FolderContents listing, Colours colours) {
    Table table = new Table(colours, "MODIFIED", ">SIZE", "NAME");
    for (FolderContents.Item one : listing.entries()) {
      table.row(
          one.modified()
              .map(time -> TIME_FORMAT.format(Instant.parse(time).atZone(ZoneId.systemDefault())))
              .orElse("-"),
          one.size().map(Texts::size).orElse("-"),
          one.name() + (one.size().isPresent() ? "" : "/"));
    }
    List<String> lines = new ArrayList<>(table.linesOr("no files"));
    if (listing.leftOut().orElse(0L) > 0) {
      lines.add("Older entries omitted: " + listing.leftOut().orElse(0L));
    }
    if (listing.oddNames().orElse(0L) > 0) {
      lines.add("Entries omitted because of unsupported names: " + listing.oddNames().orElse(0L));
    }
    return lines;
  }

  private static List<String> lines(FileList answer, Colours colours, Instant now) {
    List<String> lines = new ArrayList<>(sourcesAndTransfers(answer, colours, now));
    answer
        .carrying()
        .ifPresent(load -> {
          if (!lines.isEmpty()) {
            lines.add("");
          }
          lines.addAll(CarrierTexts.load(load, colours, now));
        });
    return lines;
  }

  private static List<String> sourcesAndTransfers(FileList answer, Colours colours, Instant now) {
    if (answer.sources().isEmpty()
        && answer.carrying().filter(load -> !load.items().isEmpty()).isEmpty()) {
      return transfers(answer, colours, now);
    }
    List<String> lines =
        new ArrayList<>(
            answer.sources().isEmpty() ? List.of() : SourceTable.lines(answer, colours, now));
    if (answer.transfers().stream().anyMatch(FileListCommand::isShown)) {
      if (!lines.isEmpty()) {
        lines.add("");
      }
      lines.addAll(transfers(answer, colours, now));
    }
    return lines;
  }

  private static boolean isShown(TransferRow transfer) {
    return transfer.subject().startsWith("/") || isOpen(transfer) || transfer.arrived().isPresent();
  }

  private static List<String> transfers(FileList answer, Colours colours, Instant now) {
    // For each file, the newest task of each machine.
    Map<List<String>, SortedMap<String, TransferRow>> files = new LinkedHashMap<>();
    for (TransferRow one : answer.transfers()) {
      if (isShown(one)) {
        files
            .computeIfAbsent(
                List.of(one.action(), one.subject(), one.file().orElse("")),
                any -> new TreeMap<>(NaturalOrder.NAMES))
            .putIfAbsent(one.node(), one);
      }
    }
    Table table = new Table(colours, "FILE", "SIZE", "", "MACHINES");
    List<String> notes = new ArrayList<>();
    files.values().stream()
        .map(Map::values)
        .sorted(Comparator.comparing(tasks -> tasks.stream().noneMatch(FileListCommand::isOpen)))
        .limit(FILES_MAX)
        .forEach(tasks -> {
          TransferRow first = tasks.iterator().next();
          String name = fileName(first);
          table.row(
              name,
              first.size().map(Texts::size).orElse("-"),
              first.file().isPresent() ? "to" : "from",
              formatStates(tasks, now));
          tasks.stream()
              .filter(one -> one.status() == ReportedStatus.FAILED)
              .limit(1)
              .forEach(one -> notes.addAll(failureLines(name, one)));
        });
    List<TransferRow> arrived =
        answer.transfers().stream()
            .filter(one -> one.arrived().isPresent())
            .limit(FILES_MAX)
            .toList();
    if (!arrived.isEmpty()) {
      notes.add("");
      arrived.forEach(one -> notes.addAll(arrivalLines(one)));
    }
    List<String> rows = table.linesOr("no files; to send one, see: echofield file put --help");
    return Stream.concat(rows.stream(), notes.stream()).toList();
  }

  /**
   * Returns a file's name, or a package's name with the version that {@code node list} would show.
   */
  private static String fileName(TransferRow transfer) {
    String name = AcceptedFolders.nameOf(transfer.subject());
    return transfer
        .version()
        .map(version -> PackageVersions.programVersion(version).orElse(version))
        .map(version -> name.replaceFirst("\\.signed$", "") + " " + version)
        .orElse(name);
  }

  private static List<String> failureLines(String name, TransferRow task) {
    String line =
        "%s on %s (%s): %s"
            .formatted(name, task.node(), task.id().substring(0, 8), task.reason().orElse(""));
    return Stream.concat(Stream.of(""), Paragraph.lines(line).stream()).toList();
  }

  private static List<String> arrivalLines(TransferRow fetch) {
    return Paragraph.lines(
        "%s from %s: echofield task output %s%s"
            .formatted(
                AcceptedFolders.nameOf(fetch.subject()),
                fetch.node(),
                fetch.id().substring(0, 8),
                fetch.fetchesFile() ? " --to FILE" : ""));
  }

  private static boolean isOpen(TransferRow transfer) {
    return transfer.status().isUnfinished();
  }

  private static String formatStates(Collection<TransferRow> tasks, Instant now) {
    if (tasks.size() <= NAMES_MAX) {
      return tasks.stream()
          .map(one -> one.node() + " " + one.text() + CarrierTexts.age(one.carriers(), now))
          .collect(Collectors.joining(", "));
    }
    Map<String, Long> counts =
        tasks.stream()
            .collect(
                Collectors.groupingBy(
                    one ->
                        one.bytes().isPresent() && one.waits().isEmpty()
                            ? "running"
                            : one.text().replaceFirst(" \\(.*", ""),
                    TreeMap::new,
                    Collectors.counting()));
    return counts.entrySet().stream()
        .map(count -> count.getValue() + " " + count.getKey())
        .collect(Collectors.joining(", "));
  }
}
