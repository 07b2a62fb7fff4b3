package io.echofield.swarmkit.tools.cli.transfer;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.transfer.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.Transfer;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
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
      "Alone, it shows the files that are put and fetched, and logs that are still awaited.",
      "The two ends of a transfer show its progress. JSON has every transfer.",
      "With NODE, it shows the folders that its owner accepts; with PATH, what is in one."
    },
    footer = {"  echofield file list", "  echofield file list van-2 /data/camera"})
public final class FileListCommand extends Subcommand {
  private static final int FILES_MAX = 20;

  /** Further machines in one state are only counted. */
  private static final int NAMES_MAX = 8;

  private static final DateTimeFormatter MODIFIED =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

  @Parameters(index = "0", arity = "0..1", paramLabel = "NODE", description = "the machine")
  private String node;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "PATH",
      description = "the folder's whole path there")
  private String path = "/";

  @Mixin private TransferOptions options;

  @Override
  public Integer call() {
    if (node == null) {
      return request("file.list").print("transfers", (doc, colours, now) -> lines(doc, colours));
    }
    String folder = Fetch.plainPath(path);
    if (!folder.equals("/") && !AcceptedFolders.isPlain(folder + "/-")) {
      throw new Failure(
          Exit.USAGE, "that is no whole path of a folder, without ..", "write one like /data");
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
  static int printFolder(Globals globals, AnswerFields output) {
    Row document = Documents.of("file.folder").with("node", output.text("node"));
    listing(output).fields().forEach(document::putIfAbsent);
    return AnswerPrinter.print(
        globals, document.ok(), "entries", (doc, colours, now) -> folder(doc, colours));
  }

  /** Reads the listing in an answer of {@code task.output}. */
  static AnswerFields listing(AnswerFields output) {
    try {
      return new AnswerFields(JSON.std.mapFrom(output.text("text")));
    } catch (IOException e) {
      throw new Failure(Exit.FAILED, "the listing is damaged", "ask again", e);
    }
  }

  private static List<String> folder(AnswerFields listing, Colours colours) {
    Table table = new Table(colours, "MODIFIED", ">SIZE", "NAME");
    for (AnswerFields one : listing.docs("entries")) {
      table.row(
          one.has("modified")
              ? MODIFIED.format(Instant.parse(one.text("modified")).atZone(ZoneId.systemDefault()))
              : "-",
          one.has("size") ? Texts.size(one.number("size")) : "-",
          one.text("name") + (one.has("size") ? "" : "/"));
    }
    List<String> lines = new ArrayList<>(table.linesOr("no files"));
    if (listing.number("left_out") > 0) {
      lines.add("Older entries left out: " + listing.number("left_out"));
    }
    if (listing.number("odd_names") > 0) {
      lines.add("Left out, because a transfer cannot name them: " + listing.number("odd_names"));
    }
    return lines;
  }

  private static List<String> lines(AnswerFields answer, Colours colours) {
    // For each file, the newest task of each machine.
    Map<List<String>, SortedMap<String, AnswerFields>> files = new LinkedHashMap<>();
    for (AnswerFields one : answer.docs("transfers")) {
      if (one.text("subject").startsWith("/") || isOpen(one)) {
        files
            .computeIfAbsent(
                List.of(one.text("action"), one.text("subject"), one.text("file")),
                any -> new TreeMap<>(NaturalOrder.NAMES))
            .putIfAbsent(one.text("node"), one);
      }
    }
    Table table = new Table(colours, "FILE", "SIZE", "", "MACHINES");
    List<String> failures = new ArrayList<>();
    files.values().stream()
        .map(Map::values)
        .sorted(Comparator.comparing(tasks -> tasks.stream().noneMatch(FileListCommand::isOpen)))
        .limit(FILES_MAX)
        .forEach(
            tasks -> {
              AnswerFields first = tasks.iterator().next();
              String name = AcceptedFolders.nameOf(first.text("subject"));
              table.row(
                  name,
                  first.has("size") ? Texts.size(first.number("size")) : "-",
                  first.has("file") ? "to" : "from",
                  states(tasks));
              tasks.stream()
                  .filter(one -> one.text("status").equals("failed"))
                  .limit(1)
                  .forEach(one -> failures.addAll(failure(name, one)));
            });
    List<String> rows = table.linesOr("no files; to send one, see: echofield file put --help");
    return Stream.concat(rows.stream(), failures.stream()).toList();
  }

  private static List<String> failure(String name, AnswerFields task) {
    String line =
        "%s on %s (%s): %s"
            .formatted(
                name, task.text("node"), task.text("id").substring(0, 8), task.text("reason"));
    return Stream.concat(Stream.of(""), Paragraph.lines(line).stream()).toList();
  }

  private static boolean isOpen(AnswerFields transfer) {
    return List.of("open", "running").contains(transfer.text("status"));
  }

  private static String states(Collection<AnswerFields> tasks) {
    if (tasks.size() <= NAMES_MAX) {
      return tasks.stream()
          .map(one -> one.text("node") + " " + one.text("text"))
          .collect(Collectors.joining(", "));
    }
    Map<String, Long> counts =
        tasks.stream()
            .collect(
                Collectors.groupingBy(
                    one ->
                        one.has("bytes") && !one.has("waits")
                            ? "running"
                            : one.text("text").replaceFirst(" \\(.*", ""),
                    TreeMap::new,
                    Collectors.counting()));
    return counts.entrySet().stream()
        .map(count -> count.getValue() + " " + count.getKey())
        .collect(Collectors.joining(", "));
  }
}
