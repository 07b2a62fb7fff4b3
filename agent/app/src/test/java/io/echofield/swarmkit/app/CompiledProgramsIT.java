package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that were compiled against earlier versions run with today's classes. Their sources are
 * beside them, in {@code src/test/resources/programs}.
 */
@Needs.Time
@Gate
class CompiledProgramsIT {
  @TempDir Path folder;

  @Test
  void aProgramThatMakesItsOwnSettingsRuns() throws Exception {
    assertThat(outputOf("4e193fa"))
        .isEqualTo(
            """
            node_id pump-1 from --node-id
            disk 3000
            broker in this process false
            broker 192.0.2.7 port 1883
            folder shared
            clean-own-temp if disk_free_pct < 10 for 3 cycles
            log-flow if flow_lpm > 40 for 1 cycles
            round ended true
            read-meter: north: 1207 m3
            the rule ran true\
            """);
  }

  @Test
  void aProgramWithAPluginRuns() throws Exception {
    assertThat(outputOf("dfc1163a"))
        .isEqualTo(
            """
            node_id pump-1 from --node-id
            equal true
            disk 3000
            clean-own-temp if disk_free_pct < 10 for 3 cycles
            round ended true
            read-meter: north: 1207 m3\
            """);
  }

  @Test
  void aProgramThatSetsItsAlertsAndListensRuns() throws Exception {
    assertThat(outputOf("05d015c2")).isEqualTo("silent after 90\nevent about collect-diagnostics");
  }

  /** Runs the program that was compiled against this commit, with its own class path. */
  private String outputOf(String commit) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    URL[] classPath = {getClass().getResource("/programs/" + commit + "/")};
    try (URLClassLoader loader = new URLClassLoader(classPath, usual)) {
      thread.setContextClassLoader(loader);
      return (String)
          loader.loadClass("PumpNode").getMethod("run", Path.class).invoke(null, folder);
    } finally {
      thread.setContextClassLoader(usual);
    }
  }
}
