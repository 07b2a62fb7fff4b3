import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jacoco.agent.rt.RT;

/**
 * A Java agent that saves JaCoCo's data each second and when the JVM ends, in one file for each
 * process.
 *
 * <p>JaCoCo's own output does not fit. It writes only at the end, and tests kill agents. It appends
 * to one file for all processes, which an agent corrupts if it halts meanwhile, as it does after
 * SIGTERM.
 */
public final class CoverageSaver {
  private static final long INTERVAL_MILLIS = 1_000;

  private final Path file;

  private CoverageSaver(Path file) {
    this.file = file;
  }

  /** Starts to save into a folder. JaCoCo's agent must come first on the command line. */
  public static void premain(String folder, Instrumentation unused) {
    // Process IDs repeat in namespaces.
    String name = ProcessHandle.current().pid() + "-" + System.nanoTime() + ".exec";
    CoverageSaver saver = new CoverageSaver(Path.of(folder, name));
    Runtime.getRuntime().addShutdownHook(new Thread(saver::save, "coverage-end"));
    Thread thread = new Thread(saver::saveRepeatedly, "coverage");
    thread.setDaemon(true);
    thread.start();
  }

  private void saveRepeatedly() {
    try {
      while (true) {
        Thread.sleep(INTERVAL_MILLIS);
        save();
      }
    } catch (InterruptedException e) {
      // The shutdown hook still saves.
    }
  }

  private synchronized void save() {
    Path part = file.resolveSibling(file.getFileName() + ".part");
    try {
      Files.write(part, RT.getAgent().getExecutionData(false));
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      // Silent, because tests assert the output. A process of another user may not write here.
    }
  }
}
