package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A station without a link, its van and the base change between the previous release and today's
 * program during each journey. So each release continues from the other's state, and unloads the
 * parcels and receipts that the other has left on the van and on a drive. Each release also seals
 * for the other.
 */
@Needs.Releases
@Needs.Mosquitto
class DataUnderWayIT extends WithEarlierRelease {
  private static final int SMALL_BYTES = 200_000;

  private static final int NOTE_BYTES = 1_000;

  /** More than the van takes. */
  private static final int LARGE_BYTES = 21_000_000;

  /** Less than any part of a large file, and more than all small files together. */
  private static final int PART_BYTES_MIN = 1_000_000;

  private static final String LOG = "growing.log";

  // How the label of a parcel on a van names its shipment, with or without a seal.
  private static final Pattern CAMERA = Pattern.compile("collect[/.]camera");
  private static final Pattern PUT = Pattern.compile("task[/.]\\p{XDigit}{8}");

  private int basePort;
  private int stationPort;
  private FieldBroker broker;
  private Path program;
  private Lab.Node base;
  private Lab.Node station;
  private List<Path> onVanAtItsStart;
  private final List<String> messages = new ArrayList<>();

  @Test
  @Gate
  void allArrivesOnceAcrossUpgradesAndRollbacks() throws Exception {
    try (FieldBroker started = FieldBroker.mosquitto(folder)) {
      broker = started;
      subscribe();
      createSwarm();
      roundTrip("first", now, then);

      switchTo(now, "");
      insertDrive(base);
      takeFromBase("first.mp4");
      growLog();
      insertDrive(station);
      awaitPut("first-van.tar");
      awaitWaitingMessages(0);
      assertThat(camera("first.mp4")).as("after the first receipt").exists();
      insertDrive(base);
      insertDrive(station);
      awaitDeleted("first.mp4");
      roundTrip("second", then, now);

      switchTo(then, linkTo(basePort));
      takeFromBase("second.mp4");
      awaitPut("second-van.tar");
      awaitDeleted("second.mp4");
      awaitDeleted(LOG);
      takeFromBase(LOG);
      for (String name : List.of("first-renamed.txt", "second-renamed.txt")) {
        awaitDeleted(name);
        takeFromBase(name);
      }
      assertLateCarriersRepeatNothing();
      switchTo(now, linkTo(basePort));
      assertNoLossIsReported();
    }
  }

  /**
   * Ends with a large file half sent in each direction, and with the rest of the station's on the
   * carriers.
   */
  private void roundTrip(String trip, Path homewards, Path outwards) throws Exception {
    loadAtStation(trip);
    switchTo(homewards, "");
    exchangeAtBase(trip);
    switchTo(outwards, "");
    unloadAtStation(trip);
  }

  /**
   * The drive gets one picture and one message. The van gets two of each, and a part of a film.
   * Both get two notes, of which one is then renamed and the other deleted.
   */
  private void loadAtStation(String trip) throws Exception {
    growLog();
    for (String note : notes(trip)) {
      write(camera(note), NOTE_BYTES);
    }
    record(trip + "-drive.jpg", SMALL_BYTES);
    publish();
    awaitWaitingMessages(1);
    await("the picture has settled and is on the drive", Lab.START_MAX)
        .until(() -> {
          insertDrive(station);
          return parcels(folder.resolve("drive")).stream()
              .anyMatch(parcel -> parcel.toFile().length() > SMALL_BYTES);
        });

    record(trip + "-van.jpg", SMALL_BYTES);
    publish();
    awaitWaitingMessages(2);
    Lab.Node van = startVanAt(stationPort);
    awaitLoaded(CAMERA, 2 * SMALL_BYTES);
    record(trip + ".mp4", LARGE_BYTES);
    awaitLoaded(CAMERA, PART_BYTES_MIN);
    van.stop();
    String renamed = trip + "-renamed.txt";
    Files.copy(Files.move(camera(trip + "-draft.txt"), camera(renamed)), original(renamed));
    Files.delete(camera(trip + "-cleaned.txt"));
    publish();
    awaitWaitingMessages(3);
  }

  private static List<String> notes(String trip) {
    return List.of(trip + "-draft.txt", trip + "-cleaned.txt");
  }

  /** Each carrier delivers, and gets receipts and a put. */
  private void exchangeAtBase(String trip) throws Exception {
    put(trip + "-drive.tar", SMALL_BYTES);
    insertDrive(base);
    takeFromBase(trip + "-drive.jpg");
    for (String note : notes(trip)) {
      write(original(note), NOTE_BYTES);
      takeFromBase(note);
    }
    awaitMessagesExceptLast(2);

    Lab.Node van = startVanAt(basePort);
    takeFromBase(trip + "-van.jpg");
    awaitMessagesExceptLast(1);
    awaitUnloaded(CAMERA);
    assertThat(collected(trip + ".mp4")).doesNotExist();
    put(trip + "-van.tar", LARGE_BYTES);
    awaitLoaded(PUT, PART_BYTES_MIN);
    awaitEqual(base, van);
    van.stop();
    assertLoadIsSealed();
  }

  /** Each receipt releases what its carrier has delivered, and no more. */
  private void unloadAtStation(String trip) throws Exception {
    growLog();
    awaitWaitingMessages(3);
    assertThat(camera(trip + "-drive.jpg")).exists();
    long waitingBytes = waitingCameraBytes();
    insertDrive(station);
    awaitPut(trip + "-drive.tar");
    awaitConfirmed(trip + "-drive.jpg", waitingBytes - SMALL_BYTES);
    awaitWaitingMessages(2);
    assertThat(camera(trip + "-van.jpg")).exists();

    Lab.Node van = startVanAt(stationPort);
    awaitConfirmed(trip + "-van.jpg", waitingBytes - 2 * SMALL_BYTES);
    awaitWaitingMessages(1);
    awaitUnloaded(PUT);
    awaitLoaded(CAMERA, PART_BYTES_MIN);
    van.stop();
    assertLoadIsSealed();
    assertThat(folder.resolve("maps/" + trip + "-van.tar")).doesNotExist();
  }

  private void assertLateCarriersRepeatNothing() throws Exception {
    insertDrive(base);
    Lab.Node van = startVanAt(basePort);
    awaitUnloaded(CAMERA);
    van.stop();
    publish();
    awaitMessagesExceptLast(0);
    await(Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(base.ask("file.list", Map.of()).docs("transfers"))
                .extracting(row -> row.text("status"))
                .containsExactly("done", "done", "done", "done"));
    assertThat(collected("")).isEmptyDirectory();
    assertThat(camera("")).isEmptyDirectory();
    assertThat(folder.resolve("maps")).isEmptyDirectory();
  }

  /** The deletion of one more picture shows that the base has a report of this run. */
  private void assertNoLossIsReported() throws Exception {
    record("last.jpg", SMALL_BYTES);
    awaitDeleted("last.jpg");
    for (Lab.Node node : List.of(station, base)) {
      await(Lab.START_MAX)
          .untilAsserted(() ->
              assertThat(node.ask("file.list", Map.of()).docs("sources"))
                  .filteredOn(row -> row.text("source").equals("camera"))
                  .extracting(row -> row.text("text"))
                  .containsExactly("up to date"));
    }
    publish();
    await(Lab.START_MAX)
        .untilAsserted(() -> assertThat(storedMessages()).contains(messages.getLast()));
    assertThat(storedMessages()).containsExactlyInAnyOrderElementsOf(messages);
    assertThat(base.ask("file.list", Map.of()).docs("sources")).noneMatch(row -> row.has("losses"));
  }

  private List<String> storedMessages() throws IOException {
    List<String> payloads = new ArrayList<>();
    for (Path file : FolderListing.orEmpty(folder.resolve("collected/station/sensors"))) {
      Pattern.compile("level-[0-9]+")
          .matcher(Files.readString(file))
          .results()
          .forEach(found -> payloads.add(found.group()));
    }
    return payloads;
  }

  private void createSwarm() throws Exception {
    for (String name :
        List.of("originals", "camera", "maps", "archive", "drive", "base-usb", "station-usb")) {
      Files.createDirectory(folder.resolve(name));
    }
    Files.createFile(camera(LOG));
    growLog();
    basePort = FreePort.find();
    stationPort = FreePort.find();
    program = then;
    startBaseAndStation("");
    base.ask("swarm.create", Map.of("title", "Sea", "no_broker", true));
    Lab.Node van = startMachine(program, "van", "");
    for (Lab.Node node : List.of(van, station)) {
      String membership =
          base.ask("swarm.invite", Map.of("node", node.name(), "offline", true)).text("membership");
      node.ask("join", Map.of("membership", membership));
    }
    van.stop();
    skipFirstWaitOfVan();
    for (Lab.Node node : List.of(base, station)) {
      type(now, "sync inbox " + folder.resolve(node.name() + "-usb") + " -n " + node.name());
    }
  }

  private void switchTo(Path next, String stationLinks) throws Exception {
    station.stop();
    base.stop();
    assertNoFileIsLost();
    program = next;
    startBaseAndStation(stationLinks);
  }

  private void startBaseAndStation(String stationLinks) throws IOException {
    Supplier<Lab.Node> starting =
        launchMachine(
            program,
            "station",
            """
            http: {links: '127.0.0.1:%s'}
            accept: {files: ['%s']}
            collect:
              - {folder: '%s', settle: 1s, delete: 1s}
              - {topics: [sensors/#], broker: 'mqtt://127.0.0.1:%s'}
            """
                    .formatted(stationPort, folder.resolve("maps"), camera(""), broker.port())
                + stationLinks);
    base =
        startMachine(
            program,
            "base",
            """
            http: {links: '127.0.0.1:%s'}
            links: [{name: hub, mqtt: 'mqtt://127.0.0.1:%s'}]
            collected: {broker: hub, folder: '%s'}
            """
                .formatted(basePort, broker.port(), folder.resolve("collected")));
    station = starting.get();
  }

  private Lab.Node startVanAt(int port) throws IOException {
    onVanAtItsStart = onVan();
    return startMachine(program, "van", "accept: {carry: 20MB}\n" + linkTo(port));
  }

  private static String linkTo(int port) {
    return "links: [{name: near, http: 'http://127.0.0.1:" + port + "'}]\n";
  }

  private void insertDrive(Lab.Node node) throws IOException {
    Path mounted =
        Files.move(folder.resolve("drive"), folder.resolve(node.name() + "-usb/echofield"));
    await(node.name() + " has filled the drive", Lab.START_MAX)
        .until(() -> lab.run("sync", "inbox", "-n", node.name()), result -> result.exit() == 0);
    Files.move(mounted, folder.resolve("drive"));
  }

  private void awaitLoaded(Pattern shipment, int bytesMin) {
    await("the van has loaded " + bytesMin + " bytes of " + shipment, Lab.START_MAX)
        .ignoreException(NoSuchFileException.class)
        .until(() -> bytesOf(shipment, loadedAtThisStop()) >= bytesMin);
  }

  private void awaitUnloaded(Pattern shipment) {
    await("the van has no part of a large file in " + shipment, Lab.START_MAX)
        .ignoreException(NoSuchFileException.class)
        .until(() -> bytesOf(shipment, onVan()) < PART_BYTES_MIN);
  }

  /** Without a seal, a parcel would show the lines of {@link #write}. */
  private void assertLoadIsSealed() throws IOException {
    for (Path parcel : loadedAtThisStop()) {
      assertThat(endOf(parcel)).contains("sealed/").doesNotContainPattern("[0-9] of \\S+\n");
    }
  }

  private List<Path> loadedAtThisStop() throws IOException {
    return onVan().stream().filter(parcel -> !onVanAtItsStart.contains(parcel)).toList();
  }

  private List<Path> onVan() throws IOException {
    return parcels(lab.data("van").resolve("carry/van"));
  }

  private static List<Path> parcels(Path carrier) throws IOException {
    List<Path> parcels = new ArrayList<>();
    for (Path subfolder : FolderListing.orEmpty(carrier)) {
      if (Files.isDirectory(subfolder)) {
        parcels.addAll(FolderListing.of(subfolder, "*.parcel"));
      }
    }
    return parcels;
  }

  private static long bytesOf(Pattern shipment, List<Path> parcels) throws IOException {
    long bytes = 0;
    for (Path parcel : parcels) {
      bytes += shipment.matcher(endOf(parcel)).find() ? Files.size(parcel) : 0;
    }
    return bytes;
  }

  /** Returns the last of a parcel's content, and its label. */
  private static String endOf(Path parcel) throws IOException {
    try (InputStream in = Files.newInputStream(parcel)) {
      in.skipNBytes(Math.max(0, Files.size(parcel) - 20_000));
      return new String(in.readAllBytes(), ISO_8859_1);
    }
  }

  private static Path write(Path file, int bytes) throws IOException {
    String suffix = " of " + file.getFileName() + "\n";
    try (Writer out = Files.newBufferedWriter(file)) {
      for (int at = 0; at < bytes; ) {
        String line = at + suffix;
        out.write(line);
        at += line.length();
      }
    }
    return file;
  }

  /** Returns the test's own copy of a file of the camera. */
  private Path original(String name) {
    return folder.resolve("originals").resolve(name);
  }

  private Path camera(String name) {
    return folder.resolve("camera").resolve(name);
  }

  private Path collected(String name) {
    return folder.resolve("collected/station/camera").resolve(name);
  }

  private void record(String name, int bytes) throws IOException {
    Files.move(Files.copy(write(original(name), bytes), folder.resolve(name)), camera(name));
  }

  /** The log grows before each receipt comes, so it must never be deleted. This fails if it was. */
  private void growLog() throws IOException {
    String line = "after " + Files.size(camera(LOG)) + " bytes\n";
    Files.writeString(camera(LOG), line, StandardOpenOption.APPEND);
    Files.writeString(original(LOG), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Moves a collected file away, so that it would show if it came again. */
  private void takeFromBase(String name) throws IOException {
    await(name + " is on the base", Lab.START_MAX).until(() -> Files.exists(collected(name)));
    Files.move(collected(name), folder.resolve("archive").resolve(name));
  }

  private void assertNoFileIsLost() throws IOException {
    for (Path original : FolderListing.of(original(""))) {
      String name = original.getFileName().toString();
      Path kept =
          Stream.of(folder.resolve("archive").resolve(name), camera(name))
              .filter(Files::exists)
              .findFirst()
              .orElse(collected(name));
      assertThat(Files.mismatch(kept, original)).as(name).isEqualTo(-1);
    }
  }

  /** A file is deleted only on its second receipt. */
  private void awaitConfirmed(String name, long waitingBytesMax) {
    await(name + " is confirmed", Lab.START_MAX)
        .until(() -> waitingCameraBytes() <= waitingBytesMax);
    assertThat(camera(name)).exists();
  }

  private long waitingCameraBytes() throws IOException {
    return station.ask("file.list", Map.of()).docs("sources").stream()
        .filter(row -> row.text("source").equals("camera"))
        .mapToLong(row -> row.number("waiting_bytes"))
        .sum();
  }

  private void awaitDeleted(String name) {
    await(name + " is deleted", Lab.START_MAX).until(() -> Files.notExists(camera(name)));
  }

  private void put(String name, int bytes) throws Exception {
    Path file = write(folder.resolve(name), bytes);
    type(now, "file put " + file + " --on station --to " + folder.resolve("maps") + " -n base");
  }

  /** Deletes the copy afterwards, so that it would show if it came again. */
  private void awaitPut(String name) throws IOException {
    await(name + " is on the station", Lab.START_MAX)
        .until(() ->
            station.ask("file.list", Map.of()).docs("transfers").stream()
                .anyMatch(row ->
                    row.text("subject").endsWith(name) && row.text("status").equals("done")));
    Path copy = folder.resolve("maps").resolve(name);
    assertThat(Files.mismatch(copy, folder.resolve(name))).as(name).isEqualTo(-1);
    Files.delete(copy);
  }

  /** The first command creates the session, so the second misses nothing while it starts. */
  private void subscribe() throws Exception {
    String line = "mosquitto_sub -h 127.0.0.1 -c -i reader -q 1 -t collected/# -p " + broker.port();
    assertThat(lab.runProgram(List.of((line + " -E").split(" "))).exit()).isZero();
    var _ =
        lab.start(
            List.of(line.split(" ")), folder.resolve("messages"), folder.resolve("reader.log"));
  }

  /** The message is retained, so a station that forgot its subscription would collect it again. */
  private void publish() throws Exception {
    String message = "level-" + messages.size();
    String line =
        "mosquitto_pub -h 127.0.0.1 -r -q 1 -t sensors/tank -m " + message + " -p " + broker.port();
    assertThat(lab.runProgram(List.of(line.split(" "))).exit()).isZero();
    messages.add(message);
  }

  private void awaitWaitingMessages(long count) {
    await(Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(station.ask("file.list", Map.of()).docs("sources"))
                .anyMatch(
                    row -> row.has("waiting_messages") && row.number("waiting_messages") == count));
  }

  private void awaitMessagesExceptLast(int count) {
    await(Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(Files.readAllLines(folder.resolve("messages")))
                .isEqualTo(messages.subList(0, messages.size() - count)));
  }
}
