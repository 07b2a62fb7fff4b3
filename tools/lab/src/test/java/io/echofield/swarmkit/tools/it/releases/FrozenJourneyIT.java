package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Finishes the journeys that releases have begun. Each of four pictures and four messages has got a
 * different distance, and the station is off until both carriers have delivered.
 */
@Needs.Nothing
class FrozenJourneyIT extends WithFrozenData {
  private final int basePort = FreePort.find();

  /** Nothing listens there: the messages are in the station's spool. */
  private final int brokerPort = FreePort.find();

  FrozenJourneyIT() throws IOException {}

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"0.3.0", "0.4.0"})
  void allArrivesOnce(String release) throws Exception {
    unpack("journey-" + release);
    take("first.jpg");
    try (Agent base = startBase()) {
      insert("drive-home", base);
      take("second.jpg");
      awaitRows(2);

      try (Agent van = startVan()) {
        take("third.jpg");
        awaitRows(3);
        await(Lab.START_MAX).until(() -> ledger(van).equals(ledger(base)));
      }

      try (Agent station = startStation()) {
        awaitWaiting(station, 4);
        insert("drive-out", station);
        awaitWaiting(station, 3);
        insert("drive-out", base);
        take("fourth.jpg");
        awaitRows(4);

        insert("drive-out", station);
        insert("drive-out", base);
        for (Agent agent : List.of(station, base)) {
          awaitWaiting(agent, 0);
          assertThat(sources(agent)).noneMatch(row -> row.has("losses"));
        }
      }
    }
    assertThat(collected("camera")).isEmptyDirectory();
    awaitRows(4);
  }

  private Agent startBase() throws Exception {
    return start(
        "base",
        "base",
        "http: {links: '127.0.0.1:%s'}\ncollected: {folder: '%s'}\n"
            .formatted(basePort, folder.resolve("collected")));
  }

  private Agent startStation() throws Exception {
    return start(
        "station",
        "station",
        """
        collect:
          - {folder: '%s', settle: 1s}
          - {topics: [sensors/#], broker: 'mqtt://127.0.0.1:%s'}
        """
            .formatted(folder.resolve("camera"), brokerPort));
  }

  private Agent startVan() throws Exception {
    String link = "{name: near, http: 'http://127.0.0.1:" + basePort + "'}";
    return start("van", "van", "accept: {carry: 20MB}\nlinks: [" + link + "]\n");
  }

  private void insert(String drive, Agent agent) throws IOException {
    Path usb = Files.createDirectories(folder.resolve(agent.name().text() + "-usb"));
    Path mounted = Files.move(folder.resolve(drive), usb.resolve("echofield"));
    ask(agent, "sync.inbox", Map.of("folder", usb.toString()));
    await(Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(ask(agent, "sync.inboxes", Map.of()).docs("links"))
                .extracting(link -> link.text("state"))
                .containsExactly("up"));
    Files.move(mounted, folder.resolve(drive));
  }

  private Path collected(String source) {
    return folder.resolve("collected/station").resolve(source);
  }

  /** Deletes a picture on the base, so that it would show if it came again. */
  private void take(String name) throws IOException {
    Path picture = collected("camera").resolve(name);
    await(name + " is on the base", Lab.START_MAX).until(() -> Files.exists(picture));
    assertThat(FolderListing.of(collected("camera"))).containsExactly(picture);
    assertThat(picture).hasContent((name + "\n").repeat(2_000));
    Files.delete(picture);
  }

  private void awaitRows(int count) {
    List<String> expected = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      expected.add("\"sensors/tank\",,\"level-" + number + "\"");
    }
    await(Lab.START_MAX).untilAsserted(() -> assertThat(rows()).isEqualTo(expected));
  }

  /** Returns the topic, value and payload of each stored message. */
  private List<String> rows() throws IOException {
    List<String> rows = new ArrayList<>();
    for (Path file : FolderListing.orEmpty(collected("sensors")).stream().sorted().toList()) {
      Files.readAllLines(file).stream()
          .skip(1)
          .forEach(line -> rows.add(String.join(",", List.of(line.split(",")).subList(1, 4))));
    }
    return rows;
  }

  private static void awaitWaiting(Agent agent, long count) {
    await(Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(sources(agent))
                .extracting(row ->
                    row.number(row.has("waiting_files") ? "waiting_files" : "waiting_messages"))
                .containsExactly(count, count));
  }

  private static List<AnswerFields> sources(Agent agent) {
    return ask(agent, "file.list", Map.of()).docs("sources");
  }
}
