package io.echofield.swarmkit.api.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What nodes store for each other, as people read it. */
class StoredTextsTest {
  private static final String VAN = "0a0b0c0d0e0f";

  private final NodeNames names =
      new NodeNames(new Author(Bytes.ofHex(VAN)), List.of(), any -> "van");

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cured: nginx_up 1 | cured: nginx is up
          came back: nginx_up 0, exit 2 | came back: nginx is down, exit 2
          cured: temp_c was not read | cured: the temperature was not read
          restart: it did not help: nginx_up 0 | restart: it did not help: nginx is down
          rule mem_pct > 90 -> a, b: mem_pct 95.5; again | rule mem_pct > 90 -> a, b: memory use is at 95.5 %; again
          exit 3 | exit 3
          cured: web_up 99999999999999999999 | cured: web_up 99999999999999999999
          joined 0a0b0c0d0e0f | joined van
          back 0a0b0c0d0e0f; shut down 0a0b0c0d0e0f; van was shut down | van was shut down
          lasts; van is still silent | van is still silent
          """)
  void aNoteHasNeitherKeysNorBareValues(String stored, String shown) {
    assertThat(TaskSentences.formatNote(stored, names)).isEqualTo(shown);
  }

  @Test
  @Tag("words")
  void theFailureOfARepairIsWordedAndItsFieldStaysAsStored() {
    String stored = "restart: it did not help: nginx_up 0";
    var failed =
        TaskCode.TASK_GIVEN_UP
            .reason()
            .with("text", stored)
            .with("attempts", 1L)
            .with("attempts_max", 1L);
    assertThat(MessageCatalog.of(failed)).contains("it did not help: nginx is down");
    assertThat(MessageCatalog.fields(failed)).containsEntry("text", stored);
    assertThat(MessageCatalog.of(TaskCode.TASK_HELPED.reason().with("seen", "nginx_up 1"), "now"))
        .isEqualTo("it helped: nginx is up");
  }
}
