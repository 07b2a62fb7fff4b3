package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.wire.meshtastic.Load;
import io.echofield.swarmkit.wire.meshtastic.Place;
import io.echofield.swarmkit.wire.meshtastic.Report;
import io.echofield.swarmkit.wire.meshtastic.Settings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the settings that a radio reports, and checks whether the link can use it. */
final class RadioSettings {
  private static final int CHANNEL_SLOTS = 8;
  private static final Pattern VERSION =
      Pattern.compile("([0-9]{1,3})\\.([0-9]{1,3})\\.[0-9]{1,4}");
  private static final int VERSION_MIN = 2_005;
  private static final int VERSION_2_8 = 2_008;
  private static final int ONLY_KNOWN_RADIOS = 3;
  private static final int ONLY_CORE_PORTS = 5;
  private static final String RELAY_ALL = "device.rebroadcast_mode ALL";
  private static final int STRICT_SIGNATURE_POLICY = 2;
  private static final Set<Integer> ROUTER_ROLES = Set.of(2, 11);

  final SortedMap<Integer, Place> slotByIndex = new TreeMap<>();
  private final Settings.Builder settings = Settings.newBuilder();
  private OptionalInt number = OptionalInt.empty();
  private Optional<Report.Device> device = Optional.empty();
  private Report.Radio localRadio = Report.Radio.getDefaultInstance();

  /** Merges a report into the settings. Returns whether it was a settings report. */
  boolean merge(Report report) {
    switch (report.getKindCase()) {
      case SELF -> number = OptionalInt.of(report.getSelf().getNumber());
      case DEVICE -> device = Optional.of(report.getDevice());
      case SETTINGS -> settings.mergeFrom(report.getSettings());
      case PLACE -> {
        if (Integer.compareUnsigned(report.getPlace().getIndex(), CHANNEL_SLOTS) < 0) {
          slotByIndex.put(report.getPlace().getIndex(), report.getPlace());
        }
      }
      case RADIO ->
          localRadio = report.getRadio().getNumber() == number() ? report.getRadio() : localRadio;
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Whether all settings were received. A channel slot whose report was lost might be in use. */
  boolean isComplete() {
    boolean all =
        slotByIndex.size() == CHANNEL_SLOTS && settings.hasLora() && settings.hasRelaying();
    return number.isPresent() && device.isPresent() && (all || isLocked());
  }

  /**
   * Whether the radio is locked. It then reports empty settings, without even a firmware version.
   */
  private boolean isLocked() {
    return device.orElseThrow().getFirmware().isEmpty();
  }

  /**
   * Throws if the link cannot use this radio. {@code command} is the {@code meshtastic} command
   * line to suggest.
   */
  void check(String command) throws RadioFault {
    if (isLocked()) {
      throw new RadioFault("the radio is locked", "unlock it in its app");
    } else if (version() < VERSION_MIN) {
      throw new RadioFault(
          "firmware " + firmware() + " is too old", "update the radio to 2.5 or later");
    } else if (lora().getRegion() == 0) {
      throw new RadioFault(
          "the radio may not send: no region is set",
          "set your country's region, in Europe: " + command + " --set lora.region EU_868");
    } else if (!lora().getSends()) {
      throw new RadioFault(
          "the radio may not send: sending is switched off",
          command + " --set lora.tx_enabled true");
    } else if (settings.getRelaying().getMode() == ONLY_CORE_PORTS) {
      throw new RadioFault(
          "the radio hides packets of other programs", command + " --set " + RELAY_ALL);
    }
  }

  int number() {
    return number.orElse(0);
  }

  Settings.Lora lora() {
    return settings.getLora();
  }

  /** Returns the load that the radio last measured. */
  Load load() {
    return localRadio.getLoad();
  }

  boolean isManaged() {
    return settings.getSecurity().getManaged();
  }

  /** Whether the radio is in licensed (ham) mode, which disables encryption. */
  boolean isLicensed() {
    return localRadio.getOwner().getLicensed();
  }

  /**
   * Returns warnings about settings that impair the link, each with advice. {@code command} is the
   * {@code meshtastic} command line to suggest.
   */
  Map<String, String> warnings(String command) {
    Map<String, String> adviceByWarning = new LinkedHashMap<>();
    String set = "stop the agent, then: " + command + " --set ";
    if (settings.getSecurity().getSignaturePolicy() == STRICT_SIGNATURE_POLICY) {
      adviceByWarning.put(
          "the radio ignores frames above " + Modem.SIGNED_BYTES_MAX + " bytes",
          set + "security.packet_signature_policy PACKET_SIGNATURE_POLICY_BALANCED");
    }
    if (settings.getRelaying().getMode() == ONLY_KNOWN_RADIOS) {
      adviceByWarning.put("the radio ignores radios that it does not know yet", set + RELAY_ALL);
    }
    return adviceByWarning;
  }

  RadioChannel radioChannel() {
    boolean router = ROUTER_ROLES.contains(settings.getRelaying().getRole());
    return RadioChannel.of(
        lora(), slotByIndex.get(0).getChannel().getName(), router, version() >= VERSION_2_8);
  }

  String device() {
    return board(device.orElseThrow().getBoard()) + ", firmware " + firmware();
  }

  private static String board(int number) {
    return switch (number) {
      case 4 -> "T-Beam";
      case 7 -> "T-Echo";
      case 9 -> "RAK4631";
      case 37 -> "meshtasticd";
      case 43 -> "Heltec V3";
      case 69 -> "Heltec T114";
      default -> "board " + number;
    };
  }

  /** Returns the firmware version without its commit suffix. */
  private String firmware() {
    Matcher version = VERSION.matcher(device.orElseThrow().getFirmware().toStringUtf8());
    return version.find() ? version.group() : "unknown";
  }

  /**
   * Returns the firmware version as a number, such as 2,007 for 2.7. An unrecognised version is
   * treated as the newest.
   */
  private int version() {
    Matcher version = VERSION.matcher(firmware());
    return version.matches()
        ? 1_000 * Integer.parseInt(version.group(1)) + Integer.parseInt(version.group(2))
        : Integer.MAX_VALUE;
  }
}
