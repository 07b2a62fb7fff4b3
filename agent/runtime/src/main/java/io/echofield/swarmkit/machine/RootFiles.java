package io.echofield.swarmkit.machine;

import io.echofield.swarmkit.core.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** Recognises files that nobody but root can change, replace or redirect. */
public final class RootFiles {
  private static final int OTHERS_WRITE = 0022;

  /** Maximum number of symbolic links to follow, as in the kernel. */
  private static final int LINKS_MAX = 40;

  private RootFiles() {}

  /**
   * Checks that only root can change a file, its parent folders and every symbolic link in its
   * path.
   *
   * @param path an absolute path
   * @throws IOException if another user could modify the path; the message includes a command to
   *     fix it
   */
  public static void check(Path path) throws IOException {
    Path current = path.getRoot();
    requireOnlyRootWritable(current, path);
    Deque<Path> rest = new ArrayDeque<>();
    path.forEach(rest::addLast);
    int links = 0;
    while (!rest.isEmpty()) {
      Path next = current.resolve(rest.removeFirst()).normalize();
      if (!Files.isSymbolicLink(next)) {
        requireOnlyRootWritable(next, path);
        current = next;
        continue;
      }
      requireRootOwner(next, path);
      if (++links > LINKS_MAX) {
        throw new IOException(path + " has too many links");
      }
      Path target = Files.readSymbolicLink(next);
      current = target.isAbsolute() ? target.getRoot() : current;
      for (int i = target.getNameCount() - 1; i >= 0; i--) {
        rest.addFirst(target.getName(i));
      }
    }
  }

  /**
   * Checks a program and each path among its arguments, such as the script of a shell. If a file
   * does not exist, only root must be able to create it.
   *
   * @param command an absolute path and its arguments
   */
  public static void checkCommand(List<String> command) throws IOException {
    check(Path.of(command.getFirst()));
    for (String word : command.subList(1, command.size())) {
      String value = word.substring(word.indexOf("=/") + 1); // Also handles --script=/srv/a.sh.
      if (value.startsWith("/")) {
        check(nearestExisting(Path.of(value)));
      }
    }
  }

  /** Returns the path if it is a regular file, otherwise its nearest existing ancestor. */
  private static Path nearestExisting(Path path) {
    Path current = path;
    while (current.getParent() != null
        && (current.equals(path) ? !Files.isRegularFile(current) : !Files.exists(current))) {
      current = current.getParent();
    }
    return current;
  }

  private static void requireOnlyRootWritable(Path part, Path fullPath) throws IOException {
    int mode = requireRootOwner(part, fullPath);
    if ((mode & OTHERS_WRITE) != 0) {
      throw new IOException(
          "root must not use "
              + fullPath
              + ": others may change "
              + part
              + "; type: sudo chmod go-w "
              + ShellWord.of(part));
    }
  }

  /** Checks that root owns a path component, and returns its file mode. */
  private static int requireRootOwner(Path part, Path fullPath) throws IOException {
    Map<String, Object> file;
    try {
      file = Files.readAttributes(part, "unix:uid,mode", LinkOption.NOFOLLOW_LINKS);
    } catch (NoSuchFileException e) {
      throw new IOException("there is no " + fullPath, e);
    }
    if ((Integer) file.get("uid") != 0) {
      throw new IOException(
          "root must not use "
              + fullPath
              + ": "
              + part
              + " belongs to user "
              + file.get("uid")
              + "; type: sudo chown -h root "
              + ShellWord.of(part));
    }
    return (Integer) file.get("mode");
  }
}
