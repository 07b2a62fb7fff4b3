package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;

/** Damaged health histories, also those that are damaged before they are compressed. */
@Campaign
class HistoryFuzzTest {
  @Test
  void aDamagedHistoryIsReadOrRefused() throws IOException {
    byte[] file = SampleCodec.encode(samples());
    Fuzzer.test(new Target("a history", List.of(file), IOException.class, SampleCodec::decode));
    Fuzzer.test(
        new Target(
            "the content of a history",
            List.of(inflated(file)),
            IOException.class,
            input -> SampleCodec.decode(deflated(input))));
  }

  private static List<Sample> samples() {
    List<Sample> samples = new ArrayList<>();
    for (int i = 1; i <= 20; i++) {
      Reading disk = new Reading("disk_pct", 80_000 + i, HealthState.DEGRADED);
      Reading load = new Reading("load1", 400L * i, HealthState.OK);
      samples.add(Sample.of(i, 1, 1_790_000_000_000L + i, i, Findings.of(List.of(disk, load))));
    }
    return samples;
  }

  static byte[] inflated(byte[] bytes) throws IOException {
    try (InflaterInputStream in =
        new InflaterInputStream(new ByteArrayInputStream(bytes), new Inflater(true))) {
      return in.readAllBytes();
    }
  }

  static byte[] deflated(byte[] bytes) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
    try (DeflaterOutputStream packed = new DeflaterOutputStream(out, deflater)) {
      packed.write(bytes);
    } finally {
      deflater.end();
    }
    return out.toByteArray();
  }
}
