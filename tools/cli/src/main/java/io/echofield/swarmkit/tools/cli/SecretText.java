package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.membership.keys.MembershipText;
import io.echofield.swarmkit.machine.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a secret that the user gives as a word, in a file or on standard input. */
public final class SecretText {
  /** Longest invitation code or recovery file. */
  public static final int BYTES_MAX = 64 * 1024;

  /** A membership contains the whole roster. */
  public static final int MEMBERSHIP_BYTES_MAX = 2_000_000;

  private static final String STANDARD_INPUT = "-";

  private SecretText() {}

  /**
   * Returns the content of a file, or of standard input for {@code -}.
   *
   * @param what name for messages: {@code recovery file}
   */
  public static String file(Globals globals, String name, String what) {
    return file(globals, name, what, BYTES_MAX);
  }

  private static String file(Globals globals, String name, String what, int bytesMax) {
    if (name.equals(STANDARD_INPUT)) {
      return read(globals.terminal().in(), "standard input", what, bytesMax);
    }
    try (InputStream in = Files.newInputStream(PathArgument.parse(name))) {
      return read(in, name, what, bytesMax);
    } catch (NoSuchFileException e) {
      throw new Failure(
          Exit.USAGE,
          "there is no file " + name,
          "check its name, and that the stick is mounted",
          e);
    } catch (IOException | InvalidPathException e) {
      throw new Failure(
          Exit.USAGE,
          "cannot read the " + what + " " + name + " (" + e.getClass().getSimpleName() + ")",
          "check its name and its owner",
          e);
    }
  }

  /**
   * Returns the code of an invitation: the word itself, the content of the file with this name, or
   * standard input. Without a word it asks at the terminal. Returns a membership unchanged.
   */
  public static String code(Globals globals, Optional<String> given) {
    String text;
    if (given.isEmpty() && globals.terminal().inIsTerminal()) {
      text = Prompt.line(globals, "Paste the code of the invitation: ");
    } else {
      String word = given.orElse(STANDARD_INPUT);
      text =
          word.equals(STANDARD_INPUT) || isFile(word)
              ? file(globals, word, "code", MEMBERSHIP_BYTES_MAX)
              : word;
    }
    if (MembershipText.isOne(text)) {
      return text;
    }
    String code = bare(text);
    if (code.isEmpty()) {
      throw new Failure(
          Exit.USAGE,
          "no code was given",
          "run echofield swarm invite on a member, and paste its line here");
    }
    return code;
  }

  /** Returns the bare code. Users paste the whole command, and mail programs break the line. */
  public static String bare(String text) {
    return text.replaceFirst("(?s)^.*\\bjoin[\\s\\p{Zs}]", "")
        .replaceAll("[\\s\\p{Zs}\\uFEFF]+", "");
  }

  /** Codes contain neither dots nor slashes, so such a word names a file, even a missing one. */
  private static boolean isFile(String word) {
    try {
      return Files.isRegularFile(Path.of(word)) || word.matches("[^\\s./]*+[./]\\S*");
    } catch (InvalidPathException e) {
      return false;
    }
  }

  private static String read(InputStream in, String from, String what, int bytesMax) {
    try {
      // Text that was pasted into a file often begins with an empty line.
      return FileText.read(in, bytesMax).stripLeading();
    } catch (FileText.TooLongException e) {
      throw new Failure(
          Exit.USAGE, from + " is too long to be a " + what, "check that it is the right one", e);
    } catch (IOException e) {
      throw new Failure(Exit.USAGE, "cannot read " + from + ": " + e.getMessage(), "", e);
    }
  }
}
