package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The programs of baselines that run on Node.js, with their libraries.
 *
 * <p>The programs ship in {@code lib/lab/peers}. On first use, npm fetches the libraries into the
 * user's cache, with one folder for each version of programs and lock file. Blocking.
 */
final class BaselinePrograms {
  /** System property with the folder of the running distribution; set by the launcher. */
  static final String HOME_PROPERTY = "echofield.home";

  static final String PROGRAM = "peer.mjs";

  /** Time limit for npm. */
  private static final long FETCH_SECONDS_MAX = 600;

  private static final long VERSION_SECONDS_MAX = 30;

  private static final int NAME_HEX_DIGITS = 16;
  private static final int LAST_LINES = 5;

  private final Path source;
  private final Path cache;
  private final String npm;

  /** A baseline cannot run here; the message says why and what to do. */
  static final class MissingException extends Exception {
    private static final long serialVersionUID = 1L;

    MissingException(String message) {
      super(message);
    }
  }

  /**
   * Creates an instance for the programs in a folder.
   *
   * @param cache the parent of folders with libraries; created if it is missing
   * @param npm the command that fetches libraries
   */
  BaselinePrograms(Path source, Path cache, String npm) {
    this.source = source;
    this.cache = cache;
    this.npm = npm;
  }

  /** Returns the programs of this distribution. */
  static BaselinePrograms ofDistribution(Map<String, String> environment) {
    String home = System.getProperty(HOME_PROPERTY, "");
    String base =
        Optional.ofNullable(environment.get("XDG_CACHE_HOME"))
            .filter(dir -> !dir.isBlank())
            .orElse(System.getProperty("user.home") + "/.cache");
    return new BaselinePrograms(
        Path.of(home, "lib", "lab", "peers"), Path.of(base, "echofield", "bench-peers"), "npm");
  }

  /** Returns a folder with the programs and their libraries, which are fetched on first use. */
  Path prepare() throws MissingException, IOException, InterruptedException {
    if (!Files.exists(source.resolve(PROGRAM))) {
      throw new MissingException(
          "the baseline program is not in " + source + ": run this with bin/echofield");
    }
    requireCommand("node");
    Path folder = cache.resolve(cacheFolderName());
    if (!Files.isDirectory(folder)) {
      requireCommand(npm);
      fetchInto(folder);
    }
    return folder;
  }

  private static void requireCommand(String command) throws MissingException, InterruptedException {
    try {
      Process process =
          new ProcessBuilder(command, "--version")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (process.waitFor(VERSION_SECONDS_MAX, TimeUnit.SECONDS) && process.exitValue() == 0) {
        return;
      }
      process.destroyForcibly();
    } catch (IOException e) {
      // The command is not installed; the exception below reports that.
    }
    throw new MissingException(
        command + " does not run here: install Node.js 26 or newer with npm, then try again");
  }

  /** Creates the folder atomically, so that two runs can fetch at the same time. */
  private void fetchInto(Path folder) throws MissingException, IOException, InterruptedException {
    Files.createDirectories(cache);
    Path staging = Files.createTempDirectory(cache, "making-");
    try {
      for (Path file : files()) {
        Path to = staging.resolve(source.relativize(file).toString());
        Files.createDirectories(to.getParent());
        Files.copy(file, to);
      }
      Path log = staging.resolve("npm.log");
      Process process =
          new ProcessBuilder(npm, "ci", "--ignore-scripts")
              .directory(staging.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      boolean ended = process.waitFor(FETCH_SECONDS_MAX, TimeUnit.SECONDS);
      if (!ended) {
        process.destroyForcibly().waitFor();
      }
      if (!ended || process.exitValue() != 0) {
        throw new MissingException(
            "npm could not fetch its libraries (" + lastLines(log) + "): try again with a network");
      }
      Files.move(staging, folder, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileAlreadyExistsException | DirectoryNotEmptyException e) {
      // A concurrent run created the same folder first.
    } finally {
      FolderRemoval.remove(staging);
    }
  }

  private static String lastLines(Path log) throws IOException {
    List<String> lines = Files.readAllLines(log, StandardCharsets.UTF_8);
    return String.join(" ", Tails.last(lines, LAST_LINES));
  }

  /** Returns the folder's name: a hash over all files with their names. */
  private String cacheFolderName() throws IOException {
    MessageDigest digest = SwarmHash.sha256();
    for (Path file : files()) {
      digest.update(source.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
      digest.update(Files.readAllBytes(file));
    }
    return Bytes.copyOf(digest.digest()).hex().substring(0, NAME_HEX_DIGITS);
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(source)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> !source.relativize(file).startsWith("node_modules"))
          .sorted()
          .toList();
    }
  }
}
