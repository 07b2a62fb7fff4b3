package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A program that forwards {@code sensors/#} from a station's mosquitto to {@code collected/} on the
 * base's mosquitto, through a proxy.
 */
interface MessageRelay extends AutoCloseable {
  Path home();

  /** Starts the station with its broker, and whatever the base needs beside its own. */
  void start(int stationPort, int basePort) throws IOException, InterruptedException;

  TcpProxy proxy();

  /** Kills all that {@link #start} has started with SIGKILL, and starts it again. */
  void killAndRestart() throws IOException, InterruptedException;

  /** Waits until a restarted station that is cut off takes messages again. */
  default void awaitIntake() throws IOException, InterruptedException {}

  /** Returns how many bytes the station has written to its disk, summed over restarts. */
  long writtenBytes() throws IOException;

  @Override
  void close();
}
