package io.echofield.swarmkit.machine;

import java.io.IOException;

/** A step that a full disk or a missing permission may prevent. */
public interface FileStep {
  void run() throws IOException;
}
