package io.echofield.swarmkit.link.meshtastic;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.wire.meshtastic.Settings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AirTest {
  /** The slots are those that the radios' manual gives for the public channel. */
  @ParameterizedTest
  @CsvSource({
    "3, 0, '', 0, EU_868 LongFast slot 1, 10",
    "3, 0, farm, 0, EU_868 LongFast slot 1, 10",
    "1, 0, '', 0, US LongFast slot 20, 100",
    "1, 4, '', 0, US MediumFast slot 45, 100",
    "1, 0, farm, 20, US LongFast slot 20, 100",
    "2, 0, '', 0, EU_433 LongFast slot 4, 10",
    "29, 10, '', 0, EU_866 LiteFast default slot, 2.5",
    "32, 13, '', 2, EU_N_868 NarrowSlow slot 2, 10",
    "99, 120, '', 0, region-99 preset-120 default slot, 2.5",
  })
  void radiosThatHearEachOtherHaveOneText(
      int region, int preset, String primary, int slot, String text, double dutyPercent) {
    Settings.Lora lora =
        Settings.Lora.newBuilder()
            .setUsesPreset(true)
            .setRegion(region)
            .setPreset(preset)
            .setSlot(slot)
            .build();

    Air air = Air.of(lora, ByteString.copyFromUtf8(primary), false, false);

    assertThat(air.text()).isEqualTo(text);
    assertThat(air.dutyPercent()).isEqualTo(dutyPercent);
  }
}
