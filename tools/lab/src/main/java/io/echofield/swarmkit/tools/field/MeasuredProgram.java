package io.echofield.swarmkit.tools.field;

import java.io.IOException;

/** A running program whose use of CPU and RAM can be read. */
public interface MeasuredProgram extends AutoCloseable {
  /** CPU time so far, with threads that have ended; in steps of 10 ms. */
  long cpuNanos() throws IOException;

  /** Current resident memory in bytes. */
  long residentBytes() throws IOException;

  @Override
  void close();
}
