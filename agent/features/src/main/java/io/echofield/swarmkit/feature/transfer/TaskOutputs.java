package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the output of tasks that is too long for the ledger, and the texts that were fetched from
 * other nodes. Beyond {@value #FILES_MAX} files or {@value #BYTES_MAX} bytes the oldest are
 * deleted. Thread-safe.
 */
public final class TaskOutputs {
  /**
   * Maximum size of a stored text: an output, a report and some margin. Each invalid UTF-8 byte
   * expands to three.
   */
  public static final int TEXT_BYTES_MAX = 3 * Program.LONG_OUTPUT_BYTES_MAX + 200_000;

  static final String FOLDER = "outputs";
  static final int FILES_MAX = 200;
  static final long BYTES_MAX = 20_000_000;

  private static final Logger LOG = LoggerFactory.getLogger(TaskOutputs.class);

  private final Path folder;

  /**
   * The stored output of a task.
   *
   * @param service the service whose state and log lines are in {@code serviceReport}; empty if
   *     there is none
   */
  public record Output(String text, String service, String serviceReport) {
    public Output(String text) {
      this(text, "", "");
    }
  }

  public TaskOutputs(Path dataDir) {
    this.folder = dataDir.resolve(FOLDER);
  }

  /** Returns the name under which an attempt of a task is stored. */
  public static String attemptName(TaskId task, int gen, int term) {
    return task + (gen == 0 && term == 1 ? "" : "-" + gen + "-" + term);
  }

  static String latestAttemptName(TaskView task) {
    return attemptName(task.id(), task.gen(), task.term());
  }

  /** Returns the name under which the latest failed run of a schedule is stored. */
  public static String scheduleName(ActionName action) {
    return "schedule-" + action;
  }

  /**
   * Stores output under a name from {@link #attemptName} or {@link #scheduleName}, replacing any
   * earlier output.
   */
  public void write(String name, Output output) throws IOException {
    synchronized (TaskOutputs.class) {
      PrivateText.ensureFolder(folder);
      if (output.serviceReport().isEmpty()) {
        Files.deleteIfExists(serviceFile(name));
      } else {
        PrivateText.write(serviceFile(name), output.service() + "\n" + output.serviceReport());
      }
      dropOldest(Set.of(file(name), serviceFile(name)));
      PrivateText.write(file(name), output.text());
    }
  }

  /** Like {@link #write}, but only logs a failure: the action itself has worked. */
  public void writeQuietly(String name, Output output) {
    try {
      write(name, output);
    } catch (IOException e) {
      LOG.warn("output=not-kept reason=\"{}\"", FileErrors.of(e));
    }
  }

  /** Returns the output stored under a name; empty if there is none. */
  public Optional<Output> read(String name) throws IOException {
    synchronized (TaskOutputs.class) {
      if (!Files.exists(file(name))) {
        return Optional.empty();
      }
      String service = Files.exists(serviceFile(name)) ? text(serviceFile(name)) : "";
      int end = service.indexOf('\n');
      return Optional.of(
          new Output(
              text(file(name)),
              service.substring(0, Math.max(0, end)),
              service.substring(end + 1)));
    }
  }

  /** Returns when the named output was stored; 0 if there is none. */
  long writtenMillis(String name) {
    return file(name).toFile().lastModified();
  }

  private static String text(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(TEXT_BYTES_MAX), StandardCharsets.UTF_8);
    }
  }

  private Path file(String name) {
    return folder.resolve(name + ".txt");
  }

  private Path serviceFile(String name) {
    return folder.resolve(name + ".service.txt");
  }

  private void dropOldest(Set<Path> spared) throws IOException {
    List<Path> newestFirst =
        FolderListing.of(folder).stream()
            .filter(file -> !spared.contains(file))
            .sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
            .toList();
    long bytes = 0;
    for (int i = 0; i < newestFirst.size(); i++) {
      bytes += Files.size(newestFirst.get(i));
      if (i >= FILES_MAX || bytes > BYTES_MAX) {
        Files.delete(newestFirst.get(i));
      }
    }
  }
}
