package io.echofield.swarmkit.machine;

import java.io.IOException;

/** A file operation that may fail, for example on a full disk or without permission. */
public interface FileStep {
  void run() throws IOException;
}
