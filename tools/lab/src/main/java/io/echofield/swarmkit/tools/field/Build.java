package io.echofield.swarmkit.tools.field;

import io.echofield.swarmkit.tools.measure.Trial;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A distribution whose agents are measured.
 *
 * @param side its name in results
 */
public record Build(String side, Path launcher) {
  /**
   * Environment variable with the folder of another distribution, which is then measured
   * alternately with this one.
   */
  public static final String EARLIER_VARIABLE = "ECHOFIELD_EARLIER";

  public static final String EARLIER = "earlier build";

  private static final int ARCHIVE_POLLS_MAX = 100;
  private static final long ARCHIVE_POLL_SECONDS = 5;

  /** Returns the running distribution. */
  public static Build current() throws IOException {
    return new Build(Trial.OURS, FieldSwarm.findLauncher());
  }

  /** Returns the running distribution, and the earlier one if the environment names one. */
  public static List<Build> all() throws IOException {
    String home = System.getenv().getOrDefault(EARLIER_VARIABLE, "");
    if (home.isEmpty()) {
      return List.of(current());
    }
    Path launcher = Path.of(home, "bin/echofield").toAbsolutePath();
    if (!Files.isExecutable(launcher)) {
      throw new IOException(
          EARLIER_VARIABLE + " must name a folder with bin/echofield, such as tools/target/dist");
    }
    return List.of(current(), new Build(EARLIER, launcher));
  }

  /**
   * Waits until this build's agents start with their class archive, as those of an installed
   * package do. The first start makes the archive in the background.
   *
   * @param home the agents' home folder, which holds the archive if the distribution is read-only
   */
  public void awaitClassArchive(Path home) throws IOException, InterruptedException {
    List<String> command = List.of(launcher.toString(), "agent", "run");
    Map<String, String> onlyFlags =
        Map.of(
            "HOME", home.toString(), "ECHOFIELD_JAVA_OPTS", "-XX:+PrintCommandLineFlags --dry-run");
    for (int attempt = 0; attempt < ARCHIVE_POLLS_MAX; attempt++) {
      Process java = FieldProcess.builder(command, home, onlyFlags).start();
      String flags = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (java.waitFor() == 0 && flags.contains("/node.jsa")) {
        return;
      }
      TimeUnit.SECONDS.sleep(ARCHIVE_POLL_SECONDS);
    }
    throw new IOException(
        "the class archive for nodes was not created; try: ECHOFIELD_CLASS_ARCHIVE=now "
            + launcher);
  }
}
