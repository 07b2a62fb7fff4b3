package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.testing.Shows;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages of nodes that do not know the swarm's key. */
class EnrolWireTest {
  private static final Author JOINER = new Author(Bytes.ofHex("010203040506"));
  private static final Bytes SOME = Bytes.ofHex("aabb");

  static Stream<EnrolMessage> messages() {
    return Stream.of(
        new EnrolMessage.JoinRequest(SOME, Bytes.ofHex("01"), Bytes.ofHex("02")),
        new EnrolMessage.JoinAnswer(SOME, JOINER, Bytes.ofHex("01"), Bytes.ofHex("02")),
        new EnrolMessage.KeyRequest(JOINER, 0, 3, bytes(8), bytes(64)),
        new EnrolMessage.KeyAnswer(7, List.of(SOME, Bytes.ofHex("cc"))));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void aMessageIsReadAsItWasWritten(EnrolMessage message) {
    Bytes payload = EnrolWire.encode(message);
    assertThat(EnrolWire.isEnrolment(payload)).isTrue();
    assertThat(EnrolWire.decode(payload)).isEqualTo(new Decoded.Accepted<>(message));
  }

  @ParameterizedTest(name = "\"{0}\"")
  @ValueSource(
      strings = {
        "",
        "08011206",
        "45464531", // nothing in it
        "45464531ff",
        "454645312a00", // a kind that is not known
        "454645311a00", // a key request without anything
        "454645312200" // a key answer without entries
      })
  void anythingElseIsRefused(String payload) {
    assertThat(EnrolWire.decode(Bytes.ofHex(payload))).isInstanceOf(Decoded.Rejected.class);
  }

  @Test
  @Shows("K-11")
  void sealedContentIsReadAsItWasWritten() {
    EnrolMessage.JoinDetails wish =
        new EnrolMessage.JoinDetails(
            "van-2",
            bytes(32),
            Optional.of(new SwarmId(bytes(16))),
            bytes(64),
            true,
            true,
            Optional.of(0L),
            true);
    assertThat(EnrolWire.decodeJoinDetails(EnrolWire.encode(wish)))
        .isEqualTo(new Decoded.Accepted<>(wish));
    EnrolMessage.Grant grant =
        new EnrolMessage.Grant(
            "",
            "",
            "van-2",
            "North Sea",
            "swarm",
            bytes(16),
            bytes(32),
            2,
            bytes(32),
            "base",
            List.of("mqtts://base:8883"),
            List.of(SOME),
            true);
    assertThat(EnrolWire.decodeGrant(EnrolWire.encode(grant)))
        .isEqualTo(new Decoded.Accepted<>(grant));
    assertThat(grant.toString()).doesNotContain(bytes(32).hex());
    EnrolMessage.Grant refused = EnrolMessage.Grant.refused("used up", "echofield swarm invite");
    assertThat(EnrolWire.decodeGrant(EnrolWire.encode(refused)))
        .isEqualTo(new Decoded.Accepted<>(refused));
  }

  @Test
  void keysOfAnotherLengthAreRefused() {
    assertThat(
            EnrolWire.decodeJoinDetails(
                EnrolWire.encode(
                    new EnrolMessage.JoinDetails(
                        "van-2",
                        bytes(31),
                        Optional.empty(),
                        bytes(64),
                        false,
                        false,
                        Optional.empty(),
                        false))))
        .isInstanceOf(Decoded.Rejected.class);
    assertThat(EnrolWire.decodeGrant(Bytes.EMPTY)).isInstanceOf(Decoded.Rejected.class);
  }

  private static Bytes bytes(int count) {
    byte[] bytes = new byte[count];
    Arrays.fill(bytes, (byte) count);
    return Bytes.copyOf(bytes);
  }
}
