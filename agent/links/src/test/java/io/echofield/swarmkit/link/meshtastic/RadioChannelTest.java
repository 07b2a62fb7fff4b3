package io.echofield.swarmkit.link.meshtastic;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.wire.meshtastic.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RadioChannelTest {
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
    "29, 10, farm, 0, EU_866 LiteFast slot of name 7c96a9eb, 2.5",
    "32, 13, farm, 0, EU_N_868 NarrowSlow slot 1, 10",
    "33, 14, '', 0, ITU3_2M TinyFast slot 33, 100",
    "34, 13, '', 0, ITU1_70CM NarrowSlow slot 37, 100",
    "35, 13, farm, 0, ITU2_70CM NarrowSlow slot 137, 100",
    "36, 13, '', 5, ITU3_70CM NarrowSlow slot 5, 100",
    "37, 13, '', 0, ITU2_125CM NarrowSlow slot 37, 100",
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

    RadioChannel air = RadioChannel.of(lora, ByteString.copyFromUtf8(primary), false, false);

    assertThat(air.text()).isEqualTo(text);
    assertThat(air.dutyPercent()).isEqualTo(dutyPercent);
  }

  /** PH_868 has room for 5.6 slots, the 433 MHz regions for nearly 7, LORA_24 for 102.8. */
  @ParameterizedTest
  @CsvSource({
    "20, '', 0, 1, 6",
    "20, '', 6, 1, 6",
    "20, '', 3, 3, 3",
    "14, farm, 0, 4, 6",
    "19, farm, 0, 4, 6",
    "22, farm, 0, 4, 6",
    "23, farm, 0, 4, 6",
    "13, '', 0, 6, 26",
    "1, '', 0, 20, 20",
  })
  void theSlotDependsOnTheFirmware(int region, String primary, int slot, int in27, int in28) {
    Settings.Lora lora =
        Settings.Lora.newBuilder().setUsesPreset(true).setRegion(region).setSlot(slot).build();
    ByteString name = ByteString.copyFromUtf8(primary);

    assertThat(RadioChannel.of(lora, name, false, false).text()).endsWith(" slot " + in27);
    assertThat(RadioChannel.of(lora, name, false, true).text()).endsWith(" slot " + in28);
  }

  @Test
  void aBandwidthOf62HasTheSlotsOf62AndAHalf() {
    Settings.Lora lora =
        Settings.Lora.newBuilder().setRegion(1).setBandwidthKhz(62).setSpreadFactor(7).build();

    assertThat(RadioChannel.of(lora, ByteString.copyFromUtf8("farm"), false, true).text())
        .isEqualTo("US 62 kHz SF7 slot 108");
  }
}
