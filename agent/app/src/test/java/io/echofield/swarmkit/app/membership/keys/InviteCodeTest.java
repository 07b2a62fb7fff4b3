package io.echofield.swarmkit.app.membership.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.echofield.swarmkit.app.membership.keys.InviteCode.Endpoint;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An invitation code tolerates the usual changes of copied text; other input is refused with a
 * reason.
 */
class InviteCodeTest {
  private static final int CODES = 500;

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  void aCodeIsReadCorrectlyHoweverItIsTyped(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < CODES; i++) {
      InviteCode code = code(random);
      assertThat(InviteCode.parse(code.text())).isEqualTo(code);
      String typed = code.text().toLowerCase(Locale.ROOT).replace('0', 'o').replace('1', 'l');
      String word = code.prefix() + "-";
      assertThat(InviteCode.parse(" " + word + typed.substring(word.length()) + "\n"))
          .isEqualTo(code);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"%s\"", "'%s'", "“%s”", "„%s“", "« %s »", "`%s`", "\u200b%s\ufeff"})
  void quotesAroundACodeDoNotMatter(String quoted) {
    InviteCode code = code(new Random(5));
    assertThat(InviteCode.parse(quoted.formatted(code.text()))).isEqualTo(code);
    assertThat(InviteCode.parse(quoted.formatted(code.text().replace('-', '–')))).isEqualTo(code);
  }

  /** The list of addresses that people see is the one in the code. */
  @Test
  void addressesThatDoNotFitAreOmittedFromTheStart() {
    List<Endpoint> many = new ArrayList<>();
    for (int i = 1; i < 12; i++) {
      many.add(new Endpoint("10.0.0." + i, 8883));
      many.add(new Endpoint("fd00:0:0:0:0:0:0:" + i, 8883));
    }
    Bytes secret = bytes(new Random(6), Invitation.SECRET_BYTES);
    Bytes pin = bytes(new Random(7), InviteCode.PIN_BYTES);
    InviteCode code =
        new InviteCode("north", secret, pin, many, InviteCode.DEFAULT_TOPICS, List.of());
    assertThat(code.brokerEndpoints()).hasSize(InviteCode.IPV4_MAX + InviteCode.IPV6_MAX);
    assertThat(InviteCode.parse(code.text())).isEqualTo(code);
  }

  /**
   * The checksum misses a changed character once in 128 times: then no broker or node accepts the
   * code.
   */
  @Test
  void aWrongCharacterIsMostlyNoticed() {
    Random random = new Random(4);
    int read = 0;
    for (int i = 0; i < CODES; i++) {
      String text = code(random).text();
      int at = text.indexOf('-') + 1 + random.nextInt(4);
      char other = text.charAt(at) == 'A' ? 'B' : 'A';
      Throwable thrown =
          catchThrowable(
              () -> InviteCode.parse(text.substring(0, at) + other + text.substring(at + 1)));
      assertThat(thrown == null || thrown instanceof IllegalArgumentException).isTrue();
      read += thrown == null ? 1 : 0;
    }
    assertThat(read).isLessThan(CODES / 32);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "north", "north-", "-7Q4M", "north-7Q4M", "north-ÄÖÜ", "north-U"})
  void junkIsRefused(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> InviteCode.parse(text))
        .withMessageContaining("code");
  }

  private static InviteCode code(Random random) {
    List<Endpoint> own = new ArrayList<>();
    for (int i = random.nextInt(InviteCode.IPV4_MAX + 1); i > 0; i--) {
      own.add(new Endpoint("10.0." + random.nextInt(256) + "." + i, 1 + random.nextInt(65_535)));
    }
    for (int i = random.nextInt(InviteCode.IPV6_MAX + 1); i > 0; i--) {
      own.add(new Endpoint("fd00:0:0:0:0:0:0:" + i, 8883));
    }
    Bytes pin = own.isEmpty() ? Bytes.EMPTY : bytes(random, InviteCode.PIN_BYTES);
    String topics =
        random.nextBoolean() ? InviteCode.DEFAULT_TOPICS : "farm/cell-" + random.nextInt(9);
    List<String> others =
        random.nextBoolean() ? List.of() : List.of("mqtt://10.0.0.9:1883", "mqtt://hub:1883");
    return new InviteCode(
        "north", bytes(random, Invitation.SECRET_BYTES), pin, own, topics, others);
  }

  private static Bytes bytes(Random random, int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }
}
