package io.echofield.swarmkit.check.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A path with the shell wildcards {@code *} and {@code ?}, which match neither a leading dot nor a
 * slash. Matches are streamed rather than held in memory.
 */
record FilePattern(Path pattern) {
  private static final Pattern WILDCARD = Pattern.compile("[*?]");

  /** Returns the deepest folder that holds all matching files. */
  static Path baseFolder(Path file) {
    Path folder = file.getParent();
    while (isPattern(folder)) {
      folder = folder.getParent();
    }
    return folder;
  }

  /** A callback for each matching file. */
  interface Visitor {
    void visit(Path file) throws IOException;
  }

  static boolean isPattern(Path path) {
    return WILDCARD.matcher(path.toString()).find();
  }

  /**
   * Returns the part of a matching path from the first wildcard element onwards, such as {@code
   * station-7.csv}.
   */
  Path wildcardPart(Path file) {
    int first = 0;
    while (first < pattern.getNameCount() - 1 && !isPattern(pattern.getName(first))) {
      first++;
    }
    return file.subpath(first, file.getNameCount());
  }

  /**
   * Finds the matching files and folders, in any order.
   *
   * @throws AccessDeniedException if a folder cannot be listed; the other folders are still
   *     searched
   */
  void visit(Visitor visitor) throws IOException {
    visit(pattern.getRoot(), 0, visitor);
  }

  private void visit(Path folder, int depth, Visitor visitor) throws IOException {
    String name = pattern.getName(depth).toString();
    boolean isLast = depth == pattern.getNameCount() - 1;
    if (!WILDCARD.matcher(name).find()) {
      Path next = folder.resolve(name);
      if (isLast) {
        visitor.visit(next);
      } else {
        visit(next, depth + 1, visitor);
      }
      return;
    }
    AccessDeniedException[] denied = new AccessDeniedException[1];
    list(
        folder,
        compileGlob(name),
        entry -> {
          try {
            if (isLast) {
              visitor.visit(entry);
            } else if (Files.isDirectory(entry)) {
              visit(entry, depth + 1, visitor);
            }
          } catch (AccessDeniedException e) {
            denied[0] = e;
          }
        });
    if (denied[0] != null) {
      throw denied[0];
    }
  }

  /**
   * Visits the entries of a folder whose names match. Does nothing if the folder does not exist.
   */
  static void list(Path folder, Pattern names, Visitor visitor) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        if (names.matcher(entry.getFileName().toString()).matches()) {
          visitor.visit(entry);
        }
      }
    } catch (NoSuchFileException | NotDirectoryException e) {
      // The folder does not exist, or has just been removed.
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  private static Pattern compileGlob(String name) {
    StringBuilder regex = new StringBuilder(name.startsWith(".") ? "" : "(?!\\.)");
    name.codePoints()
        .mapToObj(Character::toString)
        .map(each ->
            switch (each) {
              case "*" -> ".*";
              case "?" -> ".";
              default -> Pattern.quote(each);
            })
        .forEach(regex::append);
    return Pattern.compile(regex.toString(), Pattern.DOTALL);
  }
}
