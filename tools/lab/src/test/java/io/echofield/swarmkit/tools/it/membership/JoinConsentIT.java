package io.echofield.swarmkit.tools.it.membership;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The consent of {@code join --accept} begins with the membership, neither earlier nor later. */
@Needs.Time
class JoinConsentIT extends InLab {
  private Lab.Node start(String name) throws IOException {
    return lab.agent(
        name, "--sync-path", folder.resolve("shared").toString(), "--sync-interval", "1");
  }

  private Lab.Node base() throws IOException {
    Lab.Node base = start("base");
    base.ask("swarm.create", Map.of("title", "North Sea", "no_broker", true));
    return base;
  }

  @Test
  void aJoinThatWaitsNeitherGivesNorWithdrawsAnything() throws Exception {
    Lab.Node base = base();
    String code = base.ask("swarm.invite", Map.of("node", "van")).text("code");
    assertThat(lab.run("agent", "stop", "-n", "base").exit()).isZero();
    Lab.Node van = start("van");
    assertThat(lab.run("config", "accept", "logs=gpsd", "-n", "van").exit()).isZero();

    Path log = folder.resolve("join.log");
    Process join = lab.startCommand(log, log, "join", code, "--accept", "scripts", "-n", "van");
    await("it waits for the base")
        .until(() -> !van.ask("join.progress", Map.of()).docs("links").isEmpty());

    assertThat(lab.data("van").resolve("accept.yaml")).content().contains("scripts: false", "gpsd");
    assertThat(join.isAlive()).isTrue();
  }

  @Test
  void theConsentAppliesAlthoughTheJoinChangesTheNameThatChoseTheNode() throws Exception {
    String code = base().ask("swarm.invite", Map.of("node", "van-2")).text("code");
    Lab.Node van = start("raspberrypi");

    assertThat(lab.run("join", code, "--accept", "logs=gpsd", "-n", van.name()).exit()).isZero();

    assertThat(lab.run("agent", "reload", "-n", "van-2", "-o", "json").out())
        .contains("\"changed\":[]");
    assertThat(lab.data(van.name()).resolve("accept.yaml")).content().contains("gpsd");
  }

  @Test
  void theFirstMemberGivesItsConsentWhenItCreatesTheSwarm() throws Exception {
    Path file = lab.data(start("base").name()).resolve("accept.yaml");
    String[] create = {
      "swarm", "create", "North", "--no-broker", "-n", "base", "--accept", "logs=*"
    };

    assertThat(lab.run(create).exit()).isZero();
    assertThat(file).content().contains("logs: ['*']");

    create[create.length - 1] = "scripts";
    assertThat(lab.run(create).exit()).as("the swarm is closed already").isNotZero();
    assertThat(file).content().contains("scripts: false");
  }

  @Test
  void configAcceptShowsBothFilesAndWhatItCouldNotRemove() throws Exception {
    Path own =
        Files.writeString(folder.resolve("own.yaml"), "accept: {scripts: true, logs: [web]}");
    var _ = lab.agent("van", "--config", own.toString());
    assertThat(lab.run("config", "accept", "repairs=*", "logs=db", "-n", "van").exit()).isZero();

    Lab.Result result = lab.run("config", "accept", "--remove", "scripts,repairs=web", "-n", "van");

    assertThat(result.exit()).isZero();
    assertThat(result.out().replaceAll("\\s+", " "))
        .contains("orders no ", "scripts yes ", "repairs * ", "logs db,web ")
        .contains("also sets accept.scripts", "has no scripts.", "has no repairs=web.")
        .contains("repairs=* still covers all services");
  }

  @Test
  void anOrderThatWaitsInTheSwarmHasTheNewConsent() throws Exception {
    Lab.Node base = base();
    Path key = folder.resolve("van.key");
    assertThat(
            lab.run("swarm", "invite", "van", "--offline", "--file", key.toString(), "-n", "base")
                .exit())
        .isZero();
    base.ask(
        "config.share",
        Map.of("text", "scripts: [job]\n", "scripts", Map.of("job", "#!/bin/sh\necho worked\n")));
    String id = base.ask("task.add", Map.of("action", "job", "on", "van")).text("id");
    Lab.Node van = start("van");

    assertThat(lab.run("join", key.toString(), "--accept", "scripts", "-n", van.name()).exit())
        .isZero();

    assertThat(lab.run("task", "show", id, "--wait", "-n", "base").out()).isEqualTo("worked\n");
  }
}
