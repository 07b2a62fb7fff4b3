package io.echofield.swarmkit.app.root;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.feature.transfer.output.TaskOutputs;
import io.echofield.swarmkit.feature.upgrade.UpgradeGuard;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores the results of the root process for the next agent, because an action may restart the
 * agent that asked for it.
 *
 * <p>An agent runs one job in each lane at a time, so each lane has one file for its latest job.
 * Its first line names the {@link Attempt} and the action, its second is the {@link RootAnswer}.
 * The root process locks the file while it works, and never reads it.
 */
public final class RootResults {
  /** The result folders. The second is the fallback while the disk is full. */
  private static final List<String> FOLDERS =
      List.of("var/lib/echofield-results", "run/echofield-results");

  private static final int BYTES_MAX = 8_192;
  private static final String TEXT_SUFFIX = ".txt";

  private final Path root;

  /**
   * Creates an instance.
   *
   * @param root the file system root, which contains {@code var} and {@code run}
   */
  public RootResults(Path root) {
    this.root = root;
  }

  /** The locked result file of a running action. */
  static final class Pending implements Closeable {
    private final FileChannel file;

    Pending(FileChannel file) {
      this.file = file;
    }

    FileChannel file() {
      return file;
    }

    void complete(RootAnswer answer) throws IOException {
      append(file, answer.line());
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  /**
   * Creates and locks the result file for a request, which must name its attempt.
   *
   * @param reader the only user besides root who may read the result
   */
  Pending begin(RootRequest request, UserPrincipal reader) throws IOException {
    String title = request.attempt().orElseThrow().text() + " " + request.action();
    return begin(files(request.lane()), title, reader);
  }

  private static Pending begin(List<Path> files, String title, UserPrincipal reader)
      throws IOException {
    try {
      return begin(files.get(0), title, reader);
    } catch (IOException e) {
      return begin(files.get(1), title, reader);
    }
  }

  private static Pending begin(Path file, String title, UserPrincipal reader) throws IOException {
    AtomicFile.createFolders(file.getParent());
    Files.setPosixFilePermissions(file.getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
    // Create a new file, so that a reader's lock cannot block the root process.
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(fresh);
    FileChannel channel = FileChannel.open(fresh, CREATE_NEW, WRITE);
    try {
      Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("r--------"));
      if (channel.tryLock() == null) {
        throw new IOException("another process has locked " + fresh);
      }
      Files.setOwner(fresh, reader);
      append(channel, title);
      AtomicFile.rename(fresh, file);
      return new Pending(channel);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static void append(FileChannel file, String line) throws IOException {
    Channels.newOutputStream(file).write((line + "\n").getBytes(UTF_8));
    file.force(true); // Sync now, because the action may have started a reboot.
  }

  /** Stores a text that is too long for a response, replacing the previous text of this kind. */
  void store(String kind, String title, String text, UserPrincipal reader) throws IOException {
    List<Path> files = files(kind + TEXT_SUFFIX);
    try (Pending file = begin(files, title, reader)) {
      append(file.file, text);
    }
  }

  /** Returns the text that {@link #store} has stored with this title; empty if there is none. */
  Optional<String> readText(String kind, String title) {
    return files(kind + TEXT_SUFFIX).stream()
        .flatMap(file -> KernelFiles.readText(file, TaskOutputs.TEXT_BYTES_MAX).stream())
        .filter(text -> text.startsWith(title + "\n") && text.length() > title.length() + 1)
        .map(text -> text.substring(title.length() + 1, text.length() - 1))
        .findFirst();
  }

  /**
   * Returns the output stored by the root process, if any: a script's full output, or a service's
   * state before a restart.
   */
  public Optional<String> output(Job.RunAction job) {
    UpgradeGuard guard = new UpgradeGuard(root);
    return guard.ownsJob(Attempt.of(job).text())
        ? guard.output()
        : readText(job.lane(), Attempt.of(job).text());
  }

  /**
   * Returns the latest attempts that the root process started for this user, whether or not they
   * have ended.
   */
  public List<Job.RunAction> latestJobs() {
    List<Job.RunAction> jobs = new ArrayList<>();
    for (String folder : FOLDERS) {
      Stream.ofNullable(root.resolve(folder).toFile().list())
          .flatMap(Stream::of)
          .filter(name -> !name.contains("."))
          .sorted(Comparator.reverseOrder())
          .forEach(lane -> readJob(root.resolve(folder).resolve(lane), lane).ifPresent(jobs::add));
    }
    return jobs;
  }

  private static Optional<Job.RunAction> readJob(Path file, String lane) {
    if (!file.toFile().canRead()) {
      return Optional.empty();
    }
    try (FileChannel channel = FileChannel.open(file)) {
      // Check the owner, because root may run its own node alongside the service.
      return Files.getOwner(file).equals(ThisUser.principal())
          ? readJob(lines(channel), lane)
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // The task will end with an unknown outcome.
    }
  }

  private static Optional<Job.RunAction> readJob(List<String> lines, String lane) {
    String title = lines.isEmpty() ? "" : lines.getFirst();
    int end = title.lastIndexOf(' ');
    String action = title.substring(end + 1);
    return Attempt.read(title.substring(0, Math.max(0, end)))
        .filter(attempt -> ActionName.isLegal(action))
        .map(attempt ->
            new Job.RunAction(
                attempt.task(),
                attempt.gen(),
                attempt.term(),
                new ActionName(action),
                new TreeMap<>(),
                false,
                !lane.equals("action"),
                true,
                lane.startsWith("parallel-")));
  }

  /**
   * Waits until the root process has finished one of the {@link #latestJobs} attempts.
   *
   * @return the result text of the successful action
   * @throws RemedyException if the job failed or has no result
   */
  public String await(Job.RunAction job) throws RemedyException {
    return orGuardResult(root, job, () -> awaitProcess(job));
  }

  private String awaitProcess(Job.RunAction job) throws RemedyException {
    for (Path file : files(job.lane())) {
      if (readJob(file, job.lane()).filter(job::isSameAttempt).isPresent()) {
        try (FileChannel channel = FileChannel.open(file)) {
          // The lock is held until the channel closes.
          var _ = channel.lock(0, Long.MAX_VALUE, true);
          List<String> lines = lines(channel);
          if (lines.size() > 1
              && readJob(lines, job.lane()).filter(job::isSameAttempt).isPresent()) {
            return RootAnswer.read(lines.get(1));
          }
        } catch (IOException e) {
          throw new RemedyException(
              FailureText.INTERRUPTED + ": cannot read " + file + ", outcome unknown", e);
        }
      }
    }
    throw new RemedyException(
        FailureText.INTERRUPTED
            + ": the machine or root's process stopped while it ran, outcome unknown");
  }

  /** Returns the complete lines: a power failure may have cut the last one. */
  private static List<String> lines(FileChannel file) throws IOException {
    String text = new String(Channels.newInputStream(file).readNBytes(BYTES_MAX), UTF_8);
    List<String> lines = List.of(text.split("\n", -1));
    return lines.subList(0, lines.size() - 1);
  }

  private List<Path> files(String name) {
    return FOLDERS.stream().map(folder -> root.resolve(folder).resolve(name)).toList();
  }

  /** Waits for the root process to respond. */
  interface Answer {
    String await() throws RemedyException;
  }

  /**
   * Returns the result text of a successful job. If the upgrade guard has taken over the job, the
   * guard's result overrides that of the root process.
   */
  static String orGuardResult(Path root, Job.RunAction job, Answer ofProcess)
      throws RemedyException {
    UpgradeGuard guard = new UpgradeGuard(root);
    String attempt = Attempt.of(job).text();
    try {
      String text = ofProcess.await();
      if (!guard.ownsJob(attempt)) {
        return text;
      }
    } catch (RemedyException e) {
      if (!guard.ownsJob(attempt)) {
        throw e;
      }
    }
    return RootAnswer.read(guard.await(attempt));
  }
}
