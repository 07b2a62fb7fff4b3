package io.echofield.swarmkit.feature.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Decoded;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Texts come back from their parts, and nothing else does. */
class TextPartsTest {
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  void aTextIsReassembledCompletelyOrNotAtAll(long seed) {
    Random random = new Random(seed);
    for (int round = 0; round < 200; round++) {
      StringBuilder text = new StringBuilder("# ä\n");
      random.ints(random.nextInt(6_000), ' ', '~').forEach(text::appendCodePoint);
      List<SortedMap<String, String>> parts = TextParts.split(text.toString());
      assertThat(TextParts.join(parts)).isEqualTo(new Decoded.Accepted<>(text.toString()));

      SortedMap<String, String> part = parts.get(random.nextInt(parts.size()));
      StringBuilder damaged = new StringBuilder(part.get("a"));
      damaged.setCharAt(random.nextInt(damaged.length()), (char) random.nextInt(128));
      part.put("a", damaged.toString());
      String read = TextParts.join(parts).fold(good -> good, reason -> text.toString());
      assertThat(read).isEqualTo(text.toString());
    }
  }

  @Test
  void aMissingPartGivesNoText() {
    String text = new Random(1).longs(400).mapToObj(Long::toString).collect(Collectors.joining());
    List<SortedMap<String, String>> parts = TextParts.split(text);

    assertThat(TextParts.join(parts.subList(0, parts.size() - 1)))
        .isInstanceOf(Decoded.Rejected.class);
  }

  @Test
  void aFewPartsDoNotUnpackToMegabytes() {
    List<SortedMap<String, String>> bomb = TextParts.split("#".repeat(8_000_000));

    assertThat(bomb).hasSizeLessThanOrEqualTo(TextParts.PARTS_MAX);
    assertThat(TextParts.join(bomb)).isInstanceOf(Decoded.Rejected.class);
    assertThat(TextParts.join(TextParts.split("#".repeat(SharedText.BYTES_MAX))))
        .isInstanceOf(Decoded.Accepted.class);
  }
}
