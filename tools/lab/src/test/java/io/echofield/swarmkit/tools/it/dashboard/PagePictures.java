package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.PageBrowser;
import io.echofield.swarmkit.tools.it.harness.PageMachines;
import io.echofield.swarmkit.tools.it.harness.PageMachines.Machine;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the pictures of the manual: a swarm of some ten machines as its web page shows it. No build
 * runs it; {@code -Dechofield.pictures=DIR} says where the files go.
 */
class PagePictures {
  private static final String SWARM = "north";

  /** By the link on which they are heard. */
  private static final Map<String, List<Machine>> LINKS =
      Map.of(
          "mast",
          List.of(
              well("rover-1", "hills"),
              well("van-1", "harbour"),
              well("van-2", "harbour").with("battery_pct", 18, HealthState.DEGRADED),
              well("ws-01", "hills"),
              well("ws-02", "hills"),
              well("ws-03", "hills")),
          "coast",
          List.of(
              well("barn-1", "coast"),
              well("barn-3", "coast").with("disk_free_pct", 2, HealthState.CRITICAL),
              well("ship-petrel", "coast")));

  /** Not heard any more. */
  private static final Machine AWAY = well("ship-aurora", "coast");

  private static final int MACHINES = 11;

  private final PageMachines machines = new PageMachines(SWARM, "base");

  @Test
  void picturesForTheManual(@TempDir Path folder) throws Exception {
    Path pictures = Path.of(System.getProperty("echofield.pictures", "target/pictures"));
    Path config = folder.resolve("echo_config.yaml");
    Files.writeString(
        config,
        Texts.format(
            """
        topic_root: %s
        labels: {site: harbour}
        health: {checks: {load: {degraded: 500, critical: 600}}}
        sync: {interval: 5s}
        notices: {to: {topic: alarms/north}}
        links:
          - {name: mast, files: mast}
          - {name: coast, files: coast}
          - {name: ridge, mqtt: "mqtt://127.0.0.1:%d"}
        """,
            SWARM, FreePort.find()));
    try (Lab lab = new Lab(folder);
        PageBrowser browser = new PageBrowser(folder)) {
      Lab.Node first = start(lab, config);
      await("the agent tells its folders", Lab.START_MAX).until(() -> canBegin(folder));
      tell(folder, LINKS);
      machines.tell(folder.resolve("coast"), AWAY);
      await("all are heard", Lab.START_MAX).until(() -> nodes(first).size() == MACHINES);
      first.addNotify("the tide turns at six");
      String own = first.ask("task.add", Map.of("action", "collect-diagnostics")).text("id");
      first.ask("task.add", Map.of("action", "collect-diagnostics", "on", "van-2"));
      first.ask(
          "task.add",
          Map.of("action", "notify", "on", AWAY.name(), "params", Map.of("text", "call home")));
      await("its own tasks are done").until(() -> isDone(first, own));
      first.stop();

      Lab.Node base = start(lab, config);
      await("it tells them again", Lab.START_MAX).until(() -> canBegin(folder));
      await("all but one are there and have the same tasks", Lab.START_MAX)
          .until(
              () -> {
                tell(folder, LINKS);
                List<AnswerFields> there =
                    nodes(base).stream().filter(n -> !n.text("state").equals("silent")).toList();
                return there.size() == MACHINES - 1
                    && there.stream().map(n -> n.text("ledger")).distinct().count() == 1;
              });
      browser.look(1_200, 1_080, "light");
      browser.open(base.ask("page.link", Map.of()).text("link"));
      browser.picture(pictures.resolve("page-fleet.png"));
      browser.look(900, 820, "dark");
      browser.show("map");
      browser.picture(pictures.resolve("page-map.png"));
      browser.look(360, 740, "light");
      browser.show("tasks");
      browser.picture(pictures.resolve("page-tasks-phone.png"));
    }
  }

  private static boolean isDone(Lab.Node node, String task) {
    return node.ask("task.show", Map.of("id", task)).doc("task").text("status").equals("done");
  }

  private boolean canBegin(Path folder) throws IOException {
    return machines.canBegin(folder.resolve("mast")) && machines.canBegin(folder.resolve("coast"));
  }

  private static Lab.Node start(Lab lab, Path config) throws IOException {
    return lab.agent("base", "--config", config.toString());
  }

  private static List<AnswerFields> nodes(Lab.Node node) {
    return node.ask("overview", Map.of()).docs("nodes");
  }

  private static Machine well(String name, String site) {
    return Machine.well(name, Map.of("site", site));
  }

  private void tell(Path folder, Map<String, List<Machine>> links) throws IOException {
    for (Map.Entry<String, List<Machine>> link : links.entrySet()) {
      for (Machine machine : link.getValue()) {
        machines.tell(folder.resolve(link.getKey()), machine);
      }
    }
  }
}
