package io.echofield.swarmkit.tools.cli.ledger;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.carry.bundle.BundleFiles;
import io.echofield.swarmkit.feature.carry.bundle.BundleImporter;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.tools.cli.AgentRequirement;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.ProgressDisplay;
import io.echofield.swarmkit.tools.show.ProgressLine;
import io.echofield.swarmkit.tools.show.SyncFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies files that other nodes exported, and optionally imports them.
 *
 * <p>In a folder, an unusable file does not keep the others from being imported.
 */
final class FileImport {
  /** Uses a long timeout, because committing new entries takes seconds on a slow, busy SD card. */
  private static final AgentRequirement REQUIREMENT =
      new AgentRequirement(Duration.ofSeconds(60), false);

  private final Globals globals;
  private final AgentCalls agent;
  private final boolean shouldImport;
  private final boolean inFolder;

  FileImport(Globals globals, AgentCalls agent, boolean shouldImport, boolean inFolder) {
    this.globals = globals;
    this.agent = agent;
    this.shouldImport = shouldImport;
    this.inFolder = inFolder;
  }

  /**
   * The result for one file.
   *
   * @param exit exit code for this file alone
   * @param checked the verification result; empty if the file is unusable
   * @param document the row of the answer
   */
  private record Row(
      int exit, Optional<BundleImporter.CheckedFile> checked, Map<String, Object> document) {
    static Row unusable(Path file, int exit, String fault, String next) {
      Map<String, Object> row = new LinkedHashMap<>();
      row.put("file", file.toString());
      row.put("good", false);
      row.put("refused", exit == Exit.DENIED);
      row.put("fault", fault);
      row.put("next", next);
      return new Row(exit, Optional.empty(), row);
    }

    Row incomplete(Path missing) {
      document.put("missing", missing.toString());
      return new Row(Exit.FAILED, checked, document);
    }
  }

  /**
   * Checks a file with its further volumes, or all files of a folder, and prints the results.
   *
   * @param shouldImport whether to import the intact entries
   * @return the exit code
   */
  static int run(Globals globals, Path given, boolean shouldImport) {
    List<Row> rows;
    try (AgentCalls agent = globals.agent(REQUIREMENT)) {
      FileImport files = new FileImport(globals, agent, shouldImport, Files.isDirectory(given));
      rows = files.inFolder ? files.processFolder(given) : files.processVolumes(given);
    }
    int exit = combinedExitCode(rows.stream().map(Row::exit).toList());
    Map<String, Object> document = Documents.of(shouldImport ? "sync.import" : "sync.verify");
    document.put("good", exit == Exit.OK);
    document.put("files", rows.stream().map(Row::document).toList());
    return AnswerPrinter.print(
        globals, new ApiAnswer(exit, document), "files", SyncFormatter::formatImport);
  }

  /**
   * Returns the exit code of the first failure. Files of other swarms are ignored unless there are
   * no others: a disk may serve several swarms, and a retry would not help.
   */
  private static int combinedExitCode(List<Integer> exits) {
    boolean onlyOthers = exits.stream().allMatch(exit -> exit == Exit.DENIED);
    return exits.stream()
        .filter(exit -> exit != Exit.OK && (onlyOthers || exit != Exit.DENIED))
        .findFirst()
        .orElse(Exit.OK);
  }

  private List<Row> processFolder(Path folder) {
    List<Row> rows = new ArrayList<>();
    MissingVolumes missing = new MissingVolumes();
    for (Path file : listExports(folder)) {
      Row row = processFile(file);
      rows.add(row);
      missing.add(file, row.checked());
    }
    missing.gaps().forEach(gap -> rows.add(missingVolumesRow(gap)));
    return rows;
  }

  private List<Row> processVolumes(Path first) {
    List<Row> rows = new ArrayList<>();
    Optional<Path> next = Optional.of(first);
    while (next.isPresent()) {
      Row row = processFile(next.get());
      next = row.checked().flatMap(FileImport::nextVolume);
      Optional<Path> missing = next.filter(path -> !Files.exists(path));
      if (missing.isPresent()) {
        rows.add(row.incomplete(missing.get()));
        return rows;
      }
      rows.add(row);
    }
    return rows;
  }

  /** Returns the exported files of a folder, including those that inboxes wrote there. */
  private static List<Path> listExports(Path given) {
    List<Path> files = new ArrayList<>();
    for (Path folder : List.of(given, given.resolve(BundleFiles.FOLDER))) {
      if (Files.isDirectory(folder)) {
        try {
          files.addAll(FolderListing.of(folder, "*" + SyncExportCommand.SUFFIX + "*"));
        } catch (IOException e) {
          throw unreadable(folder, e);
        }
      }
    }
    files.removeIf(file -> file.getFileName().toString().startsWith("."));
    if (files.isEmpty()) {
      throw new Failure(
          Exit.USAGE, "no exported files found in " + given, "check that the drive is mounted");
    }
    files.sort(null);
    return files;
  }

  private Row missingVolumesRow(MissingVolumes.Gap gap) {
    boolean one = gap.from() == gap.to();
    String which =
        one ? "volume " + gap.from() : Texts.format("volumes %d to %d", gap.from(), gap.to());
    String fault =
        "%s of an export by %s %s missing".formatted(which, gap.author(), one ? "is" : "are");
    String next =
        "copy %s there, and %s".formatted(one ? "it" : "them", shouldImport ? "import" : "verify");
    Row row = Row.unusable(gap.file(), Exit.FAILED, fault, next + " again");
    row.document().put("missing", gap.file().toString());
    return row;
  }

  /** Returns the path of the next volume; empty if the export ends here. */
  private static Optional<Path> nextVolume(BundleImporter.CheckedFile checked) {
    long number = MissingVolumes.volume(checked);
    String name = checked.file().getFileName().toString();
    String own = number == 1 ? "" : "." + number;
    return checked.extent().hasNextFile()
            && name.endsWith(own)
            && !BundleFiles.isInboxFile(checked.file())
        ? Optional.of(
            BundleFiles.volume(
                checked.file().resolveSibling(name.substring(0, name.length() - own.length())),
                (int) number + 1))
        : Optional.empty();
  }

  private Row processFile(Path file) {
    try (ProgressLine line = ProgressDisplay.line(globals)) {
      return processFile(new BundleImporter(agent, Optional.empty(), line::update), file);
    } catch (CallRefusal e) {
      // Any other exit code means that the node itself failed, as with a full disk, and would
      // reject every file.
      if (inFolder && (e.exit() == Exit.DENIED || e.exit() == Exit.FAILED)) {
        return Row.unusable(file, e.exit(), e.getMessage(), e.next());
      }
      throw new Failure(e.exit(), e.getMessage(), e.next(), e);
    } catch (IOException e) {
      Failure failure = unreadable(file, e);
      if (inFolder && Files.exists(file)) {
        return Row.unusable(file, failure.exit(), failure.message(), failure.next());
      }
      throw failure;
    }
  }

  private Row processFile(BundleImporter importer, Path file) throws IOException {
    BundleImporter.CheckedFile checked = importer.check(file, shouldImport);
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("file", file.toString());
    row.put("maker", checked.authorName());
    long made = checked.head().manifest().time().wallMillis();
    row.put("made", Instant.ofEpochMilli(made / 1_000 * 1_000).toString());
    row.put("volume", MissingVolumes.volume(checked));
    row.put("good", checked.extent().isIntact());
    checked
        .error()
        .ifPresent(fault -> {
          row.put("fault", fault.reason());
          row.put("fault_byte", fault.offset());
          row.put("good_bytes", checked.extent().validBytes());
        });
    if (shouldImport) {
      BundleImporter.ImportResult taken = importer.take(checked);
      row.put("entries", taken.entries());
      row.put("new", taken.newEntries());
    } else {
      row.put("entries", importer.entries(checked));
    }
    int exit = checked.extent().isIntact() ? Exit.OK : Exit.FAILED;
    return new Row(exit, Optional.of(checked), row);
  }

  private static Failure unreadable(Path file, IOException e) {
    return Files.exists(file)
        ? new Failure(
            Exit.UNAVAILABLE,
            "cannot read %s (%s)".formatted(file, e.getClass().getSimpleName()),
            "plug the drive in again and repeat the command: it continues where it stopped",
            e)
        : new Failure(
            Exit.USAGE,
            "no such file: " + file,
            "check its name, and that the drive is mounted",
            e);
  }
}
