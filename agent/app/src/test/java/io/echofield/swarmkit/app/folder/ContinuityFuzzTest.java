package io.echofield.swarmkit.app.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Damaged continuity files whose checksum is valid all the same. */
@Campaign
class ContinuityFuzzTest {
  private static final String LINES =
      """
      echofield continuity 1
      author 4e7f00c2d1e4
      nonce 5f0c3a9be1d20c44
      session 17
      epoch 5eed0001
      seq 133
      file 1310722
      folder 1310721
      written 1795420800000
      path /var/lib/echofield/node-a
      host node-a.local
      node node-a
      machine product 3a7f00c2d1e4b596
      break restored 1795420800000 the store is older
      """;

  @Test
  void aDamagedFileIsReadOrRefused() {
    assertThat(ContinuityText.parse(sealed(LINES))).isPresent();
    Fuzzer.test(
        Target.ofText(
            "a continuity file",
            List.of(LINES),
            NoRefusal.class,
            text -> ContinuityText.parse(sealed(text)).ifPresent(ContinuityText::render)));
  }

  private static String sealed(String lines) {
    CRC32 crc = new CRC32();
    crc.update(lines.getBytes(StandardCharsets.UTF_8));
    return lines + "crc " + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n";
  }
}
