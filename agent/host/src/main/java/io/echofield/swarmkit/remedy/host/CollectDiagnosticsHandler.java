package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.process.TopProcesses;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.ReportTexts;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Writes the state of the machine and the node to a text file in {@code diagnostics/} of the data
 * folder.
 *
 * <p>Leaves out everything that may be secret: configuration, keys, environment and command lines.
 * Keeps the newest {@value #FILES_MAX} files.
 */
public final class CollectDiagnosticsHandler implements RemediationHandler {
  public static final String NAME = "collect-diagnostics";
  public static final String FOLDER = "diagnostics";

  /** Maximum number of reports to keep. The oldest are deleted. */
  static final int FILES_MAX = 10;

  /** Maximum length of a report in characters. The rest is truncated. */
  static final int FILE_CHARACTERS_MAX = 65_536;

  private static final DateTimeFormatter TIMESTAMP_FORMAT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final long MEGABYTE = 1_000_000;
  private static final int TOP_PROCESSES_MAX = 8;
  private static final int MOUNTS_MAX = 100;

  private final Path dataFolder;
  private final InstantSource clock;
  private final Supplier<String> nodeSummary;
  private final Consumer<Path> reportListener;

  /**
   * Creates an instance.
   *
   * @param reportListener receives each new report
   */
  public CollectDiagnosticsHandler(
      Path dataFolder,
      InstantSource clock,
      Supplier<String> nodeSummary,
      Consumer<Path> reportListener) {
    this.dataFolder = dataFolder;
    this.clock = clock;
    this.nodeSummary = nodeSummary;
    this.reportListener = reportListener;
  }

  /**
   * Creates a handler without a report listener. {@code nodeSummary} describes the node's state in
   * any number of lines, and is called on the worker thread.
   */
  public CollectDiagnosticsHandler(
      Path dataFolder, InstantSource clock, Supplier<String> nodeSummary) {
    this(dataFolder, clock, nodeSummary, file -> {});
  }

  @Override
  public String run(SortedMap<String, String> parameters, boolean dryRun, long deadlineNanos)
      throws RemedyException {
    Parameters.rejectUnknown(parameters);
    Path folder = dataFolder.resolve(FOLDER);
    Instant now = clock.instant();
    Path file = folder.resolve(ReportTexts.FILE_PREFIX + TIMESTAMP_FORMAT.format(now) + ".txt");
    if (dryRun) {
      return OneLine.result("would write " + file);
    }
    try {
      AtomicFile.createFolders(folder);
      String text = buildReport(now);
      String kept = text.substring(0, Math.min(text.length(), FILE_CHARACTERS_MAX));
      AtomicFile.write(folder.resolve("new.part"), file, kept.getBytes(StandardCharsets.UTF_8));
      dropOldest(folder);
      reportListener.accept(file);
    } catch (IOException e) {
      throw new RemedyException("cannot write diagnostics to " + folder, e);
    }
    return OneLine.result("wrote " + file);
  }

  private String buildReport(Instant now) throws IOException {
    Runtime runtime = Runtime.getRuntime();
    FileStore store = Files.getFileStore(dataFolder);
    StringBuilder text = new StringBuilder();
    text.append("time: ").append(now).append('\n');
    text.append("system: ").append(property("os.name")).append(' ');
    text.append(property("os.version")).append(' ').append(property("os.arch")).append('\n');
    text.append("java: ").append(property("java.vendor")).append(' ');
    text.append(property("java.version")).append('\n');
    text.append("cores: ").append(runtime.availableProcessors()).append('\n');
    text.append("heap_mb: ").append((runtime.totalMemory() - runtime.freeMemory()) / MEGABYTE);
    text.append(" of ").append(runtime.maxMemory() / MEGABYTE).append('\n');
    text.append("threads: ").append(Thread.activeCount()).append('\n');
    text.append("disk_free_mb: ").append(store.getUsableSpace() / MEGABYTE);
    text.append(" of ").append(store.getTotalSpace() / MEGABYTE).append('\n');
    for (String kernel :
        List.of("uptime", "loadavg", "meminfo", "pressure/memory", "pressure/io")) {
      Path file = Path.of("/proc").resolve(kernel);
      if (Files.isReadable(file)) {
        text.append("--- ").append(file).append('\n').append(readKernelFile(file));
      }
    }
    text.append("--- most memory, then most CPU time\n");
    for (TopProcesses.Usage usage : topProcesses()) {
      text.append(
          Texts.format(
              "%d %s %d MB %.0f %%\n",
              usage.pid(), usage.name(), usage.memoryBytes() / MEGABYTE, usage.cpuPercent()));
    }
    text.append("--- mounts\n").append(mounts());
    return text.append("--- node\n").append(nodeSummary.get()).append('\n').toString();
  }

  /**
   * Reads a kernel file, tolerating errors: on some kernels the pressure files exist but are
   * unreadable.
   */
  private static String readKernelFile(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "cannot be read: " + e.getMessage() + "\n";
    }
  }

  private static List<TopProcesses.Usage> topProcesses() {
    try {
      return TopProcesses.sample(TOP_PROCESSES_MAX);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  /**
   * Lists each mount's device, mount point, type and ro/rw flag. Other options are omitted, because
   * they may contain user names.
   */
  private static String mounts() {
    return readKernelFile(Path.of("/proc/self/mounts"))
        .lines()
        .limit(MOUNTS_MAX)
        .map(line -> line.split(" "))
        .filter(words -> words.length > 3)
        .map(words -> String.join(" ", words[0], words[1], words[2], words[3].split(",")[0]) + "\n")
        .collect(Collectors.joining());
  }

  private static String property(String name) {
    return System.getProperty(name, "unknown");
  }

  private static void dropOldest(Path folder) throws IOException {
    // The names start with the time, so this sorts them by age.
    List<Path> files = FolderListing.of(folder, ReportTexts.FILE_PREFIX + "*.txt");
    for (Path old : files.subList(0, Math.max(0, files.size() - FILES_MAX))) {
      AtomicFile.delete(old);
    }
  }
}
