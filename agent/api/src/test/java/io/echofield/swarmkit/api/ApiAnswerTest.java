package io.echofield.swarmkit.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

class ApiAnswerTest {
  private static final ApiAnswer ANSWER =
      new ApiAnswer(
          Exit.OK,
          Map.of(
              "schema",
              "echofield.test/1",
              "task",
              Map.of("status", "done", "attempts", 2),
              "tasks",
              List.of(Map.of("id", "a"), Map.of("id", "b"))));

  @Test
  void textsAndRowsAreReadWithoutCasts() {
    assertThat(ANSWER.text("task", "status")).isEqualTo("done");
    assertThat(ANSWER.text("task", "attempts")).isEqualTo("2");
    assertThat(ANSWER.rows("tasks")).extracting(row -> row.get("id")).containsExactly("a", "b");
  }

  @Test
  void aMissingFieldIsNamed() {
    assertThatThrownBy(() -> ANSWER.text("task", "status", "word"))
        .isInstanceOf(NoSuchElementException.class)
        .hasMessage("echofield.test/1 has no field task.status.word");
    assertThatThrownBy(() -> ANSWER.rows("task")).hasMessageEndingWith("no field task");
  }

  @Test
  void readingAFieldOfAnErrorAnswerThrowsTheError() {
    ApiAnswer error = ApiAnswer.error(Exit.USAGE, "no such action", "");
    assertThatThrownBy(() -> error.text("id")).hasMessage("no such action");
    assertThatThrownBy(() -> error.rows("tasks")).hasMessage("no such action");
  }
}
