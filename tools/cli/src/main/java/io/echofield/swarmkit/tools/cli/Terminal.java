package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.tools.show.Colours;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The standard streams of a command.
 *
 * <p>{@code out} gets answers only; {@code err} gets everything else.
 *
 * @param inIsTerminal whether a user can type into {@code in}
 * @param outIsTerminal whether {@code out} goes to a screen
 * @param errIsTerminal whether {@code err} goes to a screen
 */
public record Terminal(
    InputStream in,
    PrintStream out,
    PrintStream err,
    boolean inIsTerminal,
    boolean outIsTerminal,
    boolean errIsTerminal) {
  public static final int COLUMNS = 80;

  // File type and status flags; see inode(7) and open(2).
  private static final int S_IFMT = 0170000;
  private static final int S_IFIFO = 0010000;
  private static final int S_IFSOCK = 0140000;
  private static final int O_NONBLOCK = 04000;

  /**
   * Returns the streams of this process. The launcher script sets a property that says which are
   * terminals.
   */
  static Terminal ofProcess() {
    String terminals = System.getProperty("echofield.terminals", "");
    return new Terminal(
        System.in,
        System.out,
        System.err,
        terminals.contains("in"),
        terminals.contains("out"),
        terminals.contains("err"));
  }

  /** Returns whether {@code out} can redraw lines in place. */
  public boolean canRedraw() {
    return outIsTerminal && !"dumb".equals(System.getenv("TERM"));
  }

  /** Whether {@code out} is a pipe whose reader has stopped early, as {@code head} does. */
  public boolean isPipeBroken() {
    try {
      // PrintStream hides the cause of an error, but a blocking pipe or socket fails only if its
      // reader is gone.
      return out.checkError() && out.equals(System.out) && isBlockingPipe();
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean isBlockingPipe() throws IOException {
    int type = (Integer) Files.getAttribute(Path.of("/proc/self/fd/1"), "unix:mode") & S_IFMT;
    String flags =
        Files.readString(Path.of("/proc/self/fdinfo/1"))
            .replaceFirst("(?s).*?flags:\\s*([0-7]+).*", "$1");
    return (type == S_IFIFO || type == S_IFSOCK) && (Long.parseLong(flags, 8) & O_NONBLOCK) == 0;
  }

  /** Whether {@code in} is the output of a running program, which may not have written yet. */
  public boolean inHasWriter() {
    Optional<String> own =
        descriptor(ProcessHandle.current(), 0).filter(name -> name.startsWith("pipe:"));
    return in.equals(System.in)
        && own.isPresent()
        && ProcessHandle.allProcesses().anyMatch(other -> descriptor(other, 1).equals(own));
  }

  private static Optional<String> descriptor(ProcessHandle process, int number) {
    try {
      return Optional.of(
          Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/fd/" + number)).toString());
    } catch (IOException e) {
      return Optional.empty(); // The process has exited, or belongs to another user.
    }
  }

  /**
   * Whether writing to {@code out} failed for a reason other than a broken pipe, such as a full
   * disk.
   */
  public boolean hasLostOutput() {
    return out.checkError() && !isPipeBroken();
  }

  Colours outColours(boolean colourAllowed, int columns) {
    return outIsTerminal ? new Colours(colourAllowed, columns) : new Colours(false);
  }

  Colours errColours(boolean colourAllowed) {
    return new Colours(colourAllowed && errIsTerminal);
  }
}
