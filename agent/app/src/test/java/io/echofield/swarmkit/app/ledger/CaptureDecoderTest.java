package io.echofield.swarmkit.app.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.SwarmId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CaptureDecoderTest {
  @Test
  void aFrameIsReadAsBytesOrAsHexFromAnyEditor() throws IOException {
    CaptureDecoder decoder =
        new CaptureDecoder(
            new SwarmId(Bytes.ofHex("01".repeat(16))),
            frame -> new Decoded.Accepted<>(frame.hex()),
            _ -> Optional.empty());
    for (byte[] file :
        List.of(
            Bytes.ofHex("0802ff00").toArray(),
            "0802ff00\n".getBytes(StandardCharsets.UTF_8),
            "\uFEFF0802FF00\r\n".getBytes(StandardCharsets.UTF_8),
            "0802ff00\r\n".getBytes(StandardCharsets.UTF_16))) {
      List<String> frames = new ArrayList<>();
      assertThat(decoder.decode(new ByteArrayInputStream(file), frames::add)).isEmpty();
      assertThat(frames).containsExactly("0802ff00");
    }
  }
}
