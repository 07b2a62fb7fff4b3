package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.measure.Measurement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The two ends of a program that sends a station's folder to a base through a proxy. */
interface Collector extends AutoCloseable {
  /** Starts both ends. */
  interface Factory {
    /**
     * Returns when both ends are ready.
     *
     * @param home receives the files of both ends
     * @param source the empty folder to send
     */
    Collector start(Path home, Path source) throws IOException, InterruptedException;
  }

  /** The CPU time of both ends. */
  record CpuTime(long stationNanos, long baseNanos) {}

  TcpProxy proxy();

  /** Returns the folder in which the files arrive. */
  Path target();

  /** Whether the station deletes what it has sent. */
  default boolean deletes() {
    return true;
  }

  /** Starts sending, unless the program watches the folder. */
  default void send() throws IOException, InterruptedException {}

  /** Waits for messages that follow the last file. */
  default void finish() throws IOException, InterruptedException {}

  /** Returns the RAM of EchoField's processes; {@code when} ends the names of the metrics. */
  default List<Measurement> memory(String when) throws IOException {
    return List.of();
  }

  /**
   * Returns the CPU time so far. Call it often, so that it includes short-lived processes.
   *
   * @throws IOException if an end has failed
   */
  CpuTime sampleCpu() throws IOException, InterruptedException;

  @Override
  void close();
}
