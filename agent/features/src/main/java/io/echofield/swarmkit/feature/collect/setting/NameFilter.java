package io.echofield.swarmkit.feature.collect.setting;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Locale;

/** Decides by their names which files and folders a source sends. */
public final class NameFilter {
  private static final List<String> TEMPORARY_SUFFIXES = List.of(".tmp", ".part", "~");

  /** Maximum number of asterisks in a glob. Each one multiplies the time that a mismatch takes. */
  private static final int WILDCARDS_MAX = 4;

  private final List<PathMatcher> only;
  private final List<PathMatcher> except;

  public NameFilter(FolderSetting source) {
    this.only = source.only().stream().map(NameFilter::matcher).toList();
    this.except = source.except().stream().map(NameFilter::matcher).toList();
  }

  /** Returns a matcher of lower-case names, so that {@code *.jpg} finds a camera's files. */
  private static PathMatcher matcher(String glob) {
    return FileSystems.getDefault().getPathMatcher("glob:" + glob.toLowerCase(Locale.ROOT));
  }

  static boolean isValidGlob(String glob) {
    try {
      var _ = matcher(glob);
      return !glob.isBlank()
          && !glob.contains("/")
          && glob.chars().filter(c -> c == '*').count() <= WILDCARDS_MAX;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Whether a file or folder is left out of every source. */
  public static boolean isIgnored(String name) {
    return name.startsWith(".")
        || name.equals("lost+found")
        || TEMPORARY_SUFFIXES.stream().anyMatch(name::endsWith);
  }

  public boolean includesFile(String name) {
    return (only.isEmpty() || matchesAny(only, name)) && !matchesAny(except, name);
  }

  private static boolean matchesAny(List<PathMatcher> matchers, String name) {
    return matchers.stream().anyMatch(glob -> glob.matches(Path.of(name.toLowerCase(Locale.ROOT))));
  }
}
