package io.echofield.swarmkit.link.meshtastic;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.wire.meshtastic.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A radio's frequency and modulation, derived from the tables of firmware 2.8 and the rules of the
 * radio's own firmware version.
 *
 * @param text region, preset and frequency; radios with the same text hear each other
 * @param preset the modem preset, whose name is also used for an unnamed channel
 * @param dutyPercent the percentage of an hour in which the radio may transmit
 */
record RadioChannel(String text, String preset, Modem modem, double dutyPercent) {
  /**
   * The LoRa regions, indexed by number: name, duty cycle in per cent, width in kHz (0: the slots
   * follow other rules).
   */
  private static final List<String> REGIONS =
      List.of(
          """
          UNSET 100 0,US 100 26000,EU_433 10 1000,EU_868 10 250,CN 100 40000,JP 100 3000,\
          ANZ 100 13000,KR 100 3000,TW 100 5000,RU 100 500,IN 100 2000,NZ_865 100 4000,\
          TH 10 5000,LORA_24 100 83500,UA_433 10 1700,UA_868 1 600,MY_433 100 2000,\
          MY_919 100 5000,SG_923 100 8000,PH_433 100 1700,PH_868 100 1400,PH_915 100 3000,\
          ANZ_433 100 1740,KZ_433 100 1700,KZ_863 100 5000,NP_865 100 3000,BR_902 100 5500,\
          ITU1_2M 100 0,ITU2_2M 100 0,EU_866 2.5 0,EU_874 2.5 0,EU_917 2.5 0,EU_N_868 10 0,\
          ITU3_2M 100 0,ITU1_70CM 100 0,ITU2_70CM 100 0,ITU3_70CM 100 0,ITU2_125CM 100 0\
          """
              .split(",", -1));

  /** The modem presets, indexed by number: name, bandwidth in Hz, spread factor, coding rate. */
  private static final List<String> PRESETS =
      List.of(
          """
          LongFast 250000 11 5,LongSlow 125000 12 8,VeryLongSlow 62500 12 8,\
          MediumSlow 250000 10 5,MediumFast 250000 9 5,ShortSlow 250000 8 5,ShortFast 250000 7 5,\
          LongMod 125000 11 8,ShortTurbo 500000 7 5,LongTurbo 500000 11 8,LiteFast 125000 9 5,\
          LiteSlow 125000 10 5,NarrowFast 62500 7 6,NarrowSlow 62500 8 6,TinyFast 15600 7 5,\
          TinySlow 15600 8 6,MediumTurbo 500000 9 5\
          """
              .split(",", -1));

  /** In these regions the default slot does not depend on the primary channel's name. */
  private static final Map<String, Integer> DEFAULT_SLOTS =
      Map.of(
          "EU_N_868", 1,
          "ITU1_2M", 26,
          "ITU2_2M", 51,
          "ITU3_2M", 33,
          "ITU1_70CM", 37,
          "ITU2_70CM", 137,
          "ITU3_70CM", 37,
          "ITU2_125CM", 37);

  /** The exact bandwidths in Hz for settings that are rounded values in kHz. */
  private static final Map<Integer, Integer> BANDWIDTHS =
      Map.of(31, 31_250, 62, 62_500, 200, 203_125, 400, 406_250, 800, 812_500, 1_600, 1_625_000);

  /** Factor by which a preset's bandwidth is multiplied in the 2.4 GHz band. */
  private static final double WIDE_BANDWIDTH_FACTOR = 3.25;

  private static final double ROUTER_DUTY_PERCENT = 10;

  /**
   * Derives the channel from a radio's LoRa settings. Assumes conservative values for an unknown
   * region or preset.
   *
   * @param isFirmware28OrLater whether the firmware is 2.8 or later, which signs packets and rounds
   *     the number of slots to the nearest; older firmware rounds it down
   */
  static RadioChannel of(
      Settings.Lora lora, ByteString primaryName, boolean router, boolean isFirmware28OrLater) {
    String[] region = row(REGIONS, lora.getRegion(), "region-%s 2.5 0");
    String[] preset = row(PRESETS, lora.getPreset(), "preset-%s 125000 12 8");
    int hertz =
        (int)
            (Integer.parseInt(preset[1])
                * (region[0].equals("LORA_24") ? WIDE_BANDWIDTH_FACTOR : 1));
    int spread = Integer.parseInt(preset[2]);
    int coding = Integer.parseInt(preset[3]);
    if (!lora.getUsesPreset()) {
      int khz = inRangeOrElse(lora.getBandwidthKhz(), 7, 1_625, 250);
      hertz = BANDWIDTHS.getOrDefault(khz, 1_000 * khz);
      spread = inRangeOrElse(lora.getSpreadFactor(), 5, 12, 11);
      coding = 5;
    }
    Modem modem =
        new Modem(
            hertz,
            spread,
            inRangeOrElse(lora.getCodingRate(), coding, 8, coding),
            isFirmware28OrLater);
    String name = lora.getUsesPreset() ? preset[0] : "Custom";
    String modulation = lora.getUsesPreset() ? name : hertz / 1_000 + " kHz SF" + spread;
    double fitting = 1_000.0 * Integer.parseInt(region[2]) / hertz;
    long slots = isFirmware28OrLater ? Math.round(fitting) : (long) fitting;
    // Firmware before 2.8 wraps slot numbers around.
    String frequency =
        configuredFrequency(lora, isFirmware28OrLater ? 0 : slots)
            .orElseGet(() -> defaultSlot(region[0], slots, primaryName, name));
    double duty =
        router && region[0].equals("EU_866") ? ROUTER_DUTY_PERCENT : Double.parseDouble(region[1]);
    return new RadioChannel(region[0] + " " + modulation + " " + frequency, name, modem, duty);
  }

  /**
   * Describes the explicitly configured frequency or slot, if any. Slot numbers wrap around after
   * {@code wrap}, unless it is 0.
   */
  private static Optional<String> configuredFrequency(Settings.Lora lora, long wrap) {
    long slot = Integer.toUnsignedLong(lora.getSlot());
    if (lora.getFrequencyMhz() > 0) {
      return Optional.of(lora.getFrequencyMhz() + " MHz");
    }
    if (slot == 0) {
      return Optional.empty();
    }
    return Optional.of("slot " + (wrap == 0 ? slot : 1 + (slot - 1) % wrap));
  }

  /**
   * Describes the default frequency slot. In most regions the radio chooses its slot by the djb2
   * hash of the primary channel's name.
   */
  private static String defaultSlot(String region, long slots, ByteString name, String preset) {
    if (DEFAULT_SLOTS.containsKey(region)) {
      return "slot " + DEFAULT_SLOTS.get(region);
    }
    int hash = 5_381;
    for (byte each : name.isEmpty() ? ByteString.copyFromUtf8(preset) : name) {
      hash = 33 * hash + Byte.toUnsignedInt(each);
    }
    if (slots > 0) {
      return "slot " + (1 + Integer.toUnsignedLong(hash) % slots);
    }
    return name.isEmpty() ? "default slot" : "slot of name " + Integer.toHexString(hash);
  }

  private static String[] row(List<String> table, int number, String unknown) {
    boolean known = number >= 0 && number < table.size();
    return (known ? table.get(number) : unknown.replace("%s", Integer.toString(number)))
        .split(" ", -1);
  }

  private static int inRangeOrElse(int value, int min, int max, int otherwise) {
    return value >= min && value <= max ? value : otherwise;
  }
}
