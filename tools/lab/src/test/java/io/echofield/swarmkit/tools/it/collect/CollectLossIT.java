package io.echofield.swarmkit.tools.it.collect;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.feature.transfer.answers.FileList;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A loss on its way from the station's folder to an alert, and its end by {@code ack}. */
@Needs.Time
class CollectLossIT {
  private static final String STATION = "station";
  private static final String ALERT_SETTLE_PROPERTY = "echofield.alert-settle-millis";

  @TempDir private Path folder;
  private OrderedFleet fleet;

  @BeforeEach
  void startFleet() throws Exception {
    System.setProperty(ALERT_SETTLE_PROPERTY, "2000");
    Path pager =
        Files.writeString(
            folder.resolve("pager"),
            "#!/bin/sh\ncat >>'%s'\n".formatted(Files.createFile(folder.resolve("alerts"))));
    Files.setPosixFilePermissions(pager, PosixFilePermissions.fromString("rwx------"));
    fleet =
        new OrderedFleet(
            folder,
            1,
            "collected: {folder: '%s'}\nnotices: {to: [{program: '%s'}]}\n"
                .formatted(folder.resolve("collected"), pager));
    fleet.join(
        STATION,
        "collect: [{folder: '%s', settle: 1s}]\n"
            .formatted(Files.createDirectory(folder.resolve("camera"))));
    fleet.start(STATION);
  }

  @AfterEach
  void stopFleet() {
    System.clearProperty(ALERT_SETTLE_PROPERTY);
    fleet.close();
  }

  @Test
  void anAcknowledgedLossStaysEndedOnBothMachinesUntilItGrows() throws Exception {
    loseDuringAnOutage("1.jpg");
    awaitLoss(1, List.of("collect-lost"));
    await(TIMEOUT).until(() -> Files.readString(folder.resolve("alerts")).contains("lost 1 file"));

    assertThat(fleet.type("ack station camera-deleted").out())
        .contains("Ended")
        .doesNotContain("--undo");
    awaitLoss(1, List.of());
    for (String machine : List.of(BASE, STATION)) {
      fleet.stop(machine);
      fleet.start(machine);
    }
    awaitLoss(1, List.of());

    loseDuringAnOutage("2.jpg");
    awaitLoss(2, List.of("collect-lost"));
  }

  @Test
  void aBaseWithoutItsDiskIsNotUpToDateWhileTheStationIsAway() throws Exception {
    Files.writeString(folder.resolve("camera/1.jpg"), "1");
    await(TIMEOUT)
        .until(() ->
            sources(BASE).stream().anyMatch(row -> row.lastArrival().isPresent() && row.isIdle()));
    fleet.stop(STATION);
    fleet.stop(BASE);
    Files.move(folder.resolve("collected"), folder.resolve("former"));
    fleet.start(BASE);
    await(TIMEOUT).until(() -> sources(BASE).get(0).text().contains("unconfirmed until"));

    fleet.start(STATION);
    await(TIMEOUT).until(() -> sources(BASE).get(0).isIdle());
    assertThat(folder.resolve("collected/station/camera/1.jpg")).hasContent("1");
  }

  @Test
  void aBaseWithoutItsDiskAndItsRecordsHearsOfARemovedSource() throws Exception {
    Files.writeString(folder.resolve("camera/1.jpg"), "1");
    await(TIMEOUT)
        .until(() -> sources(STATION).stream().anyMatch(row -> row.lastArrival().isPresent()));
    fleet.stop(STATION);
    Path config = fleet.file(STATION, "config.yaml");
    Files.writeString(config, Files.readString(config).replaceAll("collect: .*", ""));
    fleet.start(STATION);
    await(TIMEOUT).until(() -> sources(BASE).isEmpty());

    fleet.stop(BASE);
    Files.move(folder.resolve("collected"), folder.resolve("former"));
    Files.delete(fleet.file(BASE, "data/collected-sources"));
    fleet.start(BASE);
    await(TIMEOUT).until(() -> !sources(BASE).isEmpty());
    assertThat(sources(BASE).get(0).problems()).containsExactly("collect-on-former-disk");
    assertThat(sources(BASE).get(0).lostFiles()).contains(1L);

    assertThat(fleet.type("ack station camera-former-disk").out()).contains("Ended");
    await(TIMEOUT).until(() -> sources(BASE).isEmpty());
  }

  @Test
  void theRemovalOfAStationNamesTheFilesThatStillWait() throws Exception {
    fleet.stop(STATION);
    Path config = fleet.file(STATION, "config.yaml");
    Files.writeString(config, Files.readString(config).replace("settle: 1s", "settle: 1h"));
    Files.writeString(folder.resolve("camera/1.jpg"), "1");
    fleet.start(STATION);
    await(TIMEOUT)
        .until(() -> sources(BASE).stream().anyMatch(row -> row.waiting().orElse(0L) > 0));
    fleet.stop(STATION);

    assertThat(fleet.type(BASE, "swarm remove station", Optional.of("n")).exit()).isNotZero();
    Lab.Result removed = fleet.type("swarm remove station --yes");
    assertThat(removed.exit()).isZero();
    assertThat(removed.err()).contains("camera: 1 file");
  }

  private void loseDuringAnOutage(String name) throws Exception {
    fleet.stop(BASE);
    Path file = Files.writeString(folder.resolve("camera").resolve(name), name);
    await(TIMEOUT)
        .until(() -> sources(STATION).stream().anyMatch(row -> row.oldestAgeS().orElse(0L) > 3));
    Files.delete(file);
    fleet.start(BASE);
  }

  private void awaitLoss(long files, List<String> codes) {
    for (String machine : List.of(BASE, STATION)) {
      await(TIMEOUT)
          .until(
              () -> sources(machine),
              rows ->
                  rows.stream()
                      .anyMatch(row ->
                          row.lostFiles().orElse(0L) == files && row.problems().equals(codes)));
      assertThat(ask(machine, "status").docs("problems"))
          .map(problem -> problem.text("code"))
          .filteredOn(code -> code.startsWith("collect"))
          .isEqualTo(codes);
    }
  }

  private List<SourceRow> sources(String machine) {
    return ask(machine, "file.list").as(FileList.class).sources();
  }

  private AnswerFields ask(String machine, String call) {
    return AnswerPrinter.check(fleet.agent(machine).api().call(call, Map.of()));
  }
}
