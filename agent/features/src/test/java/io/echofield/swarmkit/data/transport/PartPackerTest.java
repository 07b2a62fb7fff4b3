package io.echofield.swarmkit.data.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.TransferMessage.Compression;
import io.echofield.swarmkit.wire.TransferMessage.Form;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@Shows("Y-35")
class PartPackerTest {
  private static final Bytes TEXT =
      Bytes.copyOf("2027-01-04,12.5,ok\n".repeat(1_000).getBytes(StandardCharsets.UTF_8));

  /** The clock is read before and after compressing, so that takes one millisecond. */
  private long nanos;

  private final PartPacker packer = new PartPacker(() -> nanos += 1_000_000);

  private static Request request(Compression compression) {
    return new Request(Bytes.EMPTY, 0, 0, 32_768, 32_768, 0, false, compression);
  }

  private long compressed(Request request, int parts) {
    return IntStream.range(0, parts)
        .filter(i -> packer.pack(request, 0, TEXT).form() == Form.DEFLATED)
        .count();
  }

  @Test
  void textShrinksAndPicturesStay() {
    byte[] picture = new byte[32_768];
    new SplittableRandom(1).nextBytes(picture);
    Part text = packer.pack(request(Compression.IF_CHEAP), 0, TEXT);

    assertThat(text.bytes().size()).isLessThan(TEXT.size() / 10);
    assertThat(text.content()).contains(TEXT);
    assertThat(packer.pack(request(Compression.ALWAYS), 0, Bytes.copyOf(picture)).form())
        .isEqualTo(Form.PLAIN);
    assertThat(packer.pack(request(Compression.ALWAYS), 0, TEXT.slice(0, 3)).content())
        .contains(TEXT.slice(0, 3));
  }

  @Test
  void anEarlierReleaseGetsWhatItReadsAlsoOverAMeteredLink() {
    Request request = request(Compression.UNSUPPORTED).over(1_000, true);
    assertThat(packer.pack(request, 7, TEXT)).isEqualTo(new Part(0, 7, TEXT, Form.RELEASED));
  }

  @Test
  void compressionGetsAQuarterOfTheTimeOnAFastLine() {
    assertThat(compressed(request(Compression.IF_CHEAP).over(32_768, false), 2_000))
        .isGreaterThan(1_000);
    long start = nanos;
    long millis = compressed(request(Compression.IF_CHEAP), 3_000);
    assertThat(1e6 * millis / (nanos - start)).isBetween(0.24, 0.26);
  }

  @Test
  void oneMeteredLinkOnTheWayLiftsThatLimit() {
    Request request = request(Compression.IF_CHEAP).over(32_768, true).over(32_768, false);
    assertThat(compressed(request, 2_000)).isEqualTo(2_000);
  }
}
