package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.Row;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The released forms of a problem's next step and commands. */
class ProblemRowTest {
  private static final String WHY = "echofield why health";

  private static ProblemRow row(Map<String, Object> fields) {
    return JsonRecords.read(ProblemRow.class, fields);
  }

  @Test
  void inStatusTheNextStepEndsWithTheCommand() {
    Row json =
        JsonRecords.write(ProblemRow.WithCommand.of(row(Map.of("next", "Look.", "command", WHY))));
    assertThat(json).containsEntry("next", "Look: " + WHY);
    assertThat(json.keySet()).endsWith("next", "command", "by_itself");
  }

  @Test
  void inStatusAProblemWithoutAdviceHasTheNextStepLast() {
    Row json = JsonRecords.write(ProblemRow.WithCommand.of(row(Map.of())));
    assertThat(json).containsEntry("next", "");
    assertThat(json.keySet()).endsWith("by_itself", "next");
  }

  @Test
  void commandsForThisNodeGetItsName() {
    ProblemRow problem = row(Map.of("next", "Look.", "command", WHY, "ack", "echofield ack a hot"));
    assertThat(JsonRecords.write(ProblemRow.WithCommand.of(problem).withOptions(" -n a")))
        .containsEntry("next", "Look: " + WHY + " -n a")
        .containsEntry("command", WHY + " -n a")
        .containsEntry("ack", "echofield ack a hot -n a");
    assertThat(problem.withOptions(" -n a").next()).contains("Look.");
  }

  @Test
  void theNameComesBeforeARemoteCommand() {
    assertThat(row(Map.of("command", "echofield run --on b -- top")).withOptions(" -n a").command())
        .contains("echofield run --on b -n a -- top");
  }

  @Test
  void commandsOfOtherMachinesAndProgramsStay() {
    assertThat(row(Map.of("command", WHY, "type_on", "b")).withOptions(" -n a").command())
        .contains(WHY);
    assertThat(row(Map.of("command", "df -h")).withOptions(" -n a").command()).contains("df -h");
  }
}
