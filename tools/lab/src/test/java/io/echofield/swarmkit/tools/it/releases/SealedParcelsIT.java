package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One release seals for the other, and the van is searched on its way home. */
@Needs.Releases
class SealedParcelsIT extends WithEarlierRelease {
  private static final String CONTENT = "an eagle on its nest\n";

  private final int basePort = FreePort.find();
  private final int stationPort = FreePort.find();
  private Path vanProgram;

  SealedParcelsIT() throws IOException {}

  @ParameterizedTest(name = "the station has the earlier release: {0}")
  @ValueSource(booleans = {false, true})
  @Shows({"Y-32", "Y-33"})
  void aVanRevealsNothingAndEitherReleaseOpensItsParcels(boolean isStationEarlier)
      throws Exception {
    Path stationProgram = isStationEarlier ? then : now;
    vanProgram = isStationEarlier ? now : then;
    Files.createDirectory(folder.resolve("camera"));
    Lab.Node base = startBase(vanProgram);
    base.ask("swarm.create", Map.of("title", "Sea", "no_broker", true));
    Lab.Node station =
        startMachine(
            stationProgram,
            "station",
            "http: {links: '127.0.0.1:%s'}\ncollect: [{folder: '%s', settle: 1s}]\n"
                .formatted(stationPort, folder.resolve("camera")));
    Lab.Node van = startMachine(vanProgram, "van", "");
    for (Lab.Node node : List.of(van, station)) {
      String membership =
          base.ask("swarm.invite", Map.of("node", node.name(), "offline", true)).text("membership");
      node.ask("join", Map.of("membership", membership));
    }
    van.stop();
    skipFirstWaitOfVan();
    sync(base, basePort);
    sync(station, stationPort);

    load("first.jpg", 1);
    assertThat(loot()).doesNotContain("first.jpg", CONTENT);
    deliver("first.jpg");

    load("second.jpg", 3);
    assertThat(loot()).doesNotContain("second.jpg", CONTENT);
    base.stop();
    var _ = startBase(stationProgram);
    deliver("second.jpg");
  }

  private void sync(Lab.Node other, int port) throws Exception {
    Lab.Node van = startVanAt(port);
    awaitEqual(other, van);
    van.stop();
  }

  private void load(String name, int megabytes) throws Exception {
    Files.writeString(
        folder.resolve("camera").resolve(name),
        CONTENT.repeat(1 + megabytes * 1_000_000 / CONTENT.length()));
    Lab.Node van = startVanAt(stationPort);
    await("the van has " + name, Lab.START_MAX).until(() -> parcelsOf(megabytes) == 1);
    van.stop();
  }

  private void deliver(String name) throws Exception {
    Path home = folder.resolve("collected/station/camera").resolve(name);
    Lab.Node van = startVanAt(basePort);
    await(name + " is at home", Lab.START_MAX).until(() -> Files.exists(home));
    van.stop();
    assertThat(home).hasSameBinaryContentAs(folder.resolve("camera").resolve(name));
  }

  /** Counts the van's parcels of a size. */
  private long parcelsOf(int megabytes) {
    return Stream.ofNullable(lab.data("van").resolve("carry/van/parcels").toFile().listFiles())
        .flatMap(Stream::of)
        .filter(file -> file.length() / 1_000_000 == megabytes)
        .count();
  }

  /** Returns all files of the stopped van. */
  private String loot() throws IOException {
    StringBuilder loot = new StringBuilder();
    try (Stream<Path> files = Files.walk(lab.data("van"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        loot.append(Files.readString(file, ISO_8859_1));
      }
    }
    return loot.toString();
  }

  private Lab.Node startBase(Path program) throws IOException {
    return startMachine(
        program,
        "base",
        "http: {links: '127.0.0.1:%s'}\ncollected: {folder: '%s'}\n"
            .formatted(basePort, folder.resolve("collected")));
  }

  private Lab.Node startVanAt(int port) throws IOException {
    return startMachine(
        vanProgram,
        "van",
        "accept: {carry: 20MB}\nlinks: [{name: near, http: 'http://127.0.0.1:" + port + "'}]\n");
  }
}
