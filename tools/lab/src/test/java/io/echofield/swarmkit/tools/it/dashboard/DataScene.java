package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.LabMosquitto;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.it.storage.MountedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * A base and stations that are all real agents. Only {@code ridge} has a link, and a year of a
 * tank. A drive has visited the others: {@code well} has a tank too and a disk that fills, {@code
 * hut} is overdue and has lost files, and tasks wait for some of the rest.
 */
final class DataScene implements AutoCloseable {
  private static final List<String> FURTHER = List.of("buoy-", "barn-", "mast-");

  private final Lab lab;
  private final Path folder;
  private final LabMosquitto sensors;
  private final OrderedFleet fleet;
  private final MountedDisk card;
  private int stations;

  DataScene(Lab lab) throws Exception {
    this.lab = lab;
    folder = lab.folder();
    Files.createDirectories(folder.resolve("drive/echofield"));
    sensors = new LabMosquitto(lab, "sensors");
    publish("sensors/tank", "60");
    fleet =
        new OrderedFleet(
            folder, 1, "collected: {folder: '%s'}\n".formatted(folder.resolve("home")));
    card = MountedDisk.inMemory(fleet.file("well", "camera"), 40);
  }

  OrderedFleet fleet() {
    return fleet;
  }

  /** Adds stations until there are so many, and brings the drive home. */
  void grow(int size) throws Exception {
    for (; stations < size; stations++) {
      switch (stations) {
        case 0 -> addRidge();
        case 1 -> addWell();
        case 2 -> addHut();
        default -> addFurther(FURTHER.get(stations % FURTHER.size()) + (stations + 1));
      }
    }
    plugIn(BASE);
    assertThat(fleet.ask("file.list", Map.of()).docs("sources")).hasSize(size + 1);
  }

  private void addRidge() throws Exception {
    LevelHistory.write(fleet.file("ridge", "data"), 365, 0, 29);
    takePictures("ridge", 45, 20_000);
    fleet.join(
        "ridge",
        "collect: [%s, {topics: [sensors/#], broker: '%s'}]\n"
            .formatted(camera("ridge"), broker()));
    fleet.addChecks("ridge", tank());
    fleet.start("ridge");
    await("ridge's year is at home", OrderedFleet.TIMEOUT)
        .until(() ->
            fleet
                .ask(
                    "health.history",
                    Map.of("node", "ridge", "since_s", 364 * 86_400, "wait_s", 30))
                .docs("missing")
                .isEmpty());
    for (int i = 0; i < 20; i++) {
      publish("sensors/rain", "0." + i);
    }
  }

  private void addWell() throws Exception {
    LevelHistory.write(fleet.file("well", "data"), 70, 0, 0);
    takePictures("well", 20, 250_000);
    join("well", "presence: 30d\n");
    fleet.addChecks("well", tank());
    fleet.start("well");
    await("well has measured", OrderedFleet.TIMEOUT)
        .until(() -> fleet.type("well", "health show", Optional.empty()).out().contains("60 cm"));
    plugIn("well");
    fleet.stop("well");
  }

  private void addHut() throws Exception {
    takePictures("hut", 30, 50_000);
    join("hut", "presence: 10s\n");
    fleet.start("hut");
    awaitListed("hut", "\"oldest_age_s\":([3-9]|\\d\\d)");
    for (String picture : List.of("1-0.jpg", "2-0.jpg")) {
      Files.delete(fleet.file("hut", "camera").resolve(picture));
    }
    awaitListed("hut", "\"lost_files\":2");
    plugIn("hut");
    fleet.stop("hut");
  }

  private void addFurther(String name) throws Exception {
    takePictures(name, 5 + stations % 50, 2_000);
    join(name, stations % 45 == 4 ? "" : "presence: 30d\n");
    fleet.start(name);
    plugIn(name);
    fleet.stop(name);
    if (stations % 20 == 0) {
      fleet.ask("task.add", Map.of("action", "update-maps", "on", name, "unchecked", true));
    }
  }

  private void join(String name, String config) throws Exception {
    String alone = "{name: alone, files: '%s'}".formatted(fleet.file(name, "alone"));
    fleet.join(name, config + "collect: [%s]\n".formatted(camera(name)), alone);
  }

  private void awaitListed(String name, String regex) {
    await(name + " lists " + regex, OrderedFleet.TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .until(
            () -> fleet.type(name, "file list -o json", Optional.empty()).out(),
            Pattern.compile(regex).asPredicate());
  }

  private void plugIn(String name) {
    for (String line :
        List.of(
            "sync inbox " + folder.resolve("drive"), "sync inbox --wait", "link remove drive")) {
      Lab.Result typed = fleet.type(name, line, Optional.empty());
      assertThat(typed.exit()).as("%s", typed).isZero();
    }
  }

  private String camera(String name) {
    return "{folder: '%s', settle: 1s}".formatted(fleet.file(name, "camera"));
  }

  private String broker() {
    return "mqtt://127.0.0.1:" + sensors.port();
  }

  private String tank() {
    return "mqtt: {tank: {topic: sensors/tank, unit: cm, critical: below 10, broker: '%s'}}"
        .formatted(broker());
  }

  /** Writes up to six pictures for each of the last days. Every seventh station has a gap. */
  private void takePictures(String name, int days, int bytes) throws IOException {
    Path camera = Files.createDirectories(fleet.file(name, "camera"));
    Random random = new Random(stations);
    Instant now = Instant.now();
    for (int day = 0; day < days; day++) {
      boolean isGap = stations % 7 == 2 && day >= 8 && day < 11;
      for (int i = isGap ? -1 : 2 + random.nextInt(4); i >= 0; i--) {
        byte[] content = new byte[bytes];
        random.nextBytes(content);
        Files.setLastModifiedTime(
            Files.write(camera.resolve(day + "-" + i + ".jpg"), content),
            FileTime.from(now.minus(Duration.ofDays(day)).minusSeconds(60L * (i + 1))));
      }
    }
  }

  private void publish(String topic, String value) throws Exception {
    List<String> command =
        List.of(
            "mosquitto_pub", "-p", "" + sensors.port(), "-q", "1", "-r", "-t", topic, "-m", value);
    assertThat(lab.runProgram(command).exit()).isZero();
  }

  @Override
  public void close() throws IOException {
    fleet.close();
    try {
      card.unmount();
    } catch (Exception e) {
      throw new IOException(e);
    }
  }
}
