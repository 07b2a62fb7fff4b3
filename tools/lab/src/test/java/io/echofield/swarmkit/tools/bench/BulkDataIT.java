package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.it.harness.InLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Real agents that move so much data that they take their fastest path. */
@Needs.Time
class BulkDataIT extends InLab {
  private static final Duration IDLE_MAX = Duration.ofMinutes(2);
  private static final String NSS = "libsoftokn3";

  private TutorialSwarm swarm;

  private String librariesOf(String node) throws IOException {
    Matcher pid =
        Pattern.compile("\"pid\"\\D+(\\d+)")
            .matcher(Files.readString(swarm.dataDir(node).resolve("running.json")));
    assertThat(pid.find()).isTrue();
    return Files.readString(Path.of("/proc", pid.group(1), "maps"));
  }

  private static long bytesOn(TcpProxy line) {
    return line.bytesToTarget() + line.bytesFromTarget();
  }

  @Test
  void picturesResumeAfterCutsAndKillsAndTextTravelsCompressed() throws Exception {
    swarm =
        TutorialSwarm.create(
            folder.resolve("swarm"),
            new Build("this", lab.home().resolve("bin/echofield")),
            List.of(AgentPair.VAN));
    Path camera = Files.createDirectory(folder.resolve("camera"));
    FileBatch pictures = new FileBatch("pictures", 8, 20_000_000);
    FileBatch text = new FileBatch("readings", 1, 2_000_000, RandomFile.CSV);
    pictures.write(folder);
    text.write(folder);
    try (EchoCollector collector = new EchoCollector(swarm, folder, camera, true)) {
      TcpProxy line = collector.proxy();
      assertThat(librariesOf(AgentPair.VAN) + librariesOf(TutorialSwarm.BASE)).doesNotContain(NSS);

      pictures.move(folder, camera);
      await("30 MB are sent", IDLE_MAX).until(() -> bytesOn(line) > 30_000_000);
      line.cut();
      line.heal();
      await("60 MB are sent", IDLE_MAX).until(() -> bytesOn(line) > 60_000_000);
      collector.pair().kill(true);
      await("90 MB are sent", IDLE_MAX).until(() -> bytesOn(line) > 90_000_000);
      collector.pair().kill(false);
      await("the pictures are at home", IDLE_MAX)
          .until(pictures.arrivedIn(collector.target())::isMet);
      await("the station has its receipts", IDLE_MAX).until(pictures.deletedFrom(camera)::isMet);

      pictures.verify(collector.target());
      assertThat(bytesOn(line)).isLessThan(pictures.bytes() + 20_000_000);
      assertThat(List.of(librariesOf(AgentPair.VAN), librariesOf(TutorialSwarm.BASE)))
          .allMatch(maps -> maps.contains(NSS));

      long before = bytesOn(line);
      text.move(folder, camera);
      await("the text is at home", IDLE_MAX).until(text.arrivedIn(collector.target())::isMet);
      text.verify(collector.target());
      assertThat(bytesOn(line) - before).isLessThan(text.bytes() / 3);
    }
  }
}
