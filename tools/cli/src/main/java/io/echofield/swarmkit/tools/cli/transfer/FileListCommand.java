package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.transfer.AcceptedFolders;
import io.echofield.swarmkit.tools.cli.Subcommand;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.Table;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Lists transfers. */
@Command(
    customSynopsis = "echofield file list [-o json|jsonl]",
    description = {
      "Lists the files that are put and fetched, and logs that are still awaited.",
      "The two ends of a transfer show its progress. JSON has every transfer."
    },
    footer = {"  echofield file list", "  echofield file list -o json"})
public final class FileListCommand extends Subcommand {
  private static final int FILES_MAX = 20;

  /** Further machines in one state are only counted. */
  private static final int NAMES_MAX = 8;

  @Override
  public Integer call() {
    return request("file.list").print("transfers", (doc, colours, now) -> lines(doc, colours));
  }

  private static List<String> lines(AnswerFields answer, Colours colours) {
    // For each file, the newest task of each machine.
    Map<List<String>, SortedMap<String, AnswerFields>> files = new LinkedHashMap<>();
    for (AnswerFields one : answer.docs("transfers")) {
      if (one.text("action").startsWith("file-") || isOpen(one)) {
        files
            .computeIfAbsent(
                List.of(one.text("action"), one.text("subject"), one.text("file")),
                any -> new TreeMap<>())
            .putIfAbsent(one.text("node"), one);
      }
    }
    if (files.isEmpty()) {
      return List.of("no files; to send one, see: echofield file put --help");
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
    return Stream.concat(table.lines().stream(), failures.stream()).toList();
  }

  private static List<String> failure(String name, AnswerFields task) {
    String line =
        "%s on %s (%s): %s"
            .formatted(
                name, task.text("node"), task.text("id").substring(0, 8), task.text("reason"));
    return Stream.concat(Stream.of(""), Paragraph.lines(Table.printable(line)).stream()).toList();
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
