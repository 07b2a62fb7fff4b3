package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.store.mapdb.MapDbStore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A process that writes batches until it is killed, and reports each durable one.
 *
 * <p>It prints and flushes single lines: {@code open PID} before it opens the folder, {@code begin
 * N} if N batches are stored, {@code ack N} after each batch. It ends when its stdin closes, so it
 * never outlives the crash test.
 */
public final class CrashWriter {
  private CrashWriter() {}

  /** Arguments: folder, seed and optionally the number of batches to write. */
  public static void main(String[] arguments) throws Exception {
    long last = arguments.length > 2 ? Long.parseLong(arguments[2]) : Long.MAX_VALUE;
    haltAtEndOfInput();
    SeededBatches load = new SeededBatches(Long.parseLong(arguments[1]));
    try (MapDbStore store = TestStore.create(Path.of(arguments[0]))) {
      printLine("open " + ProcessHandle.current().pid());
      long written = SeededBatches.batchesIn(store.open());
      printLine("begin " + written);
      while (written < last) {
        written++;
        store.commit(load.batch(written));
        printLine("ack " + written);
      }
    }
  }

  /** Prints a line with one call, so that a kill cannot leave half a number. */
  static void printLine(String line) {
    PrintStream out = System.out;
    byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
    out.write(bytes, 0, bytes.length);
    out.flush();
  }

  /**
   * Halts this process when its stdin closes, because the parent that would kill it is then gone.
   */
  static void haltAtEndOfInput() {
    Thread thread =
        new Thread(
            () -> {
              try {
                System.in.transferTo(OutputStream.nullOutputStream());
              } catch (IOException e) {
                // Treat an unreadable stdin as closed.
              }
              Runtime.getRuntime().halt(1);
            },
            "stdin");
    thread.setDaemon(true);
    thread.start();
  }
}
