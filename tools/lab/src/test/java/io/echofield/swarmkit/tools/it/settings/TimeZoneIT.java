package io.echofield.swarmkit.tools.it.settings;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** A running agent follows the link that names its time zone, as {@code timedatectl} sets it. */
@Needs.Time
class TimeZoneIT extends InLab {
  @Test
  void aScheduleFollowsTheNewZoneWithoutAReload() throws Exception {
    setZone("Asia/Tokyo");
    Path config =
        Files.writeString(
            folder.resolve("van.yaml"),
            "node_id: van\ndata_dir: "
                + lab.data("van")
                + "\nschedules: [{do: collect-diagnostics, at: '03:00', spread: 0s}]\n");
    Path log = folder.resolve("van.log");
    List<String> command =
        List.of(
            "env",
            "TZ=:" + folder.resolve("localtime"),
            lab.home() + "/bin/echofield",
            "agent",
            "run",
            "-c",
            config.toString());
    Lab.Node van = lab.answering("van", lab.data("van"), lab.start(command, log, log), log);
    Callable<String> next =
        () -> van.ask("schedule.list", Map.of()).docs("schedules").get(0).text("next_run");
    assertThat(next.call()).contains("T18:00");

    setZone("Africa/Nairobi");

    await("03:00 is that of the new zone").until(next, time -> time.contains("T00:00"));
  }

  private void setZone(String name) throws IOException {
    Path file = folder.resolve("zoneinfo/" + name);
    Files.createDirectories(file.getParent());
    Path link = Files.createSymbolicLink(folder.resolve("new"), Files.writeString(file, name));
    Files.move(link, folder.resolve("localtime"), StandardCopyOption.ATOMIC_MOVE);
  }
}
