package io.echofield.swarmkit.link.meshtastic;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.RadioAddress;
import io.echofield.swarmkit.wire.meshtastic.Load;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class RadioWatchTest {
  private final RadioWatch watch =
      new RadioWatch(
          new RadioSetup(
              1,
              "",
              new RadioChannel("", "", new Modem(250_000, 11, 5, false), 10),
              new SwarmChannel(1, "echofield", "", false, false, true),
              3,
              Map.of(),
              ""),
          link(),
          Load.getDefaultInstance(),
          0);

  @Test
  void tellsOfAnHourWithOnlyStrangers() {
    assertThat(reasons(RadioWatch.NO_MEMBER_MILLIS)).as("nobody was heard").isEmpty();
    List.of(7, 8, 9, 7).forEach(radio -> watch.recordPacket(radio, false, 1));

    assertThat(reasons(RadioWatch.NO_MEMBER_MILLIS - 1)).isEmpty();
    assertThat(reasons(RadioWatch.NO_MEMBER_MILLIS))
        .containsExactly("hears 3 radios, none of this swarm");
    watch.recordPacket(7, true, RadioWatch.NO_MEMBER_MILLIS);
    assertThat(reasons(RadioWatch.NO_MEMBER_MILLIS)).isEmpty();
  }

  @Test
  void tellsWhyItIsSlow() {
    for (int minute = 0; minute < 2; minute++) {
      assertThat(watch.recordLoad(Load.newBuilder().setBusy(41.2f).build())).isTrue();
    }
    assertThat(reasons(0))
        .containsExactly(
            "the channel is 41 % busy; this node sends at a quarter of its" + " normal rate");
    assertThat(watch.recordLoad(Load.newBuilder().setBusy(Float.NaN).setSent(9).build())).isTrue();
    assertThat(reasons(0))
        .containsExactly(
            "the radio has used most of its 10 % airtime for this hour; this node sends at"
                + " an eighth of its normal rate");
  }

  private List<String> reasons(long nowMono) {
    return List.copyOf(watch.warnings(nowMono).keySet());
  }

  static MeshtasticSettings link() {
    return new MeshtasticSettings(
        new LinkName("radio"),
        new RadioAddress.Usb(),
        Optional.empty(),
        200,
        OptionalInt.empty(),
        false,
        () -> Bytes.EMPTY);
  }
}
