package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.core.time.Spans;
import java.nio.file.Path;

/** How a check recognises that a service does its work. */
public interface ServiceProbe {
  /** Returns the probe as it is written in the configuration. */
  String text();

  /** The service has a process; nothing else is checked. */
  record Running() implements ServiceProbe {
    @Override
    public String text() {
      return "running";
    }
  }

  /** The service answers: a port accepts, or a page is returned with a status from 200 to 399. */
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
