package io.echofield.swarmkit.machine.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The program that a script's {@code #!} line names, for scripts whose line the kernel does not
 * understand. The C library would hand those to {@code /bin/sh}, whatever their language. Source:
 * execvp(3).
 *
 * @param words the program and at most one argument, as for the kernel
 * @param needsConversion whether the script is not plain UTF-8 with LF, so that a converted copy
 *     must run instead
 */
record Interpreter(List<String> words, boolean needsConversion) {
  /** The shell for scripts without a {@code #!} line, as in cron. */
  static final String SHELL = "/bin/sh";

  private static final int HEAD_CHARS = 8_192;
  private static final int COPY_BYTES_MAX = 4 << 20;

  /** Maximum length of a {@code #!} line that Linux before 5.1 reads. */
  private static final int LINE_BYTES_MAX = 127;

  /**
   * Matches a mistyped {@code #!} line, except for {@code /bin/sh}, which is the default anyway.
   */
  private static final Pattern MISTYPED_SHEBANG =
      Pattern.compile("(?:#\\s+!\\s*|!#?\\s*|#)/(?!bin/sh$)[\\w/]{0,64}bin/.*");

  /**
   * Returns the interpreter that must be invoked explicitly to run a program.
   *
   * @return empty if the kernel can start the program correctly
   * @throws IOException if its interpreter cannot run; the message says what to do
   */
  static Optional<Interpreter> of(Path program) throws IOException {
    return of(program, false);
  }

  private static Optional<Interpreter> of(Path program, boolean always) throws IOException {
    Optional<String> head = readHead(program, Interpreter::namesInterpreterOrCommand);
    if (head.isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = List.of(head.get().split("\n", -1));
    String first = lines.getFirst() + (lines.size() > 1 ? "\n" : "");
    boolean needsConversion = !startsWith(program, first.getBytes(UTF_8));
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      String location = program + ", line " + (i + 1) + ": ";
      if (line.startsWith("#!")) {
        List<String> words = List.of(line.substring(2).strip().split("[ \t]+", 2));
        Path interpreter = requireInterpreter(words.getFirst(), location);
        boolean isPlain =
            first.startsWith("#!")
                && first.getBytes(UTF_8).length <= LINE_BYTES_MAX
                && readHead(interpreter, text -> !text.isEmpty()).isEmpty();
        return isPlain && !needsConversion && !always
            ? Optional.empty()
            : Optional.of(new Interpreter(words, needsConversion));
      } else if (MISTYPED_SHEBANG.matcher(line).matches()) {
        throw new IOException(location + "to name an interpreter, begin the line with #!");
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        break;
      }
    }
    return needsConversion ? Optional.of(new Interpreter(List.of(SHELL), true)) : Optional.empty();
  }

  /**
   * Returns a script's interpreter, including for scripts that the kernel can run directly.
   * Defaults to the shell.
   */
  static Interpreter ofScript(Path script) throws IOException {
    return of(script, true).orElse(new Interpreter(List.of(SHELL), false));
  }

  private static Path requireInterpreter(String interpreter, String location) throws IOException {
    if (!interpreter.startsWith("/")) {
      throw new IOException(location + "the interpreter must be an absolute path, like #!/bin/sh");
    }
    String missing =
        location + "there is no interpreter " + interpreter + "; install it, or correct the line";
    try {
      Path path = Path.of(interpreter);
      // The interpreter of a script that root runs may be hidden from this user.
      if (Files.isRegularFile(path) || ThisUser.isExistenceUnknown(path)) {
        return path;
      }
    } catch (InvalidPathException e) {
      throw new IOException(missing, e);
    }
    throw new IOException(missing);
  }

  /**
   * Returns the command that runs a script. A converted copy, if needed, is written to {@code
   * folder}.
   */
  List<String> command(List<String> script, WorkFolder folder) throws IOException {
    Path file = Path.of(script.getFirst());
    if (needsConversion) {
      file = folder.write(file.getFileName().toString(), readScript(file));
    }
    List<String> command = new ArrayList<>(words);
    command.add(file.toString());
    command.addAll(script.subList(1, script.size()));
    return command;
  }

  private static String readScript(Path script) throws IOException {
    try {
      return FileText.read(script, COPY_BYTES_MAX);
    } catch (FileText.NoTextException | FileText.TooLongException e) {
      throw new IOException(
          "cannot convert " + script + "; save it as UTF-8 with LF and no byte order mark", e);
    }
  }

  private static boolean namesInterpreterOrCommand(String lines) {
    return lines
        .lines()
        .map(String::strip)
        .anyMatch(line -> line.startsWith("#!") || !(line.isEmpty() || line.startsWith("#")));
  }

  /** Returns the first lines of a script; empty for a binary, or if nothing can be read. */
  private static Optional<String> readHead(Path program, Predicate<String> isEnough)
      throws IOException {
    return Files.isReadable(program) && Files.size(program) > 0
        ? ScriptHead.read(program, HEAD_CHARS, isEnough)
        : Optional.empty();
  }

  private static boolean startsWith(Path program, byte[] prefix) throws IOException {
    try (InputStream in = Files.newInputStream(program)) {
      return Arrays.equals(in.readNBytes(prefix.length), prefix);
    }
  }
}
