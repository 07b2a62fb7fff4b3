package io.echofield.swarmkit.link.meshtastic;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import io.echofield.swarmkit.wire.meshtastic.Load;
import io.echofield.swarmkit.wire.meshtastic.Place;
import io.echofield.swarmkit.wire.meshtastic.Report;
import io.echofield.swarmkit.wire.meshtastic.Settings;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Damaged bytes from a radio's port, read as far as the link reads them. */
@Campaign
class RadioFuzzTest {
  private static final Bytes KEY = Bytes.ofHex("11".repeat(32));
  private static final Bytes RESTARTED = Bytes.ofHex("94c300024001");

  @Test
  void damagedSettingsGiveAWorkingLinkOrAReason() {
    assertThat(read(settings(true))).isEqualTo(1);
    Fuzzer.test(
        new Target(
            "settings",
            List.of(settings(true), settings(false)),
            NoRefusal.class,
            RadioFuzzTest::read));
  }

  /** Returns the place that the link would take; -1 if it refuses the radio. */
  private static int read(byte[] bytes) {
    Framing framing = new Framing();
    RadioSettings radio = new RadioSettings();
    framing.decode(Bytes.copyOf(bytes), 0).forEach(radio::merge);
    assertThat(framing.decode(RESTARTED, Framing.GAP_MILLIS_MAX + 1))
        .last()
        .matches(Report::hasRestarted);
    if (!radio.isComplete()) {
      return -1;
    }
    try {
      radio.check("meshtastic");
      int index = SwarmChannel.slotToAdd(KEY, radio).getIndex();
      assertThat(index).isBetween(1, 7);
      RadioSetup setup =
          new RadioSetup(
              1,
              radio.device(),
              radio.radioChannel(),
              SwarmChannel.findByName("LongFast", radio),
              3,
              radio.warnings(""),
              "");
      RadioWatch watch = new RadioWatch(setup, RadioWatchTest.link(), radio.load(), 0);
      assertThat(watch.state(framing).framesPerHour()).isPositive().isFinite();
      assertThat(watch.warnings(0)).doesNotContainValue("");
      return index;
    } catch (RadioFault e) {
      assertThat(e.advice).isNotEmpty();
      return -1;
    }
  }

  private static byte[] settings(boolean usesPreset) {
    Settings.Lora.Builder lora =
        Settings.Lora.newBuilder()
            .setUsesPreset(usesPreset)
            .setRegion(3)
            .setSends(true)
            .setBandwidthKhz(62)
            .setSpreadFactor(9)
            .setCodingRate(5);
    List<Report.Builder> reports = new ArrayList<>();
    reports.add(Report.newBuilder().setSelf(Report.Self.newBuilder().setNumber(1)));
    reports.add(
        Report.newBuilder()
            .setRadio(
                Report.Radio.newBuilder()
                    .setNumber(1)
                    .setLoad(Load.newBuilder().setBusy(30).setSent(9))));
    reports.add(
        Report.newBuilder()
            .setDevice(
                Report.Device.newBuilder().setFirmware(ByteString.copyFromUtf8("2.8.0.1a2b"))));
    reports.add(
        Report.newBuilder()
            .setSettings(
                Settings.newBuilder()
                    .setLora(lora)
                    .setRelaying(Settings.Relaying.getDefaultInstance())
                    .setSecurity(Settings.Security.newBuilder().setSignaturePolicy(2))));
    for (int index = 0; index < 8; index++) {
      reports.add(
          Report.newBuilder()
              .setPlace(Place.newBuilder().setIndex(index).setRole(index == 0 ? 1 : 0)));
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Report.Builder report : reports) {
      byte[] message = report.build().toByteArray();
      bytes.writeBytes(new byte[] {(byte) 0x94, (byte) 0xc3, 0, (byte) message.length});
      bytes.writeBytes(message);
    }
    return bytes.toByteArray();
  }
}
