package io.echofield.swarmkit.tools.it.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.ReleasedClasses;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Ledgers that the first release wrote in a language with digits of its own: it named the files
 * with them, did not find them at the next start, and replaced what the start before had written.
 */
@Needs.Releases
class OtherDigitsIT extends InLab {
  /** What each row of starts leaves on the disk: two tasks of each start that is named. */
  private static final Map<List<String>, List<Integer>> LEFT =
      Map.of(
          List.of("ar-EG"), List.of(1),
          List.of("ar-EG", "ar-EG"), List.of(1, 2),
          List.of("ar-EG", "ar-EG", "ar-EG"), List.of(1, 3),
          List.of("ar-EG", "en", "en"), List.of(1, 2, 3),
          List.of("en", "fa-IR", "en"), List.of(1, 2, 3),
          List.of("fa-IR", "ar-EG", "fa-IR", "en"), List.of(1, 2, 3, 4));

  @Test
  void allTasksOnTheDiskAreInTheLedger() throws Exception {
    List<List<String>> rows = List.copyOf(LEFT.keySet());
    List<String> arguments = new ArrayList<>();
    for (List<String> starts : rows) {
      arguments.add(data(starts).toString());
      arguments.addAll(starts);
      arguments.add("next");
    }
    Lab.Result wrote =
        lab.runProgram(ReleasedClasses.unpack(lab).command(ReleasedLedger.class, arguments));
    assertThat(wrote.exit()).as("%s", wrote).isZero();

    for (List<String> starts : rows) {
      Map<String, Integer> expected = new TreeMap<>();
      LEFT.get(starts).forEach(start -> expected.put("start " + start, 2));
      assertThat(tasks(starts)).as("%s", starts).isEqualTo(expected);
      Lab.Result check = lab.run("ledger", "verify", "--data-dir", data(starts).toString());
      assertThat(check.exit()).as("%s: %s", starts, check).isZero();
    }
  }

  private Path data(List<String> starts) {
    return folder.resolve(String.join("-", starts));
  }

  /** The number of tasks with each text. */
  private Map<String, Integer> tasks(List<String> starts) throws Exception {
    Lab.Result list = lab.run("task", "list", "--data-dir", data(starts).toString(), "-o", "json");
    assertThat(list.exit()).as("%s", list).isZero();
    Map<String, Integer> tasks = new TreeMap<>();
    for (AnswerFields task : list.json().docs("tasks")) {
      tasks.merge(task.doc("parameters").text("text"), 1, Integer::sum);
    }
    return tasks;
  }
}
