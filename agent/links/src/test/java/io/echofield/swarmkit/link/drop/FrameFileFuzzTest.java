package io.echofield.swarmkit.link.drop;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Damaged files of a shared folder. */
@Campaign
class FrameFileFuzzTest {
  @Test
  void aDamagedFileGivesTheFramesThatAreIntact() {
    byte[] file =
        FrameFile.encode(
            List.of(
                new FrameFile.Frame(Channel.DELTA, Bytes.ofHex("01".repeat(80))),
                new FrameFile.Frame(Channel.SYNC, Bytes.ofHex("02"))));
    Fuzzer.test(new Target("a file", List.of(file), NoRefusal.class, FrameFile::decode));
  }
}
