package io.echofield.swarmkit.remedy.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.process.CommandOutput;
import io.echofield.swarmkit.testing.Seeded;
import java.util.List;
import java.util.Random;

class CommandOrderTest {
  /** All that the two formats give a meaning to, and what they might lose. */
  private static final List<String> PIECES =
      List.of(
          "\n",
          "\n",
          "a",
          " ",
          "\t",
          "\0",
          "\377",
          "\303\274",
          "\r",
          "[...] ",
          "(no output)",
          "\n--- end of standard output",
          "--- end of standard output",
          " in Base64",
          ", incomplete",
          " ---\n",
          "x".repeat(500));

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    random.ints(random.nextInt(6), 0, PIECES.size()).forEach(i -> text.append(PIECES.get(i)));
    return text.toString();
  }

  @Seeded({1, 2, 3})
  void eitherTheResultOrTheStoredTextRestoresTheOutput(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 3_000; i++) {
      String errors = random.nextBoolean() ? "" : text(random);
      CommandOutput output =
          new CommandOutput(Bytes.copyOf(text(random).getBytes(ISO_8859_1)), errors, true);

      CommandOutput stored = CommandOutput.parse(new String(output.text().getBytes(UTF_8), UTF_8));
      assertThat(stored.out()).isEqualTo(output.out());
      assertThat(stored.complete()).isTrue();
      assertThat(stored.errors()).isEqualToIgnoringWhitespace(errors);
      assertThat(
              CommandOutput.parse(new CommandOutput(output.out(), errors, false).text()).complete())
          .isFalse();

      String result = CommandOrder.result(output);
      assertThat(result.getBytes(UTF_8)).hasSizeBetween(1, OneLine.RESULT_BYTES_MAX);
      if (CommandOrder.ofResult(result).complete()) {
        assertThat(CommandOrder.ofResult(result)).isEqualTo(output);
      }
    }
  }
}
