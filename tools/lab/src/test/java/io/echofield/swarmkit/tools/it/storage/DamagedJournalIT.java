package io.echofield.swarmkit.tools.it.storage;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents start with a damaged journal, and nobody types a command. */
@Needs.Time
class DamagedJournalIT {
  private static final String VAN = "van-1";

  @Test
  void aStationAndItsBaseRepairThemselves(@TempDir Path folder) throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "")) {
      fleet.join(VAN, "");
      fleet.awaitAll();
      order(fleet);
      fleet.stop(VAN);
      damage(fleet, VAN, "maps of today");
      Files.write(fleet.file(VAN, "data/continuity"), new byte[512]);
      fleet.start(VAN);
      order(fleet);
      fleet.stop(VAN);

      // The base loses the van's admission.
      fleet.stop(OrderedFleet.BASE);
      damage(fleet, OrderedFleet.BASE, VAN);
      fleet.start(OrderedFleet.BASE);
      assertThat(fleet.type("swarm members").out()).contains(VAN);
      fleet.awaitAll();
      order(fleet);
      assertThat(fleet.runs()).containsExactly(3);

      for (String node : List.of(VAN, OrderedFleet.BASE)) {
        await(OrderedFleet.TIMEOUT).until(() -> reportsDamage(fleet, node));
        assertThat(fleet.type("status").out()).contains("SD card");
        Files.delete(fleet.file(node, "data/store/damaged"));
        await(OrderedFleet.TIMEOUT).until(() -> !reportsDamage(fleet, node));
      }
    }
  }

  private static boolean reportsDamage(OrderedFleet fleet, String node) {
    return fleet.ask("status", Map.of()).docs("problems").stream()
        .map(Object::toString)
        .anyMatch(problem -> problem.contains("data-damaged") && problem.contains(node));
  }

  private static void order(OrderedFleet fleet) {
    assertThat(fleet.type("task add update-maps --wait --on " + VAN).exit()).isZero();
  }

  /** Destroys each batch that contains the text. */
  private static void damage(OrderedFleet fleet, String node, String text) throws IOException {
    Path segment = fleet.file(node, "data/store/journal/00000000000000000001.log");
    String content = Files.readString(segment, StandardCharsets.ISO_8859_1);
    assertThat(content).contains(text);
    Files.writeString(
        segment, content.replace(text, "?".repeat(text.length())), StandardCharsets.ISO_8859_1);
  }
}
