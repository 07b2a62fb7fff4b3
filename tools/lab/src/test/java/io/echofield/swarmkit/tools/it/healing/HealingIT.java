package io.echofield.swarmkit.tools.it.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Nodes heal a real machine, and leave it alone when they must.
 *
 * <p>All stories run side by side in a second JVM, on a machine of its own: see {@link
 * HealingStories}.
 */
@Needs.Root
@Needs.Python
@Needs.Tools
class HealingIT extends InLab {
  private static final long IDLE_SECONDS_MAX = 240;

  @TestFactory
  Stream<DynamicTest> aMachineIsHealed() throws Exception {
    Path machine = Files.createDirectory(folder.resolve("machine"));
    Path script = folder.resolve("machine.sh");
    try (InputStream text = HealingIT.class.getResourceAsStream("/healing/machine.sh")) {
      Files.copy(text, script);
    }
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        List.of(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--time",
            "--boottime",
            "90000",
            "--fork",
            "--kill-child",
            "--mount-proc",
            "sh",
            script.toString(),
            machine.toString(),
            java,
            "-XX:TieredStopAtLevel=1",
            "-Dechofield.home=" + lab.home(),
            "-cp",
            System.getProperty("java.class.path"),
            HealingStories.class.getName(),
            machine.toString());
    Lab.Result result = lab.runProgram(command, IDLE_SECONDS_MAX);
    assertThat(result.exit()).as(result.toString()).isZero();
    return HealingStories.names().stream()
        .map(name ->
            DynamicTest.dynamicTest(
                name,
                () ->
                    assertThat(result.out().lines())
                        .as(result.out() + result.err())
                        .contains(name + ": as it must be")));
  }
}
