package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.MachineBrokers;
import io.echofield.swarmkit.link.mqtt.BrokerMessage;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.link.mqtt.OrderedPublisher;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The devices of the node that is disconnected: a tank's sensor, which publishes on that node's
 * broker, and a camera, which writes files. They know nothing of the swarm. Thread-safe.
 */
final class DemoStation implements AutoCloseable {
  static final String SENSOR_SOURCE = "sensors";
  static final String CAMERA_SOURCE = "camera";
  static final String ACCOUNT = "tank";
  static final String TOPIC = SENSOR_SOURCE + "/tank";

  /** The node's item of {@code health.checks}, which shows the level in the dashboard. */
  static final String CHECK = "    mqtt: {tank: {topic: " + TOPIC + ", unit: cm}}\n";

  static final int TANK_HEIGHT_CM = 100;

  private static final long MESSAGE_INTERVAL_MILLIS = 500;
  private static final int MESSAGES_PER_PICTURE = 4;

  /** The tank fills and empties once during so many messages. */
  private static final int MESSAGES_PER_WAVE = 32;

  /** The camera stops after so many pictures, because a demo may run for days. */
  private static final int PICTURES_MAX = 1_000;

  private static final long STOP_MILLIS_MAX = 2_000;

  private final Path cameraFolder;
  private final AtomicInteger messages = new AtomicInteger();
  private final AtomicInteger pictures = new AtomicInteger();
  private volatile Thread devices;

  /** Numbers of sensor messages and pictures. */
  record Counts(int messages, int pictures) {
    boolean covers(Counts other) {
      return messages >= other.messages && pictures >= other.pictures;
    }
  }

  DemoStation(Path parent) throws IOException {
    cameraFolder = Files.createDirectories(parent.resolve(CAMERA_SOURCE));
  }

  /** Returns the node's setting {@code collect}. */
  String sources() {
    return """
    collect:
      - {name: %s, topics: [%s]}
      - {name: %s, folder: "%s", settle: 1s}
    """
        .formatted(SENSOR_SOURCE, TOPIC, CAMERA_SOURCE, cameraFolder);
  }

  /** Switches both devices on. The sensor logs in as {@link #ACCOUNT}. */
  void start(int brokerPort, String password) {
    MqttLinkSettings broker =
        MqttLinkSettings.of(new LinkName(ACCOUNT), "127.0.0.1", brokerPort, DemoSwarm.SWARM)
            .withUser(ACCOUNT, password::toCharArray);
    devices = Daemons.start("devices", () -> run(broker));
  }

  /** Returns the messages that the node's broker has acknowledged, and the pictures taken. */
  Counts produced() {
    return new Counts(messages.get(), pictures.get());
  }

  private void run(MqttLinkSettings broker) {
    try (OrderedPublisher sensor =
        OrderedPublisher.start(broker, ACCOUNT, MachineBrokers.EMBEDDED_TOPIC_BYTES_MAX)) {
      for (long step = 0; ; step++) {
        double wave = Math.sin(2 * Math.PI * step / MESSAGES_PER_WAVE);
        long level = Math.round(TANK_HEIGHT_CM * (0.55 + 0.4 * wave));
        Bytes payload = Bytes.copyOf(Long.toString(level).getBytes(StandardCharsets.UTF_8));
        BrokerMessage message = new BrokerMessage(TOPIC, payload, false, List.of());
        messages.addAndGet(sensor.publish(List.of(message)).count());
        if (step % MESSAGES_PER_PICTURE == 0 && pictures.get() < PICTURES_MAX) {
          takePicture(level);
        }
        Thread.sleep(MESSAGE_INTERVAL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The demo has ended.
    }
  }

  private void takePicture(long level) {
    String picture =
        Texts.format(
            """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 60 %1$d">
            <rect y="%2$d" width="60" height="%3$d" fill="steelblue"/>
            <rect width="60" height="%1$d" fill="none" stroke="grey"/>
            </svg>
            """,
            TANK_HEIGHT_CM, TANK_HEIGHT_CM - level, level);
    Path file = cameraFolder.resolve(Texts.format("tank-%04d.svg", pictures.get() + 1));
    try {
      Files.writeString(file, picture);
      pictures.incrementAndGet();
    } catch (IOException e) {
      // The disk is full. The picture is not counted, and the camera tries again.
    }
  }

  @Override
  public void close() {
    Thread running = devices;
    if (running != null) {
      running.interrupt();
      Daemons.awaitEnd(running, STOP_MILLIS_MAX);
    }
  }
}
