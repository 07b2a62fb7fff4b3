package io.echofield.swarmkit.api.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TaskDocumentsTest {
  @Test
  void aRowListsParametersInOrderWithinASizeLimit() {
    Map<String, String> few = new TreeMap<>(Map.of("text", "check the pump", "level", "high"));
    assertThat(TaskDocuments.truncate(few)).isEqualTo(few);
    assertThat(TaskDocuments.truncate(few).keySet()).containsExactly("level", "text");

    Map<String, String> many = new TreeMap<>(Map.of("a", "x".repeat(150), "b", "y".repeat(150)));
    assertThat(TaskDocuments.truncate(many))
        .containsEntry("a", "x".repeat(150))
        .containsEntry("b", "y".repeat(48));
  }

  @Test
  void noCharacterIsCutInTwo() {
    String smile = "\uD83D\uDE00";
    assertThat(TaskDocuments.truncate(Map.of("t", smile.repeat(150))).get("t"))
        .isEqualTo(smile.repeat(99));
  }
}
