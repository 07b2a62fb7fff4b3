package io.echofield.swarmkit.link.meshtastic;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.meshtastic.Packet;
import io.echofield.swarmkit.wire.meshtastic.Report;
import io.echofield.swarmkit.wire.meshtastic.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes of a radio's port. The vectors are worked out by hand from the field numbers. */
class FramingTest {
  /** A packet from radio 0x0a0b0c0d on channel 1, port 357, with the payload ca fe. */
  private static final String PACKET =
      "94c30012" + "1210" + "0d0d0c0b0a" + "1801" + "2207" + "08e502" + "1202cafe";

  /** The queue refuses packet 5 for the duty cycle, with 16 of 16 places free. */
  private static final String REFUSAL = "94c3000a" + "5a08" + "0809" + "1010" + "1810" + "2005";

  private static final String LOG =
      HexFormat.of()
          .formatHex("INFO  | 12:00:00 [Router] Received\r\n".getBytes(StandardCharsets.US_ASCII));

  private final Framing framing = new Framing();

  @Test
  void writesRequestsAsTheRadioReadsThem() {
    assertThat(hex(Request.newBuilder().setWantSettings(69_420))).isEqualTo("94c3000418ac9e04");
    assertThat(hex(Request.newBuilder().setGoodbye(true))).isEqualTo("94c300022001");
    assertThat(
            hex(
                Request.newBuilder()
                    .setPacket(Packet.newBuilder().setTo(-1).setPlace(1).setId(7).setHopsLeft(3))))
        .isEqualTo("94c30010" + "0a0e" + "15ffffffff" + "1801" + "3507000000" + "4803");
  }

  @Test
  void readsReportsBetweenLogText() {
    List<Report> reports = framing.decode(Bytes.ofHex(LOG + PACKET + "94" + REFUSAL + LOG), 0);

    assertThat(reports).hasSize(2);
    Packet packet = reports.get(0).getPacket();
    assertThat(List.of(packet.getFrom(), packet.getPlace(), packet.getContent().getPort()))
        .containsExactly(0x0a0b0c0d, 1, RadioSession.PORT);
    assertThat(packet.getContent().getPayload().toByteArray()).containsExactly(0xca, 0xfe);
    assertThat(reports.get(1).getQueue().getRefusal()).isEqualTo(9);
    assertThat(framing.skippedBytes.sum()).isEqualTo(LOG.length() + 1);
    assertThat(framing.brokenReports.sum()).isZero();
  }

  @Test
  void aReportMayArriveInAnyPieces() {
    Bytes all = Bytes.ofHex(PACKET + REFUSAL);
    for (int cut = 0; cut <= all.size(); cut++) {
      List<Report> reports = new ArrayList<>(framing.decode(all.slice(0, cut), 0));
      reports.addAll(framing.decode(all.slice(cut, all.size()), 0));
      assertThat(reports).as("cut at %d", cut).hasSize(2);
    }
    assertThat(framing.skippedBytes.sum()).isZero();
  }

  @Test
  void aReportThatIsCutAnywhereIsCountedAndHidesNoLaterOne() {
    long now = 0;
    for (int cut = 1; cut < PACKET.length() / 2; cut++) {
      assertThat(framing.decode(Bytes.ofHex(PACKET).slice(0, cut), now)).isEmpty();
      now += Framing.GAP_MILLIS_MAX + 1;
      assertThat(framing.decode(Bytes.ofHex(REFUSAL), now))
          .singleElement()
          .matches(Report::hasQueue);
      assertThat(framing.brokenReports.sum()).isEqualTo(cut);
    }
  }

  @Test
  void findsTheReportsThatALongCutOneSwallowed() {
    assertThat(framing.decode(Bytes.ofHex("94c30020ff" + REFUSAL + REFUSAL + REFUSAL), 0))
        .hasSize(3);
    assertThat(framing.decode(Bytes.ofHex("94c3ffff" + REFUSAL), 0)).hasSize(1);
    assertThat(framing.brokenReports.sum()).isEqualTo(2);
  }

  private static String hex(Request.Builder request) {
    return HexFormat.of().formatHex(Framing.frame(request.build()));
  }
}
