package io.echofield.swarmkit.tools.it.groups;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An order for all, rolled in batches with a failure in the third. {@code
 * -Dechofield.roll.machines=100} makes batches of 10.
 */
@Needs.Time
@Campaign
class RollIT {
  private static final int SIZE = Sizes.of("roll.machines", 4, 100);
  private static final int BATCH = Math.max(1, SIZE / 10);

  @Test
  void aFailureInTheThirdBatchStopsTheRollAndRetryFinishesIt(@TempDir Path folder)
      throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, SIZE, "")) {
      for (int i = 1; i <= SIZE; i++) {
        fleet.join(Texts.format("van-%03d", i), "");
      }
      fleet.awaitAll();
      String faulty = fleet.vans().get(2 * BATCH + BATCH / 2);
      Path full = Files.createFile(fleet.file(faulty, "full"));

      Lab.Result rolled = fleet.type("task add update-maps --all --wait --batch " + BATCH);

      assertThat(rolled.exit()).isEqualTo(Exit.FAILED);
      assertThat(rolled.out())
          .containsPattern(faulty + " +failed +\\d+ s +exit 23: no space left on device")
          .containsPattern("van-001 +done +\\d+ s +maps of today")
          .contains(
              (3 * BATCH - 1)
                  + " done, 1 failed, "
                  + (SIZE - 3 * BATCH)
                  + " waiting. The roll stopped: it failed on "
                  + faulty);
      assertThat(fleet.runs().subList(0, 3 * BATCH)).containsOnly(1);
      assertThat(fleet.runs().subList(3 * BATCH, SIZE)).containsOnly(0);
      List<AnswerFields> rows = fleet.ask("task.list", Map.of("hide_internal", true)).docs("tasks");
      assertThat(rows).extracting(row -> row.text("status")).containsExactly("failed");
      String id = rows.get(0).text("id");
      assertThat(fleet.type("task add update-maps --all --batch 1").err())
          .contains("task retry " + id.substring(0, 8));

      fleet.stop(BASE);
      fleet.start(BASE);
      await("the stop outlasts a restart", TIMEOUT)
          .until(() ->
              fleet.ask("status", Map.of()).docs("problems").stream()
                  .anyMatch(problem -> problem.text("code").equals("roll-stopped")));
      fleet.awaitAll();
      Files.delete(full);
      Lab.Result retried = fleet.type("task retry " + id + " --wait");

      assertThat(retried.exit()).isEqualTo(Exit.OK);
      assertThat(retried.out()).endsWith(SIZE + " done.\n");
      assertThat(fleet.runs())
          .isEqualTo(fleet.vans().stream().map(van -> van.equals(faulty) ? 2 : 1).toList());
      assertBatchesFollowedEachOther(fleet, id);
    }
  }

  /** By hybrid times, which order each entry after those that its author had. */
  private static void assertBatchesFollowedEachOther(OrderedFleet fleet, String id) {
    List<AnswerFields> tasks =
        fleet.group(id).docs("machines").stream()
            .map(one -> fleet.ask("task.show", Map.of("id", one.text("id"))).doc("task"))
            .toList();
    for (int i = BATCH; i < SIZE; i++) {
      Instant added = Instant.parse(tasks.get(i).text("created"));
      assertThat(tasks.subList(0, i / BATCH * BATCH))
          .allMatch(earlier -> !Instant.parse(earlier.text("updated")).isAfter(added));
    }
    assertThat(tasks).allMatch(task -> task.text("group").equals(id));
  }
}
