package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.TerminalCodes;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Prints output of another machine as it arrives: unchanged into a pipe or file, and without {@link
 * TerminalCodes} on a terminal. Closing it prints what it has held back, and leaves the target
 * open.
 */
public final class RemoteStream extends OutputStream {
  private final PrintStream target;
  private final Optional<TerminalCodes> codeFilter;
  private final String prefix;

  // An incomplete character and an incomplete line, buffered until the rest arrives.
  private Bytes partialCharacter = Bytes.EMPTY;
  private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();

  private RemoteStream(PrintStream target, boolean isTerminal, String prefix) {
    this.target = target;
    this.codeFilter = isTerminal ? Optional.of(new TerminalCodes()) : Optional.empty();
    this.prefix = prefix;
  }

  /**
   * Returns a stream to standard output. With a prefix, it prints only complete lines and prefixes
   * each.
   */
  public static RemoteStream toOut(Terminal terminal, String prefix) {
    return new RemoteStream(terminal.out(), terminal.outIsTerminal(), prefix);
  }

  /** Like {@link #toOut}, for standard error. */
  public static RemoteStream toErr(Terminal terminal, String prefix) {
    return new RemoteStream(terminal.err(), terminal.errIsTerminal(), prefix);
  }

  /** Returns the length in bytes, excluding an incomplete UTF-8 character at the end. */
  public static int completeUtf8Length(Bytes bytes) {
    for (int count = 1; count <= Math.min(3, bytes.size()); count++) {
      int first = Byte.toUnsignedInt(bytes.at(bytes.size() - count));
      if (first < 0x80 || first >= 0xc0) {
        int needed = utf8Length(first);
        return bytes.size() - (count < needed ? count : 0);
      }
    }
    return bytes.size();
  }

  private static int utf8Length(int firstByte) {
    if (firstByte >= 0xf0) {
      return 4;
    }
    if (firstByte >= 0xe0) {
      return 3;
    }
    return firstByte >= 0xc0 ? 2 : 1;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    print(Bytes.copyOf(bytes, offset, offset + length));
  }

  public void print(Bytes bytes) {
    Bytes all = partialCharacter.concat(bytes);
    int end = codeFilter.isPresent() ? completeUtf8Length(all) : all.size();
    partialCharacter = all.slice(end, all.size());
    forward(all.slice(0, end).toArray());
  }

  private void forward(byte[] bytes) {
    byte[] safe =
        codeFilter
            .map(filter ->
                filter
                    .next(new String(bytes, StandardCharsets.UTF_8))
                    .getBytes(StandardCharsets.UTF_8))
            .orElse(bytes);
    target.writeBytes(prefix.isEmpty() ? safe : prefixCompleteLines(safe));
    target.flush();
  }

  private byte[] prefixCompleteLines(byte[] bytes) {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    for (byte next : bytes) {
      partialLine.write(next);
      if (next == '\n') {
        lines.writeBytes(prefix.getBytes(StandardCharsets.UTF_8));
        lines.writeBytes(partialLine.toByteArray());
        partialLine.reset();
      }
    }
    return lines.toByteArray();
  }

  @Override
  public void close() {
    forward(partialCharacter.toArray());
    partialCharacter = Bytes.EMPTY;
    if (partialLine.size() > 0) {
      write('\n');
    }
  }
}
