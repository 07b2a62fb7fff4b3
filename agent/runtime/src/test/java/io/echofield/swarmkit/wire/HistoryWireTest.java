package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.HistoryWire.Part;
import io.echofield.swarmkit.wire.HistoryWire.SignedMessage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryWireTest {
  private static final Author BASE = new Author(Bytes.ofHex("0102030405ff"));
  private static final long NOW = 1_800_000_000_000L;

  private final Ed25519Signer van = Ed25519Signer.ofSeed(Bytes.copyOf(new byte[32]));
  private final SwarmHash hash = hash("00");
  private final FrameWire frames =
      new FrameWire(hash, Bytes.copyOf(new byte[32]), van.author(), new EntryWire(hash));
  private final HistoryWire wire = new HistoryWire(hash, frames, van, new Ed25519Verifier());

  @Shows("P-1")
  @ParameterizedTest(name = "frames of {0} bytes")
  @ValueSource(ints = {LinkLimits.FRAME_BYTES_MIN, 20_000, LinkLimits.LAN_FRAME_BYTES})
  void theLargestMessageFitsEveryLinkAndMeansNothingToTheCore(int frameBytes) {
    HistoryMessage answer = answer(HistoryWire.MESSAGE_BYTES_MAX - 256);
    Bytes joined = Bytes.EMPTY;
    for (Bytes frame : wire.frames(wire.sign(answer), BASE, HistoryWire.HOPS_MAX, frameBytes)) {
      assertThat(frame.size()).isLessThanOrEqualTo(frameBytes);
      assertThat(FrameWire.hasHistory(frame)).isTrue();
      assertThat(((Decoded.Accepted<Frame>) frames.decode(frame)).value().message())
          .isEqualTo(new Message.Entries(List.of()));
      joined = joined.concat(((Decoded.Accepted<Part>) wire.decodePart(frame)).value().bytes());
    }
    SignedMessage read = ((Decoded.Accepted<SignedMessage>) wire.decode(joined)).value();
    assertThat(read.message()).isEqualTo(answer);
    assertThat(wire.isValid(read)).isTrue();
  }

  @Shows("P-2")
  @Test
  void aChangedByteOrAnotherSwarmMakesItInvalid() {
    Bytes signed = wire.sign(answer(3));
    for (int i = 0; i < signed.size(); i++) {
      byte[] changed = signed.toArray();
      changed[i] ^= 1;
      assertThat(wire.decode(Bytes.copyOf(changed)).<Boolean>fold(wire::isValid, reason -> false))
          .isFalse();
    }
    HistoryWire other = new HistoryWire(hash("01"), frames, van, new Ed25519Verifier());
    assertThat(other.isValid(((Decoded.Accepted<SignedMessage>) other.decode(signed)).value()))
        .isFalse();
    byte[] frame = wire.frames(signed, BASE, 0, 1_000).get(0).toArray();
    frame[frame.length - 1] ^= 1;
    assertThat(wire.decodePart(Bytes.copyOf(frame))).isInstanceOf(Decoded.Rejected.class);
  }

  @Test
  @Campaign
  void damagedMessagesAndPartsAreReadOrRefused() {
    Bytes signed = wire.sign(answer(20));
    Bytes frame = wire.frames(signed, BASE, 1, LinkLimits.FRAME_BYTES_MIN).get(1);
    byte[] part = frame.slice(14, frame.size() - FrameEnvelope.MAC_FIELD_BYTES).toArray();
    assertThat(frames.withHistory(part)).isEqualTo(frame);
    Fuzzer.test(
        new Fuzzer.Target(
            "a message about past health",
            List.of(signed.toArray()),
            NoRefusal.class,
            input -> wire.decode(Bytes.copyOf(input))));
    Fuzzer.test(
        new Fuzzer.Target(
            "a part of it",
            List.of(part),
            NoRefusal.class,
            input -> wire.decodePart(frames.withHistory(input))));
  }

  private HistoryMessage answer(int bytes) {
    Bytes summaries = Bytes.copyOf(new byte[bytes]);
    return new HistoryMessage(
        HistoryMessage.Kind.ANSWER,
        BASE,
        van.author(),
        true,
        3_600,
        NOW,
        NOW - 1_000,
        NOW,
        summaries,
        Bytes.ofHex("0a00"));
  }

  private static SwarmHash hash(String hexByte) {
    return new SwarmHash(new SwarmId(Bytes.ofHex(hexByte.repeat(SwarmId.BYTES))));
  }
}
