package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.Wording;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads names of files and folders, wherever a user may write one.
 *
 * <p>Almost any string is a legal name on Linux, including shell syntax, Windows paths and
 * unexpanded templates. They are refused: nobody means a folder that is called {@code $HOME}.
 */
public final class PathText {
  /** Quotes that word processors and web pages put in place of straight ones. */
  public static final String TYPOGRAPHIC_QUOTES = "“”„‟‘’‚‛«»‹›";

  /** Maximum length of a path, which is Linux's PATH_MAX. */
  private static final int CHARACTERS_MAX = 4_096;

  private static final boolean BACKSLASH_SEPARATES = File.separatorChar == '\\';
  private static final String BLANK = "[\\s\\p{Z}\\p{Cf}]";
  private static final String QUOTE = "[\"'`" + TYPOGRAPHIC_QUOTES + "]";
  private static final List<Mistake> MISTAKES =
      List.of(
          new Mistake(
              "^" + BLANK + "|" + BLANK + "$|\\p{Cntrl}",
              "a path without surrounding spaces or control characters",
              "remove them, invisible ones too"),
          new Mistake("^" + QUOTE + "|" + QUOTE + "$", "a path without quotes", "remove them"),
          new Mistake(
              "\\$[A-Za-z_{(]|%[A-Za-z_]+%",
              "a path without variables", "replace them with their values; ~ is the home folder"),
          new Mistake(
              "^~[^/]+/|^~[a-z_][a-z0-9_-]*$",
              "a path without ~NAME",
              "write out that user's home folder"),
          new Mistake(
              "^[A-Za-z][A-Za-z0-9+.-]+:/", "a path, not an address", "write it like /srv/swarm"),
          new Mistake(
              "\\{\\{|\\{%|%\\(|\\{[A-Za-z_][A-Za-z0-9_.]*\\}|<[^<>]+>"
                  + "|@[A-Za-z_][A-Za-z0-9_.-]*@|![A-Za-z_][A-Za-z0-9_]*!",
              "a path without placeholders", "replace them with their values"),
          new Mistake("\\*", "one path, not a pattern", "write it without *"));

  /** The patterns of paths that are valid only on Windows. */
  private static final List<Mistake> WINDOWS_ONLY =
      List.of(
          new Mistake("^[A-Za-z]:|\\\\", "a Unix path", "write it like /srv/swarm"),
          new Mistake(
              "^//[^/]",
              "a path of this machine",
              "mount the share and name its folder here, like /mnt/swarm"));

  private PathText() {}

  /**
   * A pattern that indicates a mistake in a path, with the parts of its error message.
   *
   * @param expected the expectation, worded to follow "must be"
   * @param advice how to correct the mistake
   */
  public record Mistake(Pattern pattern, String expected, String advice) {
    Mistake(String pattern, String expected, String advice) {
      this(Pattern.compile(pattern), expected, advice);
    }

    private boolean occursIn(String text) {
      return pattern.matcher(text).find();
    }
  }

  /** Returns the first mistake found in a path, if any. */
  public static Optional<Mistake> findMistake(String text) {
    return Stream.concat(
            MISTAKES.stream(), BACKSLASH_SEPARATES ? Stream.empty() : WINDOWS_ONLY.stream())
        .filter(mistake -> mistake.occursIn(text))
        .findFirst();
  }

  /**
   * Parses a path and makes it absolute.
   *
   * @param base the directory against which a relative path is resolved
   * @param home the folder that {@code ~} expands to
   */
  public static Decoded<Path> read(String text, Path base, Path home) {
    if (text.length() > CHARACTERS_MAX) {
      return reject("a path of at most " + CHARACTERS_MAX + " characters", text, "shorten it");
    }
    Optional<Mistake> mistake = text.isBlank() ? Optional.empty() : findMistake(text);
    return mistake.isPresent()
        ? reject(mistake.get().expected(), text, mistake.get().advice())
        : literal(text, base, home);
  }

  /** As {@link #read}, but accepts any name of a file or folder that exists. */
  public static Decoded<Path> readOrExisting(String text, Path base, Path home) {
    return literal(text, base, home) instanceof Decoded.Accepted<Path> path
            && Files.exists(path.value())
        ? path
        : read(text, base, home);
  }

  /** As {@link #read}, but accepts any name. */
  private static Decoded<Path> literal(String text, Path base, Path home) {
    if (text.isBlank()) {
      return reject("a path", text, "write the name of a file or folder");
    }
    try {
      boolean atHome = text.equals("~") || text.startsWith("~/");
      Path path =
          atHome ? home.resolve(text.substring(1).replaceFirst("^/+", "")) : base.resolve(text);
      return new Decoded.Accepted<>(path.toAbsolutePath().normalize());
    } catch (InvalidPathException e) {
      return reject("a path", text, "write the name of a file or folder");
    }
  }

  private static Decoded<Path> reject(String expected, String text, String advice) {
    return new Decoded.Rejected<>(
        "must be " + expected + ", not " + Wording.quote(text) + "; " + advice);
  }
}
