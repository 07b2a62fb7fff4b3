package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TransferWireTest {
  private static final Bytes KEY = filled(32, 1);
  private static final TransferWire WIRE = new TransferWire(() -> FrameKeys.of(KEY));

  private static Bytes filled(int length, int value) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return Bytes.copyOf(bytes);
  }

  private static TransferMessage message(Content content) {
    return new TransferMessage(
        new Author(filled(6, 2)),
        new Author(filled(6, 3)),
        8,
        new TaskId(filled(16, 4)),
        0xffffff,
        content);
  }

  static Stream<Content> contents() {
    return Stream.of(
        new TransferMessage.Request(filled(8, 5), 3, 1L << 32, 1 << 20, 32_768, 7, true),
        new TransferMessage.Part(2, 9, filled(40, 'x')),
        new TransferMessage.Offer(1L << 32, filled(32, 6), filled(64, 7)),
        new TransferMessage.Receipt(""),
        new TransferMessage.Receipt("no room"),
        TransferMessage.Refusal.BUDGET);
  }

  @ParameterizedTest
  @MethodSource("contents")
  @Shows("Y-2")
  void onlyMembersReadAPacketAlsoInASwarmThatDoesNotEncrypt(Content content) {
    Bytes packet = WIRE.encode(message(content));

    assertThat(WIRE.decode(packet)).isEqualTo(new Decoded.Accepted<>(message(content)));
    assertThat(packet.hex()).startsWith("08041200").doesNotContain("78787878", "04040404");
    assertThat(new TransferWire(() -> FrameKeys.of(filled(32, 9))).decode(packet))
        .isInstanceOf(Decoded.Rejected.class);
  }

  @Test
  void noPartExceedsItsOverhead() {
    Content part = new TransferMessage.Part(Integer.MAX_VALUE, 1L << 32, filled(32_768, 0));

    assertThat(WIRE.encode(message(part)).size())
        .isLessThanOrEqualTo(32_768 + TransferWire.PART_OVERHEAD_BYTES);
  }

  @ParameterizedTest
  @MethodSource("contents")
  void whateverAMemberEncryptsIsRefusedOrValid(Content content) {
    AesSiv cipher = KeyPurpose.TRANSFERS.cipher(KEY);
    Bytes packet = WIRE.encode(message(content));
    Bytes plain =
        cipher.decrypt(FrameCipher.TRANSFER_PREFIX, packet.slice(4, packet.size())).orElseThrow();
    SplittableRandom random = new SplittableRandom(plain.size());
    for (int i = 0; i < 2_000; i++) {
      byte[] bytes = plain.slice(0, plain.size() - (i % 4 == 0 ? random.nextInt(9) : 0)).toArray();
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      Bytes junk =
          FrameCipher.TRANSFER_PREFIX.concat(
              cipher.encrypt(FrameCipher.TRANSFER_PREFIX, Bytes.copyOf(bytes)));
      if (WIRE.decode(junk) instanceof Decoded.Accepted<TransferMessage> read) {
        assertThat(WIRE.decode(WIRE.encode(read.value()))).isEqualTo(read);
      }
    }
  }

  private static TransferMessage.Part part(Bytes bytes, TransferMessage.Form form) {
    return new TransferMessage.Part(Integer.MAX_VALUE, 1L << 32, bytes, form);
  }

  @Test
  @Shows("Y-34")
  void aLargePartHasANewNonceEachTimeAndAnyChangeIsNoticed() {
    TransferMessage message = message(part(filled(5_000, 'x'), TransferMessage.Form.PLAIN));
    Bytes packet = WIRE.encode(message);

    assertThat(packet.hex()).startsWith("0804120063633230").doesNotContain("78787878", "04040404");
    assertThat(WIRE.encode(message).slice(8, 20)).isNotEqualTo(packet.slice(8, 20));
    assertThat(WIRE.decode(packet)).isEqualTo(new Decoded.Accepted<>(message));
    assertThat(new TransferWire(() -> FrameKeys.of(filled(32, 9))).decode(packet))
        .isInstanceOf(Decoded.Rejected.class);
    for (int at = 0; at < packet.size(); at += at < 64 ? 1 : 97) {
      byte[] changed = packet.toArray();
      changed[at] ^= 1;
      assertThat(WIRE.decode(Bytes.copyOf(changed))).isInstanceOf(Decoded.Rejected.class);
      assertThat(WIRE.decode(packet.slice(0, at))).isInstanceOf(Decoded.Rejected.class);
    }
  }

  @Test
  @Shows("Y-34")
  void aPartForAnEarlierReleaseKeepsItsCipher() {
    Bytes packet = WIRE.encode(message(part(filled(32_768, 'x'), TransferMessage.Form.RELEASED)));

    assertThat(
            KeyPurpose.TRANSFERS
                .cipher(KEY)
                .decrypt(FrameCipher.TRANSFER_PREFIX, packet.slice(4, packet.size())))
        .isPresent();
  }

  @Test
  void theLargestPartFitsIntoItsPacketInEveryForm() {
    for (int packetBytes = 4_150; packetBytes < 4_250; packetBytes++) {
      for (TransferMessage.Form form : TransferMessage.Form.values()) {
        Bytes bytes = filled(TransferWire.partBytesMax(packetBytes), 1);
        assertThat(WIRE.encode(message(part(bytes, form))).size()).isLessThanOrEqualTo(packetBytes);
      }
    }
  }

  @Test
  @Shows("Y-35")
  void aCompressedPartExpandsToNoMoreThanAPart() {
    Bytes text = filled(TransferMessage.PART_BYTES_MAX, 'x');
    TransferMessage.Part small = part(text, TransferMessage.Form.PLAIN).deflated();
    assertThat(WIRE.decode(WIRE.encode(message(small))))
        .isEqualTo(new Decoded.Accepted<>(message(small)));
    assertThat(small.content()).contains(text);

    for (int size : new int[] {TransferMessage.PART_BYTES_MAX + 1, 10_000_000}) {
      assertThat(part(filled(size, 0), TransferMessage.Form.PLAIN).deflated().content()).isEmpty();
    }
    assertThat(part(small.bytes().slice(0, 9), TransferMessage.Form.DEFLATED).content()).isEmpty();
  }
}
