package io.echofield.swarmkit.link.meshtastic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The times are worked out by hand: (28.25 + blocks * coding rate) symbols. */
class ModemTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "LongFast: 1.9 s, 250000, 11, 5, 1910784",
    "MediumFast: 0.57 s, 250000, 9, 5, 569856",
    "ShortFast: 0.18 s, 250000, 7, 5, 180864",
    "LongSlow with two bits less in a symbol, 125000, 12, 8, 12722176"
  })
  void aFrameOf200BytesTakesThisLong(String preset, int hertz, int spread, int coding, int micros) {
    assertThat(new Modem(hertz, spread, coding, true).micros(200)).as(preset).isEqualTo(micros);
  }

  @ParameterizedTest(name = "{0} bytes")
  @CsvSource({
    "56, 845824, 1337344",
    "165, 1665024, 2156544",
    "166, 1665024, 1665024",
    "231, 2156544, 2156544"
  })
  void aSignatureCostsTimeOnlyWhereItHasRoom(int bytes, int plainMicros, int signedMicros) {
    assertThat(new Modem(250_000, 11, 5, false).micros(bytes)).isEqualTo(plainMicros);
    assertThat(new Modem(250_000, 11, 5, true).micros(bytes)).isEqualTo(signedMicros);
  }
}
