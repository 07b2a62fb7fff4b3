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
 * Remembers for a while which commands to add a task got no answer.
 *
 * <p>Each is an empty file, named by a hash of the command and by the ID of its request. The time
 * of the file is that of the command's end. Only one process can delete it, so only one command
 * repeats the request. If the folder cannot be used, nothing is remembered.
 */
record UnansweredTasks(Path folder) {
  /**
   * Long enough to look and to type again. A later command means another task: timers often start
   * one every 5 minutes.
   */
  static final Duration AGE_MAX = Duration.ofMinutes(4);

  /** Further commands are not remembered. */
  private static final int FILES_MAX = 1_000;

  private static final int HASH_DIGITS = 32;
  private static final int ID_DIGITS = 32;

  /**
   * A request that got no answer.
   *
   * @param ended when its command ended
   */
  record Request(String id, Instant ended) {}

  /**
   * Returns the oldest unanswered request of a command and forgets it.
   *
   * @param command text that distinguishes it from all other commands
   */
  Optional<Request> take(String command) {
    return files(hash(command) + "-" + "?".repeat(ID_DIGITS)).stream()
        .filter(UnansweredTasks::isRecent)
        .sorted((a, b) -> a.ended.compareTo(b.ended))
        .filter(file -> remove(file.path))
        .findFirst()
        .map(file -> new Request(file.name().substring(HASH_DIGITS + 1), file.ended));
  }

  /** Remembers a request that got no answer now, and returns whether that was possible. */
  boolean add(String command, String request) {
    List<Found> files = files("*-*");
    files.stream().filter(file -> !isRecent(file)).forEach(file -> remove(file.path));
    if (files.size() >= FILES_MAX) {
      return false;
    }
    try {
      PrivateText.folder(folder);
      PrivateText.write(folder.resolve(hash(command) + "-" + request), "");
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private record Found(Path path, Instant ended) {
    String name() {
      return path.getFileName().toString();
    }
  }

  private static boolean isRecent(Found file) {
    // A time in the future was taken before the clock was set back.
    return Duration.between(file.ended, Instant.now()).abs().compareTo(AGE_MAX) < 0;
  }

  private List<Found> files(String pattern) {
    List<Found> files = new ArrayList<>();
    // What cannot be read is not remembered.
    for (Path file : KernelFiles.list(folder, pattern)) {
      ended(file).ifPresent(time -> files.add(new Found(file, time)));
    }

    return files;
  }

  /** Returns the time of a file; empty if another command has just removed it. */
  private static Optional<Instant> ended(Path file) {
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
