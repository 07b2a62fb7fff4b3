package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Reads the first lines of a program. Only the lines that the agent needs must be text. The others
 * are left to the interpreter, and may be an archive that the script unpacks.
 */
public final class ScriptHead {
  private static final int BINARY_HEADER_BYTES = 512;

  private ScriptHead() {}

  /**
   * Returns about the first {@code charsMax} characters, or the lines above the first one that is
   * not text.
   *
   * @param isEnough whether the caller can do without what follows these lines
   * @return empty for a compiled program
   * @throws IOException if a line that is needed is not text; the message names the file
   */
  public static Optional<String> read(Path program, int charsMax, Predicate<String> isEnough)
      throws IOException {
    try {
      return Optional.of(FileText.readHead(program, charsMax));
    } catch (FileText.NoTextException e) {
      if (isEnough.test(e.precedingLines())) {
        return Optional.of(e.precedingLines());
      } else if (e.line() == 1 && hasBinaryHeader(program)) {
        return Optional.empty();
      }
      throw new IOException(e.describe(program), e);
    }
  }

  /** Executable formats begin with a magic number of two bytes or more, and then have zeros. */
  private static boolean hasBinaryHeader(Path program) throws IOException {
    try (InputStream in = Files.newInputStream(program)) {
      byte[] head = in.readNBytes(BINARY_HEADER_BYTES);
      return IntStream.range(0, head.length).filter(at -> head[at] == 0).findFirst().orElse(0) >= 2;
    }
  }
}
