package io.echofield.swarmkit.tools.it.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders for a machine that is off. */
@Needs.Time
class AbsentMachineIT {
  @TempDir Path folder;
  private OrderedFleet fleet;

  @BeforeEach
  void start() throws Exception {
    fleet = new OrderedFleet(folder, 1, "");
    fleet.join("van-1", "accept: {scripts: true}");
    fleet.awaitAll();
    fleet.stop("van-1");
  }

  @AfterEach
  void stop() {
    fleet.close();
  }

  @Test
  void cancellingAGroupCancelsWhatAReplacementHasTakenOver() {
    String group = fleet.add("task add update-maps --on van-*");
    fleet.ask("swarm.replace", Map.of("old", "van-1", "new", "van-2"));
    fleet.ask("task.cancel", Map.of("id", group));
    assertThat(fleet.ask("task.list", Map.of("action", "update-maps")).docs("tasks"))
        .extracting(task -> task.text("status"))
        .containsExactly("cancelled", "cancelled");
  }

  @Test
  void anyMachineCanBeOrderedToRunAScriptThatIsOnItsWay() throws Exception {
    Files.writeString(folder.resolve("job"), "#!/bin/sh\necho ran\n");
    Path file = Files.writeString(folder.resolve("fleet.yaml"), "scripts: [job]\n");
    assertThat(fleet.type("config share " + file).exit()).isZero();
    assertThat(fleet.type("task add job --any").exit()).isZero();
    assertThat(fleet.type("task add other --any").err()).contains("no known node");
  }
}
