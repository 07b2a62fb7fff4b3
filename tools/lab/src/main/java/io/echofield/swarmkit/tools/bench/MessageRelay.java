package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.PlainMqtt;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** A program that forwards {@code sensors/#} from a station's broker to a base, through a proxy. */
interface MessageRelay extends AutoCloseable {
  /** Starts both ends, and waits until the station takes messages. */
  void start() throws IOException, InterruptedException;

  PlainMqtt connectSensor() throws IOException;

  /** Waits until the newest message on the base meets a condition. */
  void awaitArrival(Predicate<PlainMqtt.Message> condition)
      throws IOException, InterruptedException;

  /** Returns the messages on the base, with the topics that they had on the station. */
  List<PlainMqtt.Message> arrivals() throws IOException;

  TcpProxy proxy();

  /** Kills the relay with SIGKILL, starts it again, and waits until a sensor can connect. */
  void killAndRestart() throws IOException, InterruptedException;

  /** Returns how many bytes the station has written to its disk, summed over restarts. */
  long writtenBytes() throws IOException;

  @Override
  void close() throws IOException;
}
