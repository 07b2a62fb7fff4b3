package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Encrypted frames, and the vectors of PROTOCOL.md. */
final class EncryptedFramesTest {
  private static final Bytes KEY = Bytes.ofHex("11".repeat(32));
  private static final Bytes NEXT = Bytes.ofHex("22".repeat(32));
  private static final FrameKeys KEYS = FrameKeys.of(KEY).withEncryption();
  private static final Message STATUS = new Message.Delta(GoldenVectors.statuses().subList(0, 1));

  @Test
  @Shows("F-20")
  void theVectorsAreThoseOfTheProtocol() throws IOException {
    String protocol =
        Files.readString(Checkout.ROOT.resolve("proto/PROTOCOL.md")).replaceAll("\\s", "");
    assertThat(protocol)
        .contains("frame" + write(KEYS, STATUS).hex())
        .contains("keyID" + KeyPurpose.idOf(KEY).hex())
        .contains("link" + KeyPurpose.CHAIN.cipher(KEY).encrypt(Bytes.EMPTY, NEXT).hex())
        .contains(
            "record"
                + KeyPurpose.FILES.cipher(KEY).encrypt(Bytes.EMPTY, Bytes.ofHex("1200")).hex());
  }

  @Test
  @Shows({"F-20", "F-21"})
  void eachKindOfMessageGrowsBySevenBytesAndIsReadAgain() {
    GoldenVectors.messages()
        .forEach((name, message) -> {
          for (Optional<Signer> signer :
              List.of(Optional.<Signer>empty(), Optional.<Signer>of(GoldenVectors.ROVER))) {
            Bytes plain = GoldenVectors.FRAMES.encode(message, signer);
            Bytes encrypted = codec(KEYS).encode(message, signer);
            assertThat(encrypted.size()).as(name).isEqualTo(plain.size() + 7);
            assertThat(codec(KEYS).decode(encrypted))
                .as(name)
                .isEqualTo(GoldenVectors.FRAMES.decode(plain));
          }
        });
    assertThat(codec(KEYS).overheadBytes()).isEqualTo(GoldenVectors.FRAMES.overheadBytes() + 7);
  }

  @Test
  @Shows("F-20")
  void anyChangedBitAndAnyOtherKeyIsRefused() {
    Bytes frame = write(KEYS, STATUS);
    for (int bit = 0; bit < 8 * frame.size(); bit++) {
      byte[] changed = frame.toArray();
      changed[bit / 8] ^= (byte) (1 << (bit % 8));
      assertThat(read(KEYS, Bytes.copyOf(changed))).isEqualTo(FrameCodec.WRONG_MAC);
    }
    assertThat(read(FrameKeys.of(NEXT).withEncryption(), frame)).isEqualTo(FrameCodec.WRONG_MAC);
    assertThat(read(new FrameKeys(NEXT, List.of(), List.of(KEY), true), frame))
        .isEqualTo(FrameCodec.EARLIER_KEY);
  }

  @Test
  @Shows("F-21")
  void aSwarmThatEncryptsRefusesPlainFramesAndALateMemberFollows() {
    assertThat(read(KEYS, write(FrameKeys.of(KEY), STATUS))).isEqualTo(FrameCodec.NOT_ENCRYPTED);
    AtomicInteger heard = new AtomicInteger();
    FrameKeySource late =
        new FrameKeySource() {
          @Override
          public FrameKeys get() {
            return FrameKeys.of(KEY);
          }

          @Override
          public void onEncryptedFrame() {
            heard.incrementAndGet();
          }
        };
    FrameWire reader =
        new FrameWire(GoldenVectors.HASH, late, GoldenVectors.BASE.author(), GoldenVectors.ENTRIES);
    assertThat(reader.decode(write(FrameKeys.of(NEXT).withEncryption(), STATUS)))
        .isInstanceOf(Decoded.Rejected.class);
    assertThat(heard).as("a stranger cannot switch it on").hasValue(0);
    assertThat(reader.decode(write(KEYS, STATUS))).isInstanceOf(Decoded.Accepted.class);
    assertThat(heard).hasValue(1);
  }

  @Test
  @Shows("K-18")
  void duringAChangeOfKeysTheOldOneOpensOnlyTheRoster() {
    FrameKeys changing = new FrameKeys(KEY, List.of(NEXT), List.of(), true);
    Entry revoke = GoldenVectors.entries().get("entry-roster-revoke");
    assertThat(read(KEYS, write(changing, new Message.Entries(List.of(revoke))))).isEqualTo("read");
    assertThat(read(KEYS, write(changing, new Message.Delta(List.of(revoke))))).isEqualTo("read");
    for (Message other :
        List.of(STATUS, new Message.Entries(List.of(revoke, GoldenVectors.create())))) {
      assertThat(read(KEYS, write(changing, other))).isEqualTo(FrameCodec.WRONG_MAC);
      assertThat(read(changing, write(changing, other))).isEqualTo("read");
    }
  }

  private static FrameWire codec(FrameKeys keys) {
    return new FrameWire(
        GoldenVectors.HASH, () -> keys, GoldenVectors.ROVER.author(), GoldenVectors.ENTRIES);
  }

  private static Bytes write(FrameKeys keys, Message message) {
    return codec(keys).encode(message, Optional.empty());
  }

  private static String read(FrameKeys keys, Bytes frame) {
    return new FrameWire(
            GoldenVectors.HASH, () -> keys, GoldenVectors.BASE.author(), GoldenVectors.ENTRIES)
        .decode(frame)
        .fold(read -> "read", reason -> reason);
  }
}
