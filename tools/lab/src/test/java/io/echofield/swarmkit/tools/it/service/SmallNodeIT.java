package io.echofield.swarmkit.tools.it.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.training.NodeTraining;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What keeps the process of a node small: its classes, and the flags of the start script. */
@Needs.Time
class SmallNodeIT extends InLab {
  @Test
  void aNodeWithALinkAndATaskLoadsNoLargeLibraryInVain() throws Exception {
    Files.writeString(folder.resolve("config.yaml"), "node_id: classes\n");

    Lab.Result training =
        lab.runProgram(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xlog:class+load:file=classes.log",
                "-Duser.home=" + folder,
                "-cp",
                lab.home() + "/lib/*",
                NodeTraining.class.getName(),
                "config.yaml",
                "data"));

    assertThat(training.exit()).as(training.toString()).isZero();
    List<String> loaded = Files.readAllLines(folder.resolve("classes.log"));
    assertThat(loaded).anyMatch(line -> line.contains(".MqttPubAck "));
    assertThat(loaded)
        .noneMatch(line -> line.contains(" ch.qos.logback."))
        .noneMatch(line -> line.contains(" picocli."))
        .noneMatch(line -> line.contains(".DescriptorProtos$"));
  }

  @Test
  void nodesAndCommandsHaveAnArchiveEach() throws Exception {
    assertThat(flags("none", "agent", "run")).contains("/node.jsa");
    assertThat(flags("none", "agent", "stop")).contains("/classes.jsa");
  }

  @Test
  void guiceGeneratesClassesOnlyIfThereArePlugins() throws Exception {
    Path plugins = Files.createDirectory(folder.resolve("plugins"));
    assertThat(flags("plugins", "agent", "run")).contains("guice_bytecode_gen_option = DISABLED");

    Files.createFile(plugins.resolve("pump.jar"));
    assertThat(flags("plugins", "agent", "run")).contains("pump.jar").doesNotContain("guice_");
  }

  @Test
  void theHeapMayGrowToHalfOfTheRam() throws Exception {
    Lab.Result result =
        lab.runProgram(
            List.of(
                "env",
                "ECHOFIELD_JAVA_OPTS=-XX:MaxRAM=600m -XX:+PrintCommandLineFlags --dry-run",
                lab.home().resolve("bin/echofield").toString(),
                "agent",
                "run"));

    assertThat(result.out())
        .contains("-XX:MaxHeapSize=" + (300 << 20), "-XX:InitialHeapSize=" + (4 << 20));
  }

  @Test
  void aSmallHeapKeepsOnlyAFifthForNewObjects() throws Exception {
    for (String heap : List.of("40m", "1g")) {
      Lab.Result result =
          lab.runProgram(
              List.of(
                  "env",
                  "ECHOFIELD_JAVA_OPTS=-Xmx" + heap + " -XX:+PrintFlagsFinal --dry-run",
                  lab.home().resolve("bin/echofield").toString(),
                  "agent",
                  "run"));
      assertThat(result.out())
          .containsPattern(" MaxNewSize += " + (heap.equals("40m") ? 8 << 20 : 16 << 20) + " ");
    }
  }

  /** Returns the flags and properties with which the script would start a command. */
  private String flags(String plugins, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("env", "ECHOFIELD_PLUGINS=" + plugins));
    command.add(
        "ECHOFIELD_JAVA_OPTS=-XX:+PrintCommandLineFlags -XshowSettings:properties --dry-run");
    command.add(lab.home().resolve("bin/echofield").toString());
    command.addAll(List.of(arguments));
    Lab.Result result = lab.runProgram(command);
    assertThat(result.exit()).as(result.toString()).isZero();
    return result.out() + result.err();
  }
}
