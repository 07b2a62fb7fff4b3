package io.echofield.swarmkit.tools.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A command line for a JVM that starts as fast as possible: hundreds of them are started only to be
 * killed.
 *
 * @param flags the JVM flags, including the class path
 */
record QuickJvm(List<String> flags) {
  private static final int TRAINING_BATCHES = 60;
  private static final long TRAINING_SECONDS_MAX = 60;

  QuickJvm {
    flags = List.copyOf(flags);
  }

  /** Returns flags like the launcher's, without logging. */
  static QuickJvm plain() {
    List<String> flags =
        new ArrayList<>(
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-XX:-UsePerfData"));
    flags.add("--enable-native-access=ALL-UNNAMED");
    flags.add("--sun-misc-unsafe-memory-access=allow");
    flags.add("-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider");
    flags.add("-Dslf4j.internal.verbosity=ERROR");
    flags.addAll(List.of("-cp", System.getProperty("java.class.path")));
    return new QuickJvm(flags);
  }

  /**
   * Creates a class archive with a training run; the first batch then comes three times as fast.
   *
   * @param scratch an empty folder; the archive stays there
   */
  static QuickJvm withClassArchive(Path scratch) throws InterruptedException {
    Path archive = scratch.resolve("classes.jsa");
    QuickJvm plain = plain();
    List<String> training = new ArrayList<>(List.of("-XX:ArchiveClassesAtExit=" + archive));
    training.add("-Xlog:disable");
    training.addAll(plain.flags());
    try {
      List<String> command =
          new QuickJvm(training)
              .command(
                  CrashWriter.class,
                  scratch.resolve("training").toString(),
                  "1",
                  Integer.toString(TRAINING_BATCHES));
      Process process =
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (!process.waitFor(TRAINING_SECONDS_MAX, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      // The archive is optional; without it the JVM only starts more slowly.
      return plain;
    }
    if (!Files.isReadable(archive)) {
      return plain;
    }
    List<String> flags = new ArrayList<>(List.of("-XX:SharedArchiveFile=" + archive));
    flags.addAll(List.of("-Xshare:auto", "-Xlog:disable"));
    flags.addAll(plain.flags());
    return new QuickJvm(flags);
  }

  List<String> command(Class<?> main, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags);
    command.add(main.getName());
    command.addAll(List.of(arguments));
    return command;
  }
}
