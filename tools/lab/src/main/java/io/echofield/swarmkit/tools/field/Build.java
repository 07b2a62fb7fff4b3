package io.echofield.swarmkit.tools.field;

import io.echofield.swarmkit.tools.measure.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A distribution whose agents are measured.
 *
 * @param side its name in results
 */
public record Build(String side, Path launcher) {
  /** Names the folder of another distribution, which is then measured in turn with this one. */
  public static final String EARLIER_VARIABLE = "ECHOFIELD_EARLIER";

  public static final String EARLIER = "earlier build";

  /** Returns the running distribution. */
  public static Build own() throws IOException {
    return new Build(Trial.OURS, FieldSwarm.program());
  }

  /** Returns the running distribution, and the earlier one if the environment names one. */
  public static List<Build> all() throws IOException {
    String home = System.getenv().getOrDefault(EARLIER_VARIABLE, "");
    if (home.isEmpty()) {
      return List.of(own());
    }
    Path launcher = Path.of(home, "bin/echofield").toAbsolutePath();
    if (!Files.isExecutable(launcher)) {
      throw new IOException(
          EARLIER_VARIABLE + " must name a folder with bin/echofield, such as tools/target/dist");
    }
    return List.of(own(), new Build(EARLIER, launcher));
  }
}
