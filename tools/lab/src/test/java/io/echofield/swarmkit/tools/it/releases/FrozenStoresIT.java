package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.ledger.LedgerMaintenance;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens a data folder of each store format, as a release has left it. */
@Needs.Nothing
class FrozenStoresIT extends WithFrozenData {
  @Test
  void format2HasTheTasksOfTwoNodes() throws Exception {
    try (Agent base = open(2)) {
      assertThat(tasks(base, false))
          .containsExactlyInAnyOrder(
              "done: from the van",
              "done: from the base",
              "cancelled: cancelled",
              "open: still open",
              "done: in the journal");
      assertRunsATask(base);
    }
    assertIntact("base");
  }

  @Test
  void format3HasALongHistoryOfMembers() throws Exception {
    try (Agent base = open(3)) {
      assertThat(ask(base, "swarm.members", Map.of()).docs("members"))
          .extracting(member -> member.text("node"))
          .containsExactlyInAnyOrderElementsOf(numbered("van-", 53, 100, "base"));
      assertThat(tasks(base, false))
          .containsExactlyInAnyOrder(
              "done: before the removals", "open: for the last van", "done: in the journal");
      assertRunsATask(base);
    }
    assertIntact("base");
  }

  @Test
  void format4HasAFloorAndAnArchive() throws Exception {
    try (Agent base = open(4)) {
      assertThat(ask(base, "swarm.keep", Map.of()).number("floor")).isOne();
      assertThat(tasks(base, true))
          .containsExactlyInAnyOrderElementsOf(numbered("done: number ", 1, 401));
      assertThat(tasks(base, false))
          .containsExactlyInAnyOrderElementsOf(
              numbered("done: number ", 402, 500, "open: still open", "done: in the journal"));
      assertRunsATask(base);
    }
    assertIntact("base");
  }

  /**
   * In a language with digits of its own, the first release named its files with them, did not find
   * them at the next start, and replaced some. Each start added two tasks.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "ar-EG, 1",
    "ar-EG_ar-EG, 1 2",
    "ar-EG_ar-EG_ar-EG, 1 3",
    "ar-EG_en_en, 1 2 3",
    "en_fa-IR_en, 1 2 3",
    "fa-IR_ar-EG_fa-IR_en, 1 2 3 4"
  })
  void filesWithOtherDigitsGiveAllTasksOnTheDisk(String languages, String starts) throws Exception {
    unpack("other-digits");
    try (Agent field = start("field", languages, "")) {
      assertThat(tasks(field, false))
          .map(task -> task.replaceFirst(".*: start ", ""))
          .containsExactlyInAnyOrder((starts + " " + starts).split(" "));
    }
    assertIntact(languages);
  }

  private Agent open(int format) throws Exception {
    unpack("format-" + format);
    assertThat(folder.resolve("base/store/format"))
        .content()
        .startsWith("echofield-store " + format + "\n");
    try (Agent stopped = Agent.offline(settings("base", "base", ""))) {
      assertThat(folder.resolve("ledger-hash")).hasContent(ledger(stopped));
    }
    return start("base", "base", "");
  }

  private static List<String> tasks(Agent agent, boolean archived) {
    Map<String, Object> filter = Map.of("action", "notify", "archived", archived, "limit", 500);
    return ask(agent, "task.list", filter).docs("tasks").stream()
        .map(task -> task.text("status") + ": " + task.doc("parameters").text("text"))
        .toList();
  }

  private static List<String> numbered(String prefix, int first, int last, String... more) {
    Stream<String> numbered = IntStream.rangeClosed(first, last).mapToObj(at -> prefix + at);
    return Stream.concat(numbered, Stream.of(more)).toList();
  }

  private static void assertRunsATask(Agent agent) {
    ask(agent, "task.add", Map.of("action", "notify", "params", Map.of("text", "today")));
    await(Lab.START_MAX).until(() -> tasks(agent, false).contains("done: today"));
  }

  private void assertIntact(String data) throws Exception {
    LedgerMaintenance ledger = LedgerMaintenance.of(folder.resolve(data), "swarm", "test");
    assertThat(ledger.verify(Progress.NONE).faults()).isEmpty();
    assertThat(ledger.verifyArchive(Progress.NONE)).isEmpty();
  }
}
