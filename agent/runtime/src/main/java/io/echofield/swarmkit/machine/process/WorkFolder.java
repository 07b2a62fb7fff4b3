package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/**
 * The folder in which a program runs: the root folder, or a temporary one that is deleted
 * afterwards.
 *
 * @param deleteOnClose whether it is deleted on close
 */
public record WorkFolder(Path path, boolean deleteOnClose) implements AutoCloseable {
  private static final String IN_MEMORY = "/dev/shm";

  /** A disk with less free space may be full before a script and its input are written. */
  private static final long FREE_BYTES_MIN = 4_000_000;

  static WorkFolder root() {
    return new WorkFolder(Path.of("/"), false);
  }

  /** Creates a folder that only this user can enter: in RAM if the disk is full. */
  static WorkFolder create() throws IOException {
    return belowOrInMemory(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /** Like {@link #create}, but always in RAM. */
  public static WorkFolder inMemory() throws IOException {
    return below(Path.of(IN_MEMORY));
  }

  private static WorkFolder belowOrInMemory(Path parent) throws IOException {
    try {
      return hasRoom(parent) || !hasRoom(Path.of(IN_MEMORY)) ? below(parent) : inMemory();
    } catch (IOException e) {
      return inMemory();
    }
  }

  private static boolean hasRoom(Path parent) {
    return parent.toFile().getUsableSpace() >= FREE_BYTES_MIN;
  }

  private static WorkFolder below(Path parent) throws IOException {
    return new WorkFolder(Files.createTempDirectory(parent, "echofield-run-"), true);
  }

  /** Like {@link #create}, for the copy of a script: if possible, not on a noexec mount. */
  static WorkFolder forCopy() throws IOException {
    return forCopy(System.getProperty("java.io.tmpdir"));
  }

  /**
   * Creates a folder for the copy of a script, below the preferred folder unless programs cannot
   * run there.
   */
  static WorkFolder forCopy(String preferredParent) throws IOException {
    Path parent =
        Stream.of(preferredParent, "/var/tmp", IN_MEMORY)
            .map(Path::of)
            .filter(WorkFolder::hasRoom)
            .filter(WorkFolder::allowsExecution)
            .findFirst()
            .orElse(Path.of(preferredParent));
    return belowOrInMemory(parent);
  }

  private static boolean allowsExecution(Path parent) {
    try (WorkFolder trial = below(parent)) {
      return Files.isExecutable(trial.write("trial", "\n"));
    } catch (IOException e) {
      return false;
    }
  }

  /** Writes the script as an executable file, so that it can re-execute itself. */
  Path write(String name, String script) throws IOException {
    Path file = Files.writeString(path.resolve(name), script);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Like {@link #create}, but returns the root folder if that fails. */
  static WorkFolder createOrRoot() {
    try {
      return create();
    } catch (IOException e) {
      // Run the program anyway: it may be meant to fix the full disk.
      return root();
    }
  }

  @Override
  public void close() {
    try {
      if (deleteOnClose) {
        FolderRemoval.remove(path);
      }
    } catch (IOException e) {
      // Any leftovers stay in the system's folder for temporary files, which is cleaned regularly.
    }
  }
}
