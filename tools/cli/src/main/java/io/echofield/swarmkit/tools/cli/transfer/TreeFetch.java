package io.echofield.swarmkit.tools.cli.transfer;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.transfer.answers.FileCheck;
import io.echofield.swarmkit.feature.transfer.answers.TaskOutput;
import io.echofield.swarmkit.feature.transfer.answers.TransferRoute;
import io.echofield.swarmkit.feature.transfer.answers.TransferRow;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.storage.FolderContents;
import io.echofield.swarmkit.feature.transfer.storage.FolderPack;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.DryRun;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Format;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.show.Paragraph;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fetches multiple files: a folder, the matches of a pattern, or a path on several machines.
 * Requests listings and single files, and from a station a pack of both. A failed file does not
 * stop the others.
 */
final class TreeFetch {
  /** Maximum number of transfer tasks in progress at once. */
  private static final int ACTIVE_TRANSFERS_MAX = 16;

  private static final List<String> MATCH_ALL = List.of();

  /**
   * A file to fetch, or a folder to list.
   *
   * @param local the local destination
   * @param patterns for a folder, one glob pattern for each level below it; empty for a file
   * @param modified the file's time in a listing; may be empty
   */
  private record Item(
      String node, String path, Path local, Optional<List<String>> patterns, String modified) {
    static Item folder(String node, String path, Path local, List<String> patterns) {
      return new Item(node, path, local, Optional.of(patterns), "");
    }

    /** Whether no listing has shown that this is a file. */
    boolean mayBeFolder() {
      return modified.isEmpty();
    }

    Item asFolder() {
      return folder(node, path, local, patterns.orElse(MATCH_ALL));
    }
  }

  private record ActiveTransfer(Item item, String task) {}

  /** The JSON that the command prints. */
  private record Report(
      List<Fetched> files,
      int unchanged,
      long skipped,
      List<Waiting> waiting,
      List<Failed> errors) {}

  private record Fetched(LocalFile.Saved file, String node, String path) {}

  private record Waiting(String node, String path, String id) {}

  private record Failed(String node, String path, String error) {}

  private final Globals globals;
  private final Fetch fetch;
  private final String destination;
  private final Deque<Item> queuedItems = new ArrayDeque<>();
  private final Deque<ActiveTransfer> activeTransfers = new ArrayDeque<>();

  /** The bytes requested so far from each machine behind a metered link. */
  private final Map<String, Long> meteredBytesByNode = new HashMap<>();

  /** The machines on which the pattern has not matched yet. */
  private final List<String> unmatchedNodes = new ArrayList<>();

  private final List<Fetched> savedFiles = new ArrayList<>();
  private final List<Failed> errors = new ArrayList<>();
  private final List<Waiting> waitingFiles = new ArrayList<>();
  private int unchangedCount;
  private long skippedCount;

  /** The folders whose listings a van or drive has brought. */
  private final List<Item> carriedListings = new ArrayList<>();

  /** The packs that have arrived from each machine. What they have needs no request. */
  private final Map<String, List<FetchedPack>> packsByNode = new HashMap<>();

  private boolean hasAddedTasks;

  /** The path to use when repeating the command to fetch the rest; empty if it is the same. */
  private Optional<String> pathToContinue = Optional.empty();

  /** The command that fetches the rest, if repeating this one would not. */
  private Optional<String> commandToContinue = Optional.empty();

  TreeFetch(Globals globals, Fetch fetch, String destination) {
    this.globals = globals;
    this.fetch = fetch;
    this.destination = destination;
  }

  static boolean isPattern(String path) {
    return path.contains("*") || path.contains("?");
  }

  /**
   * Fetches the path from the nodes and returns the exit code. Set {@code isFolder} if the path is
   * known to be a folder.
   */
  int run(String nodes, String path, boolean isFolder) {
    requireFolderDestination();

    // The check skips this machine unless it accepts the path. Check a child, since the path may be
    // the accepted folder itself.
    FileCheck checked = fetch.check(TransferKind.GET, nodes, Map.of(Transfer.PATH, path + "/-"));
    List<String> names = checked.names();
    if (globals.isDryRun()) {
      return DryRun.print(globals, "fetch " + path + " from " + DryRun.formatCount(names), names);
    }
    noteMeteredLinks(checked);
    names.forEach(
        node -> queuedItems.add(rootItem(node, path, isFolder, MachineChoice.isSeveral(nodes))));
    if (isPattern(path)) {
      unmatchedNodes.addAll(names);
    }
    return fetchQueued(path);
  }

  /** Saves the content of a pack in a folder, requests what it lacks, and returns the exit code. */
  int unpack(FetchedPack pack, Path local) {
    requireFolderDestination();
    String path = pack.output().folder().orElseThrow();
    if (globals.isDryRun()) {
      return DryRun.print(globals, "save " + path + " in " + local);
    }
    String node = pack.output().node().orElse("");
    List<String> patterns = pack.index().patterns();

    pack.output()
        .node()
        .ifPresent(name ->
            noteMeteredLinks(fetch.check(TransferKind.GET, name, Map.of(Transfer.FOLDER, path))));
    commandToContinue =
        Optional.of(
            "echofield file get %s %s --to %s"
                .formatted(
                    ShellWord.of(node),
                    ShellWord.of(
                        path + "/" + (patterns.isEmpty() ? "*" : String.join("/", patterns))),
                    ShellWord.of(local)));
    addPack(Item.folder(node, path, local, patterns), pack);
    return fetchQueued(path);
  }

  private void requireFolderDestination() {
    if (LocalFile.isStdout(destination)) {
      throw new Failure(
          Exit.USAGE,
          "only one file can be written to standard output",
          "choose a folder with --to");
    }
  }

  private void noteMeteredLinks(FileCheck checked) {
    checked.names(TransferRoute.METERED).forEach(name -> meteredBytesByNode.put(name, 0L));
  }

  private void addPack(Item folder, FetchedPack pack) {
    if (pack.listing(folder.path()).isEmpty()) {
      throw new Failure(Exit.FAILED, folder.node() + ": the listing is damaged", "try again");
    }
    packsByNode.computeIfAbsent(folder.node(), node -> new ArrayList<>()).add(pack);
    queuedItems.add(folder);
  }

  private List<FetchedPack> packsOf(String node) {
    return packsByNode.getOrDefault(node, List.of());
  }

  private int fetchQueued(String path) {
    while (!queuedItems.isEmpty() || !activeTransfers.isEmpty()) {
      boolean starts = !queuedItems.isEmpty() && activeTransfers.size() < ACTIVE_TRANSFERS_MAX;
      Item item = starts ? queuedItems.remove() : activeTransfers.element().item();
      try {
        if (starts) {
          start(item);
        } else {
          finish(item, activeTransfers.remove().task());
        }
      } catch (Failure e) {
        if (e.exit() == Exit.UNAVAILABLE) {
          throw e;
        }
        reportError(item.node(), item.path(), e);
      }
    }
    for (String node : List.copyOf(unmatchedNodes)) {
      reportError(node, path, new Failure(Exit.FAILED, node + ": nothing matches " + path, ""));
    }
    if (hasAddedTasks && !waitingFiles.isEmpty()) {
      renewCarriedListings();
    }
    if (errors.isEmpty()) {
      packsByNode
          .values()
          .forEach(packs -> packs.forEach(pack -> fetch.deleteNodeCopy(pack.output())));
    }
    return print();
  }

  /**
   * The tasks of these listings end with the journey that brings the files, and the repeated
   * command needs both.
   */
  private void renewCarriedListings() {
    for (Item folder : carriedListings) {
      var _ = fetch.addNew(TransferKind.GET, folder.node(), Map.of(Transfer.FOLDER, folder.path()));
    }
  }

  private Item rootItem(String node, String path, boolean isFolder, boolean hasSeveralNodes) {
    Path base = LocalFile.parsePath(destination).resolve(hasSeveralNodes ? node : "");
    if (isPattern(path)) {
      int slash = path.split("[*?]", 2)[0].lastIndexOf('/');
      if (slash == 0) {
        throw new Failure(
            Exit.USAGE, "a pattern must begin with a folder", "for example: '/data/*.csv'");
      }
      return Item.folder(
          node, path.substring(0, slash), base, List.of(path.substring(slash + 1).split("/", -1)));
    }
    // As with cp -r, if the destination does not exist, it is created as a copy of the source
    // folder.
    Path local =
        hasSeveralNodes || Files.isDirectory(base)
            ? base.resolve(AcceptedFolders.nameOf(path))
            : base;
    if (local.equals(base)) {
      pathToContinue = Optional.of(ShellWord.of(path + "/*"));
    }
    return isFolder
        ? Item.folder(node, path, local, MATCH_ALL)
        : new Item(node, path, local, Optional.empty(), "");
  }

  /** Takes a file or listing from the packs, and returns whether they have it. */
  private boolean takeFromPack(Item item) {
    for (FetchedPack pack : packsOf(item.node())) {
      Optional<String> error = pack.error(item.path());
      Optional<FolderContents> listing = pack.listing(item.path());
      if (error.isPresent()) {
        throw new Failure(Exit.FAILED, item.node() + ": " + error.get(), "");
      } else if (item.patterns().isPresent() && listing.isPresent()) {
        takeListing(item, pack.output(), listing.get());
        return true;
      } else if (item.patterns().isEmpty() && pack.hasFile(item.path())) {
        reportSaved(item, pack.store(item.path(), prepareDestination(item), item.modified()));
        return true;
      }
    }
    return false;
  }

  /** Whether an earlier run has found that a typed path is a folder, and awaits the rest of it. */
  private boolean isAwaitedFolder(Item item) {
    return item.patterns().isEmpty()
        && item.mayBeFolder()
        && Files.isDirectory(item.local())
        && fetch
            .check(TransferKind.GET, item.node(), Map.of(Transfer.FOLDER, item.path()))
            .same()
            .isPresent();
  }

  private void start(Item item) {
    if (takeFromPack(item)) {
      return;
    } else if (isAwaitedFolder(item)) {
      queuedItems.add(item.asFolder());
      return;
    }
    if (item.patterns().isEmpty() && Files.isRegularFile(item.local())) {
      // Reject an existing destination before anything is transferred.
      var _ = prepareDestination(item);
    }
    Map<String, String> given =
        Map.of(item.patterns().isPresent() ? Transfer.FOLDER : Transfer.PATH, item.path());
    if (item.mayBeFolder()) {
      given = fetch.withPack(item.node(), given, item.patterns().orElse(MATCH_ALL));
    }
    FileCheck checked = fetch.check(TransferKind.GET, item.node(), given);
    hasAddedTasks |= checked.same().isEmpty();
    activeTransfers.add(
        new ActiveTransfer(item, fetch.add(TransferKind.GET, item.node(), given, checked)));
  }

  private LocalFile prepareDestination(Item item) {
    Path folder = item.local().resolveSibling("");
    LocalFile.createFolders(folder);
    return LocalFile.ofExactPath(globals, item.local());
  }

  private void finish(Item item, String task) {
    fetch.destination = Optional.of(item.local().toString());
    fetch.awaitsFolder = item.patterns().isPresent();
    TaskOutput output = fetch.follow(task);
    if (fetch.cancelIfFolder(output)) {
      queuedItems.add(Item.folder(item.node(), item.path(), item.local(), MATCH_ALL));
    } else if (!fetch.hasArrived(output, true)) {
      // The command suggested in the hint needs the folder to exist.
      LocalFile.createFolders(item.local().resolveSibling(""));
      unmatchedNodes.remove(item.node());
      waitingFiles.add(new Waiting(item.node(), item.path(), task));
    } else if (output.folder().isPresent()) {
      addPack(item.asFolder(), FetchedPack.of(fetch, output).orElseThrow());
    } else if (item.patterns().isPresent()) {
      takeListing(item, output, FileListCommand.parseListing(output));
    } else {
      LocalFile.Saved file =
          prepareDestination(item).store(fetch, output, output.modified().orElse(item.modified()));
      fetch.deleteNodeCopy(output);
      reportSaved(item, file);
    }
  }

  private void takeListing(Item folder, TaskOutput output, FolderContents listing) {
    if (output.transfer().flatMap(TransferRow::arrived).isPresent()) {
      carriedListings.add(folder);
    }
    expand(folder, listing);
  }

  private void reportSaved(Item item, LocalFile.Saved file) {
    savedFiles.add(new Fetched(file, item.node(), item.path()));
    if (globals.format() == Format.TABLE) {
      globals.terminal().out().println(file.describeSaved());
    }
  }

  private void expand(Item folder, FolderContents listing) {
    List<String> patterns = folder.patterns().orElseThrow();
    List<String> below = patterns.stream().skip(1).toList();
    if (patterns.isEmpty()) {
      LocalFile.createFolders(folder.local());
      skippedCount += listing.skipped().orElse(0L);
    }
    List<Item> found = new ArrayList<>();
    long bytes = 0;
    for (FolderContents.Item entry : listing.entries()) {
      String name = entry.name();
      // Prevent path traversal: the remote machine must not choose where files are written.
      if (name.contains("/") || name.startsWith(".") || !AcceptedFolders.isPlain("/" + name)) {
        throw new Failure(Exit.FAILED, folder.node() + ": the listing is damaged", "try again");
      } else if (!FolderPack.selects(patterns, name)) {
        continue;
      }
      String path = folder.path() + "/" + name;
      Path local = folder.local().resolve(name);
      if (below.isEmpty()) {
        unmatchedNodes.remove(folder.node());
      }
      if (entry.size().isEmpty()) {
        found.add(Item.folder(folder.node(), path, local, below));
      } else if (below.isEmpty() && isUpToDate(local, entry)) {
        unchangedCount++;
      } else if (below.isEmpty()) {
        found.add(
            new Item(folder.node(), path, local, Optional.empty(), entry.modified().orElse("")));
        boolean isPacked = packsOf(folder.node()).stream().anyMatch(pack -> pack.hasFile(path));
        bytes += isPacked ? 0 : entry.size().orElseThrow();
      }
    }
    checkCost(folder.node(), bytes);
    queuedItems.addAll(found);
    long missing = listing.leftOut().orElse(0L) + listing.oddNames().orElse(0L);
    if (missing > 0) {
      throw new Failure(
          Exit.FAILED,
          Texts.format(
              "%s: the listing of %s leaves out %d of its entries, because %s",
              folder.node(),
              folder.path(),
              missing,
              listing.leftOut().orElse(0L) > 0
                  ? "it has too many"
                  : "their names have control characters or are not UTF-8"),
          "pack the folder with tar there");
    }
  }

  private static boolean isUpToDate(Path local, FolderContents.Item entry) {
    return Files.isRegularFile(local)
        && local.toFile().length() == entry.size().orElseThrow()
        && local.toFile().lastModified()
            == Instant.parse(entry.modified().orElse("")).toEpochMilli();
  }

  private void checkCost(String node, long bytes) {
    if (!globals.isYes()
        && meteredBytesByNode.containsKey(node)
        && meteredBytesByNode.merge(node, bytes, Long::sum) > Transfer.UNCONFIRMED_BYTES_MAX) {
      throw new Failure(
          Exit.DENIED,
          "this costs "
              + Texts.size(meteredBytesByNode.get(node))
              + " on the metered link to "
              + node,
          "to fetch it anyway, add --yes");
    }
  }

  private void reportError(String node, String path, Failure failure) {
    String text = failure.message() + (failure.next().isEmpty() ? "" : "; " + failure.next());
    unmatchedNodes.remove(node);
    errors.add(new Failed(node, path, text));
    AnswerPrinter.printError(globals, text, failure);
  }

  private int print() {
    if (skippedCount > 0) {
      HintPrinter.warn(
          globals, "hidden files, links and devices are not fetched: " + skippedCount + " skipped");
    }
    if (!waitingFiles.isEmpty()) {
      String how = pathToContinue.map(path -> " with the path " + path).orElse("");
      HintPrinter.print(
          globals,
          Paragraph.lines(
              commandToContinue
                  .map("To fetch the rest later: "::concat)
                  .orElse(
                      "To fetch the rest, repeat this command" + how + ", later or with --wait.")));
    }
    int exit = Exit.OK;
    if (!errors.isEmpty()) {
      exit = Exit.FAILED;
    } else if (!waitingFiles.isEmpty()) {
      exit = Exit.DEGRADED;
    }
    Row document =
        Documents.of(
            "file.get", new Report(savedFiles, unchangedCount, skippedCount, waitingFiles, errors));
    String summary =
        Texts.format(
            "%d saved, %d unchanged, %d waiting, %d failed.",
            savedFiles.size(), unchangedCount, waitingFiles.size(), errors.size());
    return AnswerPrinter.print(
        globals, new ApiAnswer(exit, document), "files", (doc, colours, now) -> List.of(summary));
  }
}
