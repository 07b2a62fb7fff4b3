package io.echofield.swarmkit.tools.it.collect;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A station without any link to the base. Its van is switched off on each journey. */
@Needs.Time
class CarryIT {
  private static final String STATION = "station";
  private static final String VAN = "van";
  private static final String MARK = "not for the finder";

  @TempDir Path folder;
  private OrderedFleet fleet;
  private int stationPort;

  @BeforeEach
  void startFleet() throws Exception {
    stationPort = FreePort.find();
    fleet =
        new OrderedFleet(folder, 2, "collected: {folder: '" + folder.resolve("collected") + "'}\n");
    fleet.join(VAN, "accept: {carry: 20MB}\n");
    fleet.join(
        STATION,
        """
        http: {links: '127.0.0.1:%s'}
        accept: {scripts: true, files: ['%s']}
        collect: [{folder: '%s', settle: 1s, delete: 1s}]
        """
            .formatted(
                stationPort,
                Files.createDirectory(folder.resolve("maps")),
                Files.createDirectory(folder.resolve("camera"))),
        "");
    write("camera/1.jpg", 900_000);
    write("maps/survey.csv", 200_000);
    fleet.start(STATION);
  }

  @AfterEach
  void stopFleet() {
    fleet.close();
  }

  @Test
  @Gate
  @Shows({"Y-20", "Y-21", "Y-23", "Y-24", "Y-25", "Y-26", "Y-27"})
  void aVanCarriesInBothDirectionsAndEndsEmpty() throws Exception {
    fleet.start(VAN);
    String put = put("new.tar", 300_000, " --via van");
    String get = get("maps/survey.csv");
    await("the van has the put and knows the fetch", TIMEOUT)
        .until(() -> bytesOnVan() > 300_000 && status(VAN, get).equals("open"));

    driveTo(stationPort);
    awaitCopy("new.tar", "maps/new.tar");
    await("the van has both files and the result", TIMEOUT)
        .until(() ->
            bytesOnVan() > 1_100_000
                && bytesOnVan() < 1_200_000
                && status(VAN, put).equals("done"));

    driveTo(fleet.port());
    awaitCopy("camera/1.jpg", "collected/station/camera/1.jpg");
    awaitFetched(get, "maps/survey.csv");
    assertThat(status(BASE, put)).isEqualTo("done");
    await("the base knows the station's healthy disk and its consent", TIMEOUT)
        .until(() ->
            fleet.ask("node.list", Map.of()).docs("nodes").stream()
                .filter(row -> row.text("node").equals(STATION))
                .anyMatch(row ->
                    row.doc("readings").fields().containsKey("disk_pct")
                        && row.fields().containsKey("accepts")));
    String second = put("second.tar", 100_000, "");
    await("the van has the put and two receipts", TIMEOUT)
        .until(() ->
            withoutHealth(parcels(vanFolder())).size() == 3
                && bytesOnVan() / 100_000 == 1
                && status(VAN, second).equals("open"));

    exchangeParcels(stationPort);
    awaitCopy("second.tar", "maps/second.tar");
    await("the van has the results", TIMEOUT)
        .until(() -> status(VAN, get).equals("done") && status(VAN, second).equals("done"));

    assertThat(folder.resolve("camera/1.jpg")).as("after the first receipt").exists();

    exchangeParcels(fleet.port());
    exchangeParcels(stationPort);
    assertThat(folder.resolve("camera")).isEmptyDirectory();

    driveTo(fleet.port());
    await("the van is empty", TIMEOUT).until(() -> parcels(vanFolder()).isEmpty());
  }

  @Test
  @Shows("Y-22")
  void aDriveDoesTheSameAcrossAKeyChangeAndShowsItsFinderNothing() throws Exception {
    for (String machine : List.of(BASE, STATION)) {
      fleet.type(
          machine,
          "sync inbox " + Files.createDirectory(fleet.file(machine, "usb")),
          Optional.empty());
    }
    Files.createDirectory(folder.resolve("drive"));
    await("the picture has settled and is on the drive", TIMEOUT)
        .until(() -> {
          insert(STATION);
          return parcels(folder.resolve("drive")).size() == 3; // With two reports.
        });
    assertThat(fleet.type("swarm remove van --yes").exit()).isZero();
    String put = put("new.tar", 300_000, "");
    String cancelled = put("wrong.tar", 300_001, "");
    String get = get("maps/survey.csv");

    insert(BASE);
    assertThat(folder.resolve("collected/station/camera/1.jpg"))
        .hasSameBinaryContentAs(folder.resolve("camera/1.jpg"));
    fleet.ask("task.cancel", Map.of("id", cancelled));
    insert(BASE);
    insert(STATION);
    assertThat(folder.resolve("maps/new.tar")).hasSameBinaryContentAs(folder.resolve("new.tar"));
    assertThat(folder.resolve("maps/wrong.tar")).doesNotExist();
    assertThat(folder.resolve("camera/1.jpg")).as("after the first receipt").exists();

    insert(BASE);
    assertThat(status(BASE, put)).isEqualTo("done");
    awaitFetched(get, "maps/survey.csv");
    insert(STATION);
    assertThat(folder.resolve("camera")).isEmptyDirectory();
    insert(BASE);
    assertThat(status(BASE, get)).isEqualTo("done");
    assertThat(parcels(folder.resolve("drive"))).isEmpty();
  }

  @Test
  void aVansFirstReturnBringsAFullOutputAndAFolder() throws Exception {
    fleet.start(VAN);
    String run = fleet.add("run --on station --no-wait -- seq 100000");
    String get = get("maps");
    await("the van knows both", TIMEOUT).until(() -> status(VAN, get).equals("open"));
    driveTo(stationPort);
    await("the van has the picture, the folder and the output", TIMEOUT)
        .until(() -> bytesOnVan() > 1_300_000 && status(VAN, run).equals("done"));
    driveTo(fleet.port());

    await("the output has arrived", TIMEOUT)
        .until(() -> fleet.type("task output " + run).out().lines().count() == 100_000);
    await("the folder has arrived", TIMEOUT)
        .until(() ->
            fleet.type("task output " + get + " --to " + folder.resolve("fetched")).exit() == 0);
    awaitCopy("maps/survey.csv", "fetched/survey.csv");
  }

  @Test
  void aRemovedVanCarriesNothing() throws Exception {
    fleet.start(VAN);
    put("new.tar", 300_000, " --via van");
    await("the base names the van", TIMEOUT)
        .until(() -> fleet.type("file list").out().contains("on van"));
    fleet.stop(VAN);

    assertThat(fleet.type("swarm remove van --yes").exit()).isZero();

    assertThat(fleet.type("file list").out()).contains("waits for a link or carrier");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rescue", "discard"})
  void theDataOfARemovedStationWaitsForTheOwnersDecision(String decision) throws Exception {
    fleet.start(VAN);
    String get = get("maps/missing");
    await("the van knows the swarm", TIMEOUT).until(() -> status(VAN, get).equals("open"));
    driveTo(stationPort);
    await("the van has the picture", TIMEOUT).until(() -> bytesOnVan() > 900_000);
    assertThat(fleet.type("swarm remove station --yes").exit()).isZero();
    driveTo(fleet.port());
    await("the base asks", TIMEOUT).until(this::asksAboutRemovedStation);
    Path picture = folder.resolve("collected/station/camera/1.jpg");
    assertThat(picture).doesNotExist();

    fleet.stop(BASE);
    Path inbox = Files.createDirectories(folder.resolve("collected/.echofield/station/video"));
    Path incomplete = Files.writeString(inbox.resolve("file.part"), "the first half");
    Path download = Files.writeString(inbox.resolve("piece.part"), "of a forgotten source");
    Path config = fleet.file(BASE, "config.yaml");
    Files.writeString(
        config,
        Files.readString(config)
            .replace("collected: {", "collected: {" + decision + ": station, "));
    fleet.start(BASE);
    await("the van is empty", TIMEOUT).until(() -> parcels(vanFolder()).isEmpty());
    assertThat(Files.exists(picture)).isEqualTo(decision.equals("rescue"));
    assertThat(asksAboutRemovedStation()).isFalse();
    if (decision.equals("discard")) {
      await("no source is listed", TIMEOUT)
          .until(() -> fleet.ask("file.list", Map.of()).docs("sources").isEmpty());
      await("no incomplete file is left", TIMEOUT)
          .until(() -> Files.notExists(incomplete) && Files.notExists(download));
      return;
    }
    assertThat(incomplete).as("another carrier may have the rest").exists();
    await("the picture is counted", TIMEOUT)
        .untilAsserted(() ->
            assertThat(fleet.type("file list").out())
                .containsPattern("station/camera +- .* removed from the swarm")
                .containsPattern("station/camera +1 +900.0 kB .* unknown"));
  }

  private boolean asksAboutRemovedStation() {
    return fleet.type("status -o json").out().contains("collect-from-removed");
  }

  /** Leaves the drive in a machine only until {@code sync inbox} has succeeded. */
  private void insert(String machine) throws IOException {
    Path mounted = Files.move(folder.resolve("drive"), fleet.file(machine, "usb/echofield"));
    await(machine + " has filled the drive", TIMEOUT)
        .until(() -> fleet.type(machine, "sync inbox", Optional.empty()).exit() == 0);
    for (Path parcel : parcels(Files.move(mounted, folder.resolve("drive")))) {
      assertThat(Files.readString(parcel, StandardCharsets.ISO_8859_1))
          .doesNotContain(MARK, "camera", "1.jpg");
    }
  }

  /**
   * Drives on, and waits until the van has only the answer to the camera's report or receipt. The
   * machine may load an outdated answer before it unloads, so only a parcel counts that is stored
   * after the brought one is gone.
   */
  private void exchangeParcels(int port) throws Exception {
    fleet.stop(VAN);
    Set<Path> brought =
        new HashSet<>(select(parcels(vanFolder()), text -> text.contains("sealed/collect.camera")));
    assertThat(brought).isNotEmpty();
    Path store = vanFolder().resolve("parcels");
    Set<Path> later = new HashSet<>();
    try (WatchService watcher = store.getFileSystem().newWatchService()) {
      WatchKey changes = store.register(watcher, ENTRY_CREATE, ENTRY_DELETE);
      arriveAt(port);
      await("the van has the answer", TIMEOUT)
          .until(() -> {
            for (WatchEvent<?> change : changes.pollEvents()) {
              Path parcel = store.resolve(String.valueOf(change.context()));
              if (brought.isEmpty()) {
                later.add(parcel);
              }
              brought.remove(parcel);
            }
            List<Path> now = withoutHealth(parcels(vanFolder()));
            return now.size() == 1 && later.containsAll(now);
          });
    }
  }

  private void driveTo(int port) throws Exception {
    fleet.stop(VAN);
    arriveAt(port);
  }

  private void arriveAt(int port) throws Exception {
    Path config = fleet.file(VAN, "config.yaml");
    Files.writeString(
        config, Files.readString(config).replaceFirst("127.0.0.1:[0-9]+", "127.0.0.1:" + port));
    fleet.start(VAN);
  }

  private void write(String path, int bytes) throws IOException {
    Files.writeString(
        folder.resolve(path), (MARK + path).repeat(bytes / MARK.length()).substring(0, bytes));
  }

  private String put(String name, int bytes, String options) throws IOException {
    write(name, bytes);
    fleet.type(
        "file put "
            + folder.resolve(name)
            + " --on station --to "
            + folder.resolve("maps")
            + options);
    return transfer("maps/" + name);
  }

  private String get(String path) {
    fleet.type("file get station " + folder.resolve(path) + " --to " + folder.resolve("fetched"));
    return transfer(path);
  }

  private String transfer(String path) {
    return fleet.ask("file.list", Map.of()).docs("transfers").stream()
        .filter(row -> row.text("subject").endsWith(path))
        .findFirst()
        .orElseThrow()
        .text("id");
  }

  private String status(String machine, String task) {
    ApiAnswer answer = fleet.agent(machine).api().call("task.show", Map.of("id", task));
    return answer.isError() ? "unknown" : AnswerPrinter.check(answer).doc("task").text("status");
  }

  private void awaitCopy(String original, String copy) {
    await(copy + " has arrived", TIMEOUT).until(() -> Files.exists(folder.resolve(copy)));
    assertThat(folder.resolve(copy)).hasSameBinaryContentAs(folder.resolve(original));
  }

  private void awaitFetched(String task, String original) {
    await("the fetched file can be saved", TIMEOUT)
        .until(() ->
            fleet.type("task output " + task + " --to " + folder.resolve("fetched")).exit() == 0);
    assertThat(folder.resolve("fetched")).hasSameBinaryContentAs(folder.resolve(original));
  }

  private Path vanFolder() {
    return fleet.file(VAN, "data/carry/van");
  }

  private long bytesOnVan() throws IOException {
    return parcels(vanFolder()).stream().mapToLong(file -> file.toFile().length()).sum();
  }

  /** When the station adds its health depends on how long it has run. */
  private static List<Path> withoutHealth(List<Path> parcels) throws IOException {
    return select(parcels, text -> !text.contains("sealed/health.report"));
  }

  private static List<Path> select(List<Path> parcels, Predicate<String> content)
      throws IOException {
    List<Path> selected = new ArrayList<>();
    for (Path parcel : parcels) {
      try {
        if (content.test(Files.readString(parcel, StandardCharsets.ISO_8859_1))) {
          selected.add(parcel);
        }
      } catch (NoSuchFileException e) {
        // The van has just deleted it.
      }
    }
    return selected;
  }

  private static List<Path> parcels(Path carrier) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path subfolder : FolderListing.orEmpty(carrier)) {
      if (Files.isDirectory(subfolder)) {
        found.addAll(FolderListing.of(subfolder, "*.parcel"));
      }
    }
    return found;
  }
}
