package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.time.Spans;
import java.nio.file.Path;

/** The method used to test that a service is working. */
public interface ServiceProbe {
  /** Returns the probe as it is written in the configuration. */
  String text();

  /** Requires only that the service has a running process. */
  record Running() implements ServiceProbe {
    @Override
    public String text() {
      return "running";
    }
  }

  /** Requires that a port accepts connections, or that a URL returns a status from 200 to 399. */
  record Answer(Target target) implements ServiceProbe {
    @Override
    public String text() {
      return target.text();
    }
  }

  /**
   * The service writes to a file at least once every {@code withinMillis}.
   *
   * @param file an absolute path. If no such file exists, {@code *} and {@code ?} are wildcards,
   *     and the newest match is used
   */
  record WrittenFile(Path file, long withinMillis) implements ServiceProbe {
    @Override
    public String text() {
      return file + " within " + Spans.exact(withinMillis);
    }
  }
}
