package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that were compiled against the previous release run with today's classes. The README in
 * {@code src/test/resources/programs} says how they were made.
 */
@Needs.Time
@Gate
class CompiledProgramsIT {
  private static final Path PROGRAMS =
      Checkout.ROOT.resolve("agent/app/src/test/resources/programs");

  @TempDir Path folder;

  @Test
  void aProgramRunsATask() throws Exception {
    assertThat(outputOf("examples", "HelloNode")).matches("task \\p{XDigit}{32} is done\n");
  }

  @Test
  void aProgramListensToEvents() throws Exception {
    assertThat(outputOf("examples", "Follow")).endsWith("notify is done\n");
  }

  @Test
  void aPluginAddsAnActionAndAReading() throws Exception {
    assertThat(outputOf("examples", "ReadMeter"))
        .contains("result: north: 1207 m3", "{name=flow_lpm, value=42.5, state=ok}");
  }

  @Test
  void aRuleUsesThePlugin() throws Exception {
    Files.copy(PROGRAMS.resolve("examples/rules.yaml"), folder.resolve("rules.yaml"));
    assertThat(outputOf("examples", "WatchFlow")).contains("fired: flow_lpm > 40 for 2 cycles");
  }

  @Test
  void aPluginAddsALink() throws Exception {
    assertThat(outputOf("link", "PipePlugin")).contains("a frame from pump-1\npipe is up\n");
  }

  /** Runs a program in its own JVM, because it keeps its data in the working folder. */
  private String outputOf(String classes, String main) throws Exception {
    Path output = folder.resolve("output");
    Path errors = folder.resolve("errors");
    ProcessBuilder java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dlogback.configurationFile=" + PROGRAMS.resolve("examples/logback.xml"),
                "-cp",
                PROGRAMS.resolve(classes)
                    + File.pathSeparator
                    + System.getProperty("java.class.path"),
                main)
            .directory(folder.toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile());
    java.environment().put("HOME", folder.toString());
    Process process = java.start();
    try {
      boolean succeeded =
          Waits.awaitExit(process, Duration.ofSeconds(20)) && process.exitValue() == 0;
      assertThat(succeeded).as(Files.readString(errors)).isTrue();
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
