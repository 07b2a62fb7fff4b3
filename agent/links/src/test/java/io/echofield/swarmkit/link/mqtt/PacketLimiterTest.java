package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.eclipse.paho.mqttv5.common.MqttMessage;
import org.eclipse.paho.mqttv5.common.packet.MqttDataTypes;
import org.eclipse.paho.mqttv5.common.packet.MqttProperties;
import org.eclipse.paho.mqttv5.common.packet.MqttPublish;
import org.eclipse.paho.mqttv5.common.packet.MqttWireMessage;
import org.eclipse.paho.mqttv5.common.packet.UserProperty;
import org.eclipse.paho.mqttv5.common.packet.util.VariableByteInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PacketLimiterTest {
  private static final int PUBLISH = 0x32;
  private static final int PUBACK = 0x40;
  private static final int LIMIT = PacketLimiter.PACKET_BYTES_MAX;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 127, 128, 16_383, 16_384, 65_536, LIMIT})
  void legalPacketsPassUnchanged(int length) throws IOException {
    byte[] stream = join(packet(PUBLISH, length), packet(PUBACK, 2), packet(PUBLISH, length));
    assertThat(new PacketLimiter(new ByteArrayInputStream(stream)).readAllBytes())
        .isEqualTo(stream);
  }

  @ParameterizedTest
  @ValueSource(ints = {LIMIT + 1, 2 * 1024 * 1024, 5 * 1024 * 1024})
  void aLargePublishIsCutAndTheNextPacketIsIntact(int length) throws IOException {
    byte[] large = packet(PUBLISH, length);
    byte[] next = packet(PUBACK, 2);
    byte[] cut = packet(PUBLISH, LIMIT);
    // Four bytes announce 2 MiB, three announce the limit: the body starts at another place.
    int bodyAt = large.length - length;
    System.arraycopy(large, bodyAt, cut, cut.length - LIMIT, LIMIT);
    assertThat(new PacketLimiter(new ByteArrayInputStream(join(large, next))).readAllBytes())
        .isEqualTo(join(cut, next));
  }

  @ParameterizedTest(name = "properties of {0} bytes, payload of {1}, QoS {2}")
  @CsvSource({
    "12000, 59000, 1",
    "12000, 200000, 1",
    "60000, 30000, 0",
    "120000, 4, 1",
    "120000, 0, 0"
  })
  void longPropertiesNeverMakeACutPayloadLookWhole(int propertyBytes, int payloadBytes, int qos)
      throws Exception {
    Random random = new Random(1);
    byte[] payload = new byte[payloadBytes];
    random.nextBytes(payload);
    MqttProperties properties = new MqttProperties();
    properties.setUserProperties(
        Collections.nCopies(4, new UserProperty("p", "p".repeat(propertyBytes / 4))));
    MqttPublish sent =
        new MqttPublish("t", new MqttMessage(payload, qos, false, properties), properties);
    sent.setMessageId(qos);
    byte[] connack = {0x20, 3, 0, 0, 0};
    byte[] next = packet(PUBACK, 2);

    byte[] passed =
        readAll(
            new PacketLimiter(new Stuttering(join(connack, sent.serialize(), next), random)),
            random);

    assertThat(passed).endsWith(next);
    byte[] packet = Arrays.copyOfRange(passed, connack.length, passed.length - next.length);
    byte[] seen =
        ((MqttPublish) MqttWireMessage.createWireMessage(packet)).getMessage().getPayload();
    if (payloadBytes <= 65_536) {
      assertThat(seen).hasSameSizeAs(payload).isEqualTo(payload);
    } else {
      assertThat(seen).hasSizeGreaterThan(65_536);
    }
  }

  @Test
  void anyOtherLargePacketIsAnError() {
    PacketLimiter limiter = new PacketLimiter(new ByteArrayInputStream(packet(PUBACK, LIMIT + 1)));
    assertThatThrownBy(limiter::readAllBytes).isInstanceOf(IOException.class);
  }

  @Test
  void aLengthOfFiveBytesIsAnError() {
    byte[] stream = {PUBLISH, -1, -1, -1, -1, 1};
    assertThatThrownBy(new PacketLimiter(new ByteArrayInputStream(stream))::readAllBytes)
        .isInstanceOf(IOException.class);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void aSlowSocketThatTimesOutAnywhereChangesNothing(long seed) throws IOException {
    Random random = new Random(seed);
    byte[] large = packet(PUBLISH, LIMIT + 70_000);
    byte[] stream = join(packet(PUBLISH, 300), large, packet(PUBACK, 2), packet(PUBLISH, 0));
    byte[] expected = new PacketLimiter(new ByteArrayInputStream(stream)).readAllBytes();

    PacketLimiter limiter = new PacketLimiter(new Stuttering(stream, random));
    assertThat(readAll(limiter, random)).isEqualTo(expected);
  }

  private static byte[] readAll(PacketLimiter limiter, Random random) throws IOException {
    ByteArrayOutputStream seen = new ByteArrayOutputStream();
    byte[] buffer = new byte[1_000];
    int count = 0;
    while (count >= 0) {
      try {
        count = limiter.read(buffer, 0, 1 + random.nextInt(buffer.length));
        seen.write(buffer, 0, Math.max(count, 0));
      } catch (SocketTimeoutException e) {
        count = 0; // as Paho does: try again
      }
    }
    return seen.toByteArray();
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void pahoGetsLittleOfALongPayloadWhichIsRestoredWhole(long seed) throws Exception {
    Random random = new Random(seed);
    List<MqttPublish> sent = new ArrayList<>();
    for (int length : new int[] {0, 63, 1_000, 1_025, 65_536, 1_025 + random.nextInt(40_000)}) {
      sent.add(publish("t".repeat(1 + random.nextInt(255)), "", random, length));
    }
    sent.add(publish("t".repeat(255), "p".repeat(124), random, 32_768));
    List<MqttPublish> seen = assertRestored(sent, random);
    assertThat(seen).allMatch(one -> one.getMessage().getPayload().length <= 1_024);
  }

  @Test
  void packetsWithLongTopicsOrPropertiesArriveToo() throws Exception {
    Random random = new Random(1);
    List<MqttPublish> sent =
        List.of(
            publish("t".repeat(256), "", random, 5_000),
            publish("t".repeat(2_000), "", random, 0),
            publish("t", "p".repeat(125), random, 5_000),
            publish("t", "p".repeat(2_000), random, 5_000));
    assertThat(assertRestored(sent, random))
        .extracting(one -> one.getMessage().getPayload().length)
        .containsExactly(5_000, 0, 5_000, 5_000);
  }

  @Test
  void pahoSeesALongPayloadArriveButNeverGetsItsEndEarly() throws Exception {
    byte[] packet = publish("t", "", new Random(1), 65_536).serialize();
    int whole = passed(packet, packet.length);
    for (int arrived = 4_096; arrived < packet.length; arrived += 2_048) {
      assertThat(passed(packet, arrived)).isGreaterThan(passed(packet, arrived - 2_048));
    }
    assertThat(passed(packet, packet.length - 1)).isLessThan(whole);
  }

  private static int passed(byte[] stream, int arrived) throws IOException {
    return new PacketLimiter(new ByteArrayInputStream(stream, 0, arrived)).readAllBytes().length;
  }

  private static MqttPublish publish(String topic, String type, Random random, int length) {
    byte[] payload = new byte[length];
    random.nextBytes(payload);
    MqttProperties properties = new MqttProperties();
    properties.setContentType(type.isEmpty() ? null : type);
    MqttMessage message = new MqttMessage(payload, 0, random.nextBoolean(), properties);
    return new MqttPublish(topic, message, properties);
  }

  /** Sends the packets over a slow socket, and returns them as Paho decodes them. */
  private static List<MqttPublish> assertRestored(List<MqttPublish> sent, Random random)
      throws IOException, MqttException {
    ByteArrayOutputStream stream = new ByteArrayOutputStream();
    for (MqttPublish one : sent) {
      stream.writeBytes(one.serialize());
    }
    PacketLimiter limiter = new PacketLimiter(new Stuttering(stream.toByteArray(), random));
    DataInputStream passed =
        new DataInputStream(new ByteArrayInputStream(readAll(limiter, random)));
    List<MqttPublish> seen = new ArrayList<>();
    for (MqttPublish one : sent) {
      passed.mark(0);
      passed.skipNBytes(1);
      VariableByteInteger length = MqttDataTypes.readVariableByteInteger(passed);
      passed.reset();
      byte[] packet = passed.readNBytes(1 + length.getEncodedLength() + length.getValue());
      MqttPublish read = (MqttPublish) MqttWireMessage.createWireMessage(packet);
      assertThat(read.getTopicName()).isEqualTo(one.getTopicName());
      assertThat(limiter.restore(read.getMessage().getPayload()))
          .isEqualTo(one.getMessage().getPayload());
      seen.add(read);
    }
    assertThat(passed.available()).isZero();
    return seen;
  }

  /** Returns a few bytes at a time, or a timeout. */
  private static final class Stuttering extends InputStream {
    private final ByteArrayInputStream bytes;
    private final Random random;

    Stuttering(byte[] bytes, Random random) {
      this.bytes = new ByteArrayInputStream(bytes);
      this.random = random;
    }

    @Override
    public int read() throws IOException {
      stutter();
      return bytes.read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      stutter();
      return bytes.read(target, offset, Math.min(length, 1 + random.nextInt(5_000)));
    }

    private void stutter() throws IOException {
      if (random.nextInt(3) == 0) {
        throw new SocketTimeoutException("no bytes yet");
      }
    }
  }

  private static byte[] packet(int type, int length) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(type);
    int rest = length;
    do {
      int digit = rest & 0x7f;
      rest >>= 7;
      out.write(rest > 0 ? digit | 0x80 : digit);
    } while (rest > 0);
    byte[] body = new byte[length];
    new Random(length).nextBytes(body);
    out.writeBytes(body);
    return out.toByteArray();
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  @Test
  void onlyTheReasonCodesOfAcknowledgementsAreReplaced() throws IOException {
    // A PUBACK, a SUBACK with 130 bytes of properties, one of MQTT 3.1.1, and a PUBLISH.
    String packets =
        "40039696%s" + "90890197978201" + "97".repeat(130) + "%s" + "90059797800080" + "3003969696";
    byte[] sent = HexFormat.of().parseHex(packets.formatted("96", "9787a2"));
    assertThat(
            HexFormat.of()
                .formatHex(new PacketLimiter(new ByteArrayInputStream(sent)).readAllBytes()))
        .isEqualTo(packets.formatted("97", "9e8780"));
  }
}
