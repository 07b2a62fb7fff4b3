package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Records recent {@code task.add} requests that got no answer, so that a retry can reuse their ID.
 *
 * <p>Each record is an empty file, named after a hash of the command and the request ID. Its
 * modification time is when the command ended. Only one process can delete it, so only one command
 * repeats the request. If the folder is unusable, nothing is recorded.
 */
final class UnansweredTasks {
  /**
   * Maximum age at which an identical command counts as a retry. Long enough for a user to retry,
   * but shorter than the common 5-minute timer, whose runs are separate tasks.
   */
  static final Duration AGE_MAX = Duration.ofMinutes(4);

  /** Maximum number of recorded requests. Further ones are not recorded. */
  private static final int FILES_MAX = 1_000;

  private static final int HASH_DIGITS = 32;
  private static final int ID_DIGITS = 32;

  private final Path folder;

  UnansweredTasks(Path folder) {
    this.folder = folder;
  }

  /**
   * A request that got no answer.
   *
   * @param endTime when its command ended
   */
  record Request(String id, Instant endTime) {}

  /**
   * Returns the oldest unanswered request of a command and forgets it.
   *
   * @param command a string that identifies the command
   */
  Optional<Request> take(String command) {
    return files(hash(command) + "-" + "?".repeat(ID_DIGITS)).stream()
        .filter(UnansweredTasks::isRecent)
        .sorted((a, b) -> a.endTime.compareTo(b.endTime))
        .filter(file -> remove(file.path))
        .findFirst()
        .map(file -> new Request(file.name().substring(HASH_DIGITS + 1), file.endTime));
  }

  /** Records an unanswered request, and returns whether that succeeded. */
  boolean add(String command, String request) {
    List<RequestFile> files = files("*-*");
    files.stream().filter(file -> !isRecent(file)).forEach(file -> remove(file.path));
    if (files.size() >= FILES_MAX) {
      return false;
    }
    try {
      PrivateText.ensureFolder(folder);
      PrivateText.write(folder.resolve(hash(command) + "-" + request), "");
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private record RequestFile(Path path, Instant endTime) {
    String name() {
      return path.getFileName().toString();
    }
  }

  private static boolean isRecent(RequestFile file) {
    // The file time may be in the future if the clock was set back.
    return Duration.between(file.endTime, Instant.now()).abs().compareTo(AGE_MAX) < 0;
  }

  private List<RequestFile> files(String pattern) {
    List<RequestFile> files = new ArrayList<>();
    // Unreadable files and folders are ignored.
    for (Path file : KernelFiles.list(folder, pattern)) {
      modifiedTime(file).ifPresent(time -> files.add(new RequestFile(file, time)));
    }

    return files;
  }

  /** Returns the time of a file; empty if another command has just removed it. */
  private static Optional<Instant> modifiedTime(Path file) {
    try {
      return Optional.of(Files.getLastModifiedTime(file).toInstant());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static boolean remove(Path file) {
    try {
      return AtomicFile.delete(file);
    } catch (IOException e) {
      return false;
    }
  }

  private static String hash(String command) {
    byte[] hash = SwarmHash.sha256().digest(command.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(hash, 0, HASH_DIGITS / 2);
  }
}
