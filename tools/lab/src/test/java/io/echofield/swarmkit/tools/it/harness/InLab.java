package io.echofield.swarmkit.tools.it.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Tests of which each has a laboratory in a scratch folder. */
public abstract class InLab {
  @TempDir protected Path folder;
  protected Lab lab;

  @BeforeEach
  void open() {
    lab = new Lab(folder);
  }

  @AfterEach
  void close() {
    lab.close();
  }

  /**
   * Runs a script as root with mounts, processes and networks that end with it. It gets the folder
   * of the program and one for files of its own, and prints its steps.
   *
   * @param script in the test resources, beside {@code package/steps.sh}
   */
  protected final void runApart(String script, long idleSecondsMax)
      throws IOException, InterruptedException {
    Lab.copyScripts(folder, "package/steps.sh", script);
    Path own = Files.createDirectory(folder.resolve("own"));
    List<String> command =
        List.of(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--fork",
            "--kill-child",
            "--mount-proc",
            "bash",
            folder.resolve(script).toString(),
            lab.home().toString(),
            own.toString());
    assertAllStepsDone(lab.runProgram(command, idleSecondsMax));
  }

  /** A failure begins with the step and its reason, because summaries cut long messages. */
  protected static void assertAllStepsDone(Lab.Result result) {
    String step = lastLine(result.out(), "step: ");
    assertThat(result.exit())
        .as("%s; %s%n%s", step, lastLine(result.err(), "failed: "), result)
        .isZero();
    assertThat(result.out()).endsWith("step: all done\n");
  }

  private static String lastLine(String text, String prefix) {
    return text.lines().filter(line -> line.startsWith(prefix)).reduce("", (first, last) -> last);
  }
}
