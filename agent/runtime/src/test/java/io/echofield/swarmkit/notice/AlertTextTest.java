package io.echofield.swarmkit.notice;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Seeded;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlertTextTest {
  private static final int TEXTS = 5_000;

  /** What services give a meaning, and what hides it. */
  private static final List<String> PIECES =
      List.of(
          "@",
          "<",
          ">",
          "!",
          "everyone",
          "here",
          "channel",
          "@everyone",
          "<!channel>",
          "<@U1>",
          "room",
          "<b>",
          "</a>",
          "\n",
          "\r\n",
          "\t",
          " ",
          "\u202e",
          "\u2066",
          "\u200b",
          "\u00ad",
          "\ufeff",
          "\u0000",
          "\u001b[31m",
          "\u0085",
          "\u2028",
          "a",
          "7",
          ".",
          "-",
          "_",
          "mast-4",
          "is silent",
          "\u00e9",
          "\u6d77",
          "\ud83d\ude00",
          "\ud83d",
          "\ude00",
          "Bcc: x@example.org",
          "https://example.org/",
          "&",
          "\\",
          "\"");

  @Seeded({1, 2, 3})
  void anyTextFromAMachineBecomesOneHarmlessLine(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < TEXTS; i++) {
      StringBuilder text = new StringBuilder();
      for (int pieces = random.nextInt(60); pieces > 0; pieces--) {
        text.append(PIECES.get(random.nextInt(PIECES.size())));
      }
      String clean = AlertText.clean(text.toString());
      assertThat(clean).hasSizeLessThanOrEqualTo(Alert.TEXT_CHARACTERS_MAX);
      assertThat(clean).doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]|^ | $|  ");
      assertThat(clean)
          .doesNotContainPattern("(?i)@(everyone|here|channel|room)(?![\\w-]*\\.\\w)")
          .doesNotContainPattern("(?<![\\p{L}\\p{N}])@\\w")
          .doesNotContainPattern("<[a-zA-Z/!@#]");
      assertThat(AlertText.clean(clean)).as("cleaned again").isEqualTo(clean);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "mast-4 is silent since 02:10; its battery was at 4 %",
    "temperature < 5 and >= 3 & falling",
    "write to ops@example.org",
    "\u6d77 \u00e9 \ud83d\ude00"
  })
  void anOrdinaryTextStaysAsItIs(String text) {
    assertThat(AlertText.clean(text)).isEqualTo(text);
  }

  @Test
  void aLongTextIsCutBetweenCharacters() {
    String clean = AlertText.clean("x" + "\ud83d\ude00".repeat(150));
    assertThat(clean).endsWith("\ud83d\ude00\u2026").hasSize(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ": echofield why task 2eea1f53 #q68j (02:10)",
        "; on that machine, type: sudo echofield config accept orders: echofield why task 2eea1f53",
        "; free disk space there",
        ". Switch the pump off.",
        " sudo reboot; and 3 more"
      })
  void aLongTextIsCutBeforeItsNextStep(String step) {
    assertThat(AlertText.clean("van-1: " + "x".repeat(300) + step))
        .startsWith("van-1: xxx")
        .endsWith("x\u2026" + step)
        .hasSize(200);
  }
}
