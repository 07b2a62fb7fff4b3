package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.broker.BrokerException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildCommandTest {
  private final String homeBefore = System.getProperty("echofield.home");

  @AfterEach
  void restore() {
    if (homeBefore == null) {
      System.clearProperty("echofield.home");
    } else {
      System.setProperty("echofield.home", homeBefore);
    }
  }

  @Test
  void argumentsEndWithClassPathAndMainAndHoldNoSettings() {
    List<String> arguments = ChildCommand.arguments("a.jar", BrokerFolders.of(Path.of("/x")), 25);
    assertThat(arguments).endsWith("-cp", "a.jar", BrokerMain.class.getName());
    assertThat(arguments).contains("-Djava.io.tmpdir=/x/tmp", "-Xmx160m");
  }

  @Test
  void javaGetsTheFlagsThatKeepItQuiet() {
    assertThat(ChildCommand.arguments("a", BrokerFolders.of(Path.of("/x")), 25))
        .contains("--sun-misc-unsafe-memory-access=allow");
  }

  @Test
  void finalFieldsAreEnabledOnlyOnAJavaThatKnowsTheFlag() {
    String flag = "--enable-final-field-mutation=ALL-UNNAMED";
    BrokerFolders folders = BrokerFolders.of(Path.of("/x"));
    assertThat(ChildCommand.arguments("a", folders, 25)).doesNotContain(flag);
    assertThat(ChildCommand.arguments("a", folders, 26)).contains(flag);
  }

  @Test
  void classPathIsOurOwnAndTheDistributionsIfThereIsOne() {
    String own = System.getProperty("java.class.path");
    System.clearProperty("echofield.home");
    assertThat(ChildCommand.defaultClassPath()).isEqualTo(own);
    System.setProperty("echofield.home", "/opt/ef");
    assertThat(ChildCommand.defaultClassPath())
        .isEqualTo(String.join(File.pathSeparator, own, "/opt/ef/lib/*", "/opt/ef/lib/broker/*"));
  }

  @Test
  void pluginsAreNotOnTheBrokersClassPath() {
    String own = System.getProperty("java.class.path");
    System.setProperty("java.class.path", own + File.pathSeparator + "/opt/plugins/pump.jar");
    System.setProperty("echofield.plugins", "/opt/plugins");
    try {
      assertThat(ChildCommand.defaultClassPath()).startsWith(own).doesNotContain("pump.jar");
    } finally {
      System.setProperty("java.class.path", own);
      System.clearProperty("echofield.plugins");
    }
  }

  @Test
  void aDistributionWithoutTheBrokersFolderLacksIt(@TempDir Path home) throws Exception {
    System.setProperty("echofield.home", home.toString());
    String classPath = ChildCommand.defaultClassPath();
    assertThat(ChildCommand.lacksBroker(classPath)).isTrue();
    assertThatThrownBy(() -> new ChildBroker(Swarm.settings(home, 0), classPath).start(state -> {}))
        .isInstanceOf(BrokerException.class)
        .hasMessage("the embedded broker is not installed here");
    Files.createDirectories(home.resolve("lib/broker"));
    assertThat(ChildCommand.lacksBroker(classPath)).isFalse();
    assertThat(ChildCommand.lacksBroker("a.jar")).isFalse();
  }

  @Test
  void environmentIsCutToWhatAJvmNeeds() {
    Map<String, String> environment =
        new HashMap<>(Map.of("PATH", "/bin", "HIVEMQ_HOME", "/h", "SECRET", "s"));
    ChildCommand.cleanEnvironment(environment);
    assertThat(environment)
        .containsOnly(Map.entry("PATH", "/bin"), Map.entry("MALLOC_ARENA_MAX", "2"));
  }
}
