package io.echofield.swarmkit.machine.process;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The home directory of the service's scripts, which they may empty without harm to the node.
 *
 * <p>Earlier releases gave scripts the service account's home. Their files there are moved once and
 * replaced by symbolic links. Files that must stay there, or are added later, get a symbolic link
 * in the scripts' home.
 */
public final class ScriptHome {
  private static final String SERVICE_HOME = "/var/lib/echofield";
  private static final int DATA_DEPTH_MAX = 3;
  private static final List<String> DATA_SUBFOLDERS = List.of("keys", "store");

  /**
   * Paths that always stay in the account's home and are linked: ssh ignores {@code HOME}, and the
   * {@code echofield} command finds the node through the state folder.
   */
  private static final List<String> LINKED_PATHS = List.of(".ssh", ".local/state/echofield");

  /** The files that {@code echofield-container} keeps in the account's home. */
  private static final List<String> CONTAINER_FILES =
      List.of("config-path", "config.yaml", "data-path", "join-options", "joined", "name", "tmp");

  private final Path accountHome;

  /**
   * Creates an instance.
   *
   * @param accountHome the home directory of the service account, which contains the data folder
   */
  public ScriptHome(Path accountHome) {
    this.accountHome = accountHome;
  }

  /**
   * Returns the scripts' home if this is the environment of the installed service or the container;
   * otherwise empty.
   */
  public static Optional<ScriptHome> of(Map<String, String> environment) {
    boolean applies =
        SERVICE_HOME.equals(ScriptEnvironment.home(environment))
            || (SERVICE_HOME.equals(environment.get("HOME")) && !ThisUser.isRoot());
    return applies ? Optional.of(new ScriptHome(Path.of(SERVICE_HOME))) : Optional.empty();
  }

  Path path() {
    return accountHome.resolve("script-home");
  }

  /**
   * Creates the home unless it exists, and moves the scripts' files into it.
   *
   * @param needed tests whether the node's settings refer to a path or to anything below it
   */
  public void create(Predicate<Path> needed) {
    if (!Files.exists(path())) {
      populateFrom(accountHome, needed.or(any -> isDataFolder(accountHome)));
    }
  }

  /** Recreates the home and its symbolic links if they are missing. */
  void repair() {
    populateFrom(accountHome, any -> true);
  }

  private void populateFrom(Path folder, Predicate<Path> stays) {
    Stream<Path> always =
        folder.equals(accountHome)
            ? LINKED_PATHS.stream().map(accountHome::resolve)
            : Stream.empty();
    for (Path entry : Stream.concat(always, entries(folder)).toList()) {
      try {
        moveOrLink(entry, stays);
      } catch (IOException e) {
        // Run the script anyway: it may be meant to fix a full disk. The next run retries.
      }
    }
  }

  private void moveOrLink(Path entry, Predicate<Path> stays) throws IOException {
    Path name = accountHome.relativize(entry);
    Path inHome = path().resolve(name);
    boolean linked = LINKED_PATHS.contains(name.toString());
    if (linked) {
      createFolder(entry);
    }
    if (Files.isSymbolicLink(entry) && Files.readSymbolicLink(entry).equals(inHome)) {
      if (Files.notExists(inHome, NOFOLLOW_LINKS)) {
        Files.delete(entry);
      }
    } else if (!linked && LINKED_PATHS.stream().anyMatch(link -> Path.of(link).startsWith(name))) {
      populateFrom(entry, stays);
    } else if (belongsToNode(entry, name.toString()) || Files.isSymbolicLink(inHome)) {
      return;
    } else if (containsDataFolder(entry, DATA_DEPTH_MAX)) {
      if (!Files.isSymbolicLink(entry)) {
        populateFrom(entry, stays);
      }
    } else if (!Files.exists(inHome)) {
      createFolder(inHome.getParent());
      if (!linked && !stays.test(entry) && move(entry, inHome)) {
        Files.createSymbolicLink(entry, inHome);
      } else {
        Files.createSymbolicLink(inHome, entry);
      }
    }
  }

  private boolean belongsToNode(Path entry, String name) {
    return entry.equals(path())
        || name.equals("upgrades")
        || isDataFolder(entry)
        || (CONTAINER_FILES.contains(name) && Files.exists(accountHome.resolve("config-path")))
        || (DATA_SUBFOLDERS.contains(name) && isDataFolder(accountHome));
  }

  private static boolean isDataFolder(Path folder) {
    return Files.exists(folder.resolve("keys/node.key"))
        || DATA_SUBFOLDERS.stream().map(folder::resolve).allMatch(Files::isDirectory);
  }

  private static boolean containsDataFolder(Path folder, int depth) {
    return isDataFolder(folder)
        || (depth > 0 && entries(folder).anyMatch(one -> containsDataFolder(one, depth - 1)));
  }

  /**
   * Moves a file or folder. Returns false for a symbolic link, a mount point or another user's
   * file.
   */
  private static boolean move(Path from, Path to) {
    try {
      if (Files.isSymbolicLink(from) || !ThisUser.owns(from)) {
        return false;
      }
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static void createFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
  }

  private static Stream<Path> entries(Path folder) {
    try {
      return FolderListing.of(folder).stream();
    } catch (IOException e) {
      return Stream.empty();
    }
  }
}
