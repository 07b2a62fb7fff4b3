package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.app.ProcessMark;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the file that lets {@code doctor} detect that an agent ran out of memory.
 *
 * <p>A running agent records its process, memory limits and the kernel's OOM kill count, and keeps
 * the file open. On heap exhaustion, a command that the start script passed to Java appends a line;
 * so does a container's entry script after an OOM kill. If the process is gone without such a line
 * and the count has risen, the kernel probably killed it. The cgroup's count is used while the
 * cgroup exists, else the machine's, which is meaningless for a container. The next agent preserves
 * the finding. If the file cannot be written, only the diagnosis is lost.
 */
public final class LastRun implements AutoCloseable {
  /** Start of the line that the start script appends when the heap is exhausted. */
  static final String OUT_OF_HEAP = "out of heap";

  /** The line that a container's entry script appends after an OOM kill. */
  static final String OUT_OF_RAM = "out of RAM";

  /** How long an exit is reported after the agent was started again. */
  static final long REPORT_PERIOD_MILLIS = TimeUnit.DAYS.toMillis(7);

  /** Smallest heap that is recommended. */
  private static final long HEAP_MEGABYTES_MIN = 128;

  private static final Logger LOG = LoggerFactory.getLogger(LastRun.class);
  static final String MEMORY = "memory";

  // Set at construction.
  private final Path file;
  private final LongSupplier kernelKills;
  private final GroupKills groupKills;
  private final MemoryLimit limit;

  // State between begin() and close().
  private Optional<OutputStream> openStream = Optional.empty();
  private Optional<MemoryExit> previousExit = Optional.empty();

  /**
   * An exit caused by running out of memory.
   *
   * @param wallMillis when Java ended the process, or when the kernel's kill was noticed
   */
  private record MemoryExit(boolean byKernel, long heapMegabytes, long wallMillis) {
    String text() {
      return byKernel
          ? "was probably killed by the kernel for lack of RAM"
          : "ran out of heap at " + heapMegabytes + " MB";
    }

    String line() {
      return "exit " + (byKernel ? "kernel " : "heap ") + heapMegabytes + " " + wallMillis + "\n";
    }
  }

  /** Creates an instance for a data folder, without accessing the file yet. */
  public LastRun(Path dataFolder) {
    this(
        dataFolder,
        LastRun::kernelKills,
        new GroupKills(Path.of("/")),
        MemoryLimit.ofThisProcess());
  }

  LastRun(Path dataFolder, LongSupplier kernelKills, GroupKills groupKills, MemoryLimit limit) {
    this.limit = limit;
    this.file = new NodeFolders(dataFolder).lastRun();
    this.kernelKills = kernelKills;
    this.groupKills = groupKills;
  }

  /**
   * Returns the number of OOM kills since boot, including those in cgroups; 0 if this is not Linux.
   */
  private static long kernelKills() {
    return number(KernelFiles.readAll(Path.of("/proc/vmstat")), "oom_kill", 0);
  }

  /**
   * Records that this process runs the node. Does nothing if it has done so, if another agent is
   * running, or if the data folder does not exist yet.
   */
  public void begin(long nowMillis) {
    String text = KernelFiles.readText(file).orElse("");
    if (openStream.isPresent() || process(text).filter(ProcessMark::isAlive).isPresent()) {
      return;
    }
    Optional<MemoryExit> last = detectMemoryExit(text, nowMillis);
    last.ifPresent(
        exit -> LOG.warn("last-run=failed reason=\"{}\" next=\"echofield doctor\"", exit.text()));
    limit
        .diagnosis()
        .ifPresent(small ->
            LOG.warn("memory=too-small reason=\"{}\" next=\"{}\"", small.found(), small.next()));
    previousExit = last.or(() -> recordedExit(text, nowMillis));
    ProcessMark self = ProcessMark.ofThisProcess();
    try {
      PrivateText.write(
          file,
          Texts.format(
                  "process %d %s\nheap_mb %d\nmemory_mb %d\nkernel_kills %d\n",
                  self.pid(),
                  self.start(),
                  limit.heapMegabytes(),
                  limit.megabytes(),
                  kernelKills.getAsLong())
              + groupKills.countLine()
              + previousExit.map(MemoryExit::line).orElse(""));
      openStream = Optional.of(Files.newOutputStream(file, StandardOpenOption.APPEND));
    } catch (IOException e) {
      LOG.debug("last-run=not-written reason=\"{}\"", e.toString());
    }
  }

  /** Records that this process is shutting down cleanly. */
  @Override
  public void close() {
    if (openStream.isEmpty()) {
      return;
    }
    try {
      openStream.get().close();
      openStream = Optional.empty();
      AtomicFile.delete(file);
      if (previousExit.isPresent()) {
        PrivateText.write(file, previousExit.get().line());
      }
    } catch (IOException e) {
      LOG.debug("last-run=not-closed reason=\"{}\"", e.toString());
    }
  }

  /**
   * Returns a diagnosis of the latest out-of-memory exit, unless the agent was restarted long ago.
   */
  public Optional<Diagnosis> diagnosis(long nowMillis) {
    String text = KernelFiles.readText(file).orElse("");
    return detectMemoryExit(text, nowMillis)
        .map(exit -> diagnosis(exit, Diagnosis.Verdict.FIX, ""))
        .or(() ->
            recordedExit(text, nowMillis)
                .map(exit -> diagnosis(exit, Diagnosis.Verdict.NOTE, formatAge(exit, nowMillis))));
  }

  /**
   * Checks the memory limit of the running or killed agent, or of this process if there is none.
   */
  public Optional<Diagnosis> limitDiagnosis() {
    String text = KernelFiles.readText(file).orElse("");
    return process(text)
        .map(agent -> new MemoryLimit(number(text, "memory_mb", 0), number(text, "heap_mb", 0)))
        .orElse(limit)
        .diagnosis();
  }

  private static String formatAge(MemoryExit exit, long nowMillis) {
    return ", " + Spans.approximate(Math.max(0, nowMillis - exit.wallMillis())) + " ago";
  }

  private static Diagnosis diagnosis(MemoryExit exit, Diagnosis.Verdict verdict, String when) {
    String found = "the agent " + exit.text() + when;
    return exit.byKernel()
        ? new Diagnosis(
            MEMORY,
            verdict,
            found,
            "add RAM, raise its memory limit, or stop other programs that use RAM",
            "sudo dmesg | grep -i 'killed process'")
        : new Diagnosis(
            MEMORY,
            verdict,
            found,
            "add RAM, or set this (for the service in /etc/default/echofield)",
            "ECHOFIELD_JAVA_OPTS=-Xmx"
                + Math.max(HEAP_MEGABYTES_MIN, 2 * exit.heapMegabytes())
                + "m");
  }

  /** Returns how the recorded process exited, if it ran out of memory. */
  private Optional<MemoryExit> detectMemoryExit(String text, long nowMillis) {
    Optional<ProcessMark> gone = process(text).filter(process -> !process.isAlive());
    long heap = number(text, "heap_mb", 0);
    if (gone.isPresent() && text.contains(OUT_OF_HEAP)) {
      return Optional.of(new MemoryExit(false, heap, file.toFile().lastModified()));
    }
    return gone.filter(process -> text.contains(OUT_OF_RAM) || hasKillCountIncreased(process, text))
        .map(process -> new MemoryExit(true, heap, nowMillis));
  }

  private boolean hasKillCountIncreased(ProcessMark process, String text) {
    return bootId(process).equals(bootId(ProcessMark.ofThisProcess()))
        && !process.isOfEarlierContainer()
        && groupKills
            .hasIncreasedSince(text)
            .orElseGet(() -> kernelKills.getAsLong() > number(text, "kernel_kills", 0));
  }

  private static String bootId(ProcessMark process) {
    return process.start().substring(0, process.start().indexOf(':') + 1);
  }

  /** Returns an earlier out-of-memory exit that a later agent preserved in the file. */
  private static Optional<MemoryExit> recordedExit(String text, long nowMillis) {
    return field(text, "exit", 0)
        .map(cause ->
            new MemoryExit(
                cause.equals("kernel"), number(text, "exit", 1), number(text, "exit", 2)))
        .filter(exit -> nowMillis - exit.wallMillis() < REPORT_PERIOD_MILLIS);
  }

  private static Optional<ProcessMark> process(String text) {
    long pid = number(text, "process", 0);
    return pid == 0
        ? Optional.empty()
        : Optional.of(new ProcessMark(pid, field(text, "process", 1).orElse("")));
  }

  /**
   * Returns a field of the line that starts with {@code title}; empty if it is missing, as in a
   * damaged file.
   */
  private static Optional<String> field(String text, String title, int index) {
    return text.lines()
        .filter(line -> line.startsWith(title + " "))
        .flatMap(line -> Stream.of(line.split(" ", -1)).skip(index + 1L))
        .findFirst();
  }

  private static long number(String text, String title, int index) {
    return field(text, title, index)
        .filter(word -> word.matches("[0-9]{1,18}"))
        .map(Long::parseLong)
        .orElse(0L);
  }
}
