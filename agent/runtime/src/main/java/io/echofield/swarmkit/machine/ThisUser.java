package io.echofield.swarmkit.machine;

import io.echofield.swarmkit.core.text.ShellWord;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;

/** The operating system user that this process runs as. */
public final class ThisUser {
  /** The user of the installed service. */
  public static final String SERVICE_USER = "echofield";

  private static final Path STATUS = Path.of("/proc/self/status");

  /**
   * Label of the line in /proc/self/status that lists the real, effective and two more user IDs.
   */
  private static final String UID_LABEL = "Uid:";

  private ThisUser() {}

  /** Returns whether the process has the user ID 0; false on systems without such IDs. */
  public static boolean isRoot() {
    return id().equals("0");
  }

  /**
   * Returns the current user as a principal that can be compared with file owners.
   *
   * @throws IOException if the current user cannot be looked up
   */
  public static UserPrincipal principal() throws IOException {
    // The lookup treats a number as a user ID, even if that user has no name.
    return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(id());
  }

  /** Returns the user name, for display. */
  public static String name() {
    return System.getProperty("user.name");
  }

  /** Returns whether this user lacks the access to determine whether the file exists. */
  public static boolean isExistenceUnknown(Path file) {
    return !Files.exists(file) && !Files.notExists(file);
  }

  /**
   * Returns the command that changes the permissions of a file, with {@code sudo} unless the person
   * who started this process owns the file. Nobody logs in as the user of a service.
   */
  public static String chmodCommand(String mode, Path file) {
    boolean isPersonAndOwns =
        !name().equals(SERVICE_USER) && owns(file); // sudo works for any owner
    return (isPersonAndOwns ? "" : "sudo ") + "chmod " + mode + " " + ShellWord.of(file);
  }

  /** Whether a file belongs to this user; false if that cannot be found out. */
  public static boolean owns(Path file) {
    try {
      return Files.getOwner(file).equals(principal());
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  private static String id() {
    return KernelFiles.wordAfter(KernelFiles.readAll(STATUS), UID_LABEL, 1).orElse(name());
  }
}
