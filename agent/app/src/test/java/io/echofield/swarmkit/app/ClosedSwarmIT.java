package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines become a closed swarm over a shared folder, and work for each other. */
@Needs.Time
class ClosedSwarmIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  @TempDir Path folder;

  @Test
  @Shows("K-12")
  void anInvitedMachineJoinsWithItsOwnTasksAndWorksForTheOther() throws Exception {
    try (Agent base = start("base");
        Agent van = start("raspberrypi")) {
      ok(van, "task.add", Map.of("action", "clean-own-temp", "labels", Map.of("site", "north")));
      await(TIMEOUT).until(() -> nodes(base).contains("raspberrypi"));
      ApiAnswer plan = ok(base, "swarm.create", Map.of("title", "North Sea", "dry_run", true));
      assertThat(plan.rows("cut_off")).extracting(row -> row.get("node")).contains("raspberrypi");

      ok(base, "swarm.create", Map.of("title", "North Sea"));
      String code = ok(base, "swarm.invite", Map.of("node", "van-2")).text("code");
      // Nobody knows its key yet.
      ok(base, "task.add", Map.of("action", "collect-diagnostics", "on", "van-2"));
      ApiAnswer joined = ok(van, "join", Map.of("code", code));

      assertThat(folder.resolve("shared/swarm")).isDirectoryNotContaining("glob:**/join-*");
      assertThat(joined.text("title")).isEqualTo("North Sea");
      assertThat(joined.text("node")).isEqualTo("van-2");
      assertThat(van.name().text()).isEqualTo("van-2");
      assertThat(joined.text("invited_by")).isEqualTo("base");
      assertThat(joined.document().get("tasks_kept")).isEqualTo(1);
      await(TIMEOUT).until(() -> done(base, "collect-diagnostics") == 1);
      ok(
          base,
          "task.add",
          Map.of("action", "notify", "on", "van-2", "params", Map.of("text", "x")));
      await(TIMEOUT).until(() -> done(base, "notify") == 1);
      assertThat(Files.readString(folder.resolve("raspberrypi/notifications.log"))).contains("x");
      assertThat(ok(base, "swarm.members", Map.of()).rows("members"))
          .extracting(row -> row.get("node"))
          .containsExactlyInAnyOrder("base", "van-2");
    }
  }

  @Test
  void aCodeWorksOnceAndItsRefusalSaysWhoMustAct() throws Exception {
    try (Agent base = start("base");
        Agent first = start("van-1");
        Agent second = start("van-2")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      String code = ok(base, "swarm.invite", Map.of()).text("code");
      ApiAnswer own = base.api().call("join", Map.of("code", code));
      assertThat(own.text("error")).contains("issued the code itself");
      ok(first, "join", Map.of("code", code));
      ApiAnswer refused = second.api().call("join", Map.of("code", code));
      assertThat(refused.exit()).isEqualTo(Exit.DENIED);
      assertThat(refused.document().toString())
          .contains("has been used")
          .contains("on base: echofield swarm invite");
      // The member itself may use another line, and nobody else.
      ApiAnswer more = ok(base, "swarm.invite", Map.of("node", "van-1"));
      assertThat(more.document()).containsEntry("member_already", true);
      ApiAnswer taken = second.api().call("join", Map.of("code", more.text("code")));
      assertThat(taken.document().toString())
          .contains("the name van-1 belongs to another machine", "swarm replace van-1 van-1");
      String other = "file:" + folder.resolve("other");
      ok(first, "join", Map.of("code", more.text("code"), "links", List.of(other)));
      assertThat(links(first)).containsExactly("drop", "drop-2");
      ok(first, "link.remove", Map.of("name", "drop-2"));
      assertThat(links(first)).containsExactly("drop");
      // The refused machine is what it was before.
      assertThat(second.api().call("status", Map.of()).document().toString()).contains("open=true");
    }
  }

  /** It knows the invitation's secret, also the one for a batch of machines. */
  @Test
  void aRemovedMachineDoesNotComeBackWithItsOldCode() throws Exception {
    try (Agent base = start("base");
        Agent van = start("van-1")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      String code = ok(base, "swarm.invite", Map.of("uses", 5)).text("code");
      ok(van, "join", Map.of("code", code));
      ApiAnswer removed = ok(base, "swarm.remove", Map.of("node", "VAN-1"));
      assertThat(removed.rows("withdrawn"))
          .as("others may be about to use the same line")
          .singleElement(InstanceOfAssertFactories.MAP)
          .containsEntry("uses_left", 4);
      assertThat(base.api().call("swarm.remove", Map.of("node", "base")).exit())
          .isEqualTo(Exit.DENIED);
      ApiAnswer refused = van.api().call("join", Map.of("code", code, "leave", true));
      assertThat(refused.exit()).isEqualTo(Exit.DENIED);
      assertThat(refused.text("error")).isEqualTo("this code was withdrawn");
      String again = ok(base, "swarm.invite", Map.of()).text("code");
      ok(van, "join", Map.of("code", again, "leave", true));
      await(TIMEOUT).until(() -> members(van) == 2);
    }
  }

  @Test
  void anotherMemberTakesOverWithTheRecoveryFile() throws Exception {
    try (Agent van = start("van-1")) {
      String recovery;
      try (Agent base = start("base")) {
        ok(base, "swarm.create", Map.of("title", "North Sea"));
        ok(van, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
        recovery = ok(base, "swarm.backup", Map.of()).text("text");
        await(TIMEOUT).until(() -> members(van) == 2);
      }
      assertThat(van.api().call("swarm.invite", Map.of()).exit()).isEqualTo(Exit.DENIED);
      ok(van, "swarm.recover", Map.of("text", recovery));
      String code = ok(van, "swarm.invite", Map.of("node", "base-2")).text("code");
      try (Agent next = start("new")) {
        ok(next, "join", Map.of("code", code));
        await(TIMEOUT).until(() -> members(next) == 3);
      }
      ok(van, "swarm.remove", Map.of("node", "base"));
      try (Agent base = start("base")) {
        await(TIMEOUT).until(() -> members(base) == 2);
        for (String call : List.of("swarm.invite", "swarm.rotate", "swarm.backup")) {
          assertThat(base.api().call(call, Map.of()).text("error"))
              .as("the first machine comes back: %s", call)
              .contains("was removed");
        }
        assertThat(base.api().call("swarm.recover", Map.of("text", recovery)).exit())
            .isEqualTo(Exit.DENIED);
        ApiAnswer late = base.api().call("task.add", Map.of("action", "notify", "on", "van-1"));
        assertThat(late.text("error")).contains("was removed from the swarm");
        String again = ok(van, "swarm.invite", Map.of("node", "base")).text("code");
        assertThat(ok(base, "join", Map.of("code", again)).document())
            .as("its unfinished tasks do not come along")
            .containsEntry("tasks_kept", 0);
      }
    }
  }

  @Test
  void theOnlyAuthorityCannotLeaveWhileOtherMembersRemain() throws Exception {
    try (Agent base = start("base");
        Agent van = start("van-1");
        Agent west = start("west")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      ok(van, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
      ok(west, "swarm.create", Map.of("title", "West"));
      String code = ok(west, "swarm.invite", Map.of()).text("code");
      ApiAnswer refused = base.api().call("join", Map.of("code", code, "leave", true));
      assertThat(refused.exit()).isEqualTo(Exit.DENIED);
      assertThat(refused.document().toString()).contains("which still has: van-1", "swarm backup");
      assertThat(base.api().call("swarm.leave", Map.of()).text("error"))
          .isEqualTo(refused.text("error"));
      assertThat(
              ok(base, "swarm.leave", Map.of("abandon", true, "dry_run", true))
                  .document()
                  .get("left")
                  .toString())
          .contains("abandoned=van-1", "dissolved=false");
      ok(base, "swarm.remove", Map.of("node", "van-1"));
      ok(base, "join", Map.of("code", code, "leave", true));
      // Its exit code also tells whether this machine is busy.
      assertThat(base.api().call("status", Map.of()).text("title")).isEqualTo("West");
    }
  }

  /** Its peers return what it wrote earlier; that is no sign of a damaged store. */
  @Test
  void aMachineThatLeftAndComesBackReportsNoLoss() throws Exception {
    try (Agent base = start("base");
        Agent van = start("van-1")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      ok(van, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
      await(TIMEOUT).until(() -> members(van) == 2);
      ok(van, "task.add", Map.of("action", "collect-diagnostics", "on", "BASE"));
      await(TIMEOUT).until(() -> done(van, "collect-diagnostics") == 1);
      ApiAnswer left = ok(van, "swarm.leave", Map.of());
      assertThat(left.document().get("left").toString())
          .contains(
              "North Sea",
              "at=base",
              "echofield swarm remove " + van.node().identity().signer().author());
      assertThat(van.api().call("status", Map.of()).document()).containsEntry("closed", false);
      assertThat(van.name().text()).isEqualTo("van-1");
      ok(van, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
      await(TIMEOUT).until(() -> done(van, "collect-diagnostics") == 1);
      assertThat(van.api().call("status", Map.of()).document().get("continuity").toString())
          .contains("state=whole");
    }
  }

  @Test
  void theLastMachineDissolvesItsSwarm() throws Exception {
    try (Agent base = start("base")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      ApiAnswer plan = ok(base, "swarm.leave", Map.of("dry_run", true));
      assertThat(plan.document().get("left").toString()).contains("dissolved=true");
      assertThat(members(base)).isOne();
      ok(base, "swarm.leave", Map.of());
      ok(base, "swarm.create", Map.of("title", "South"));
    }
  }

  @Test
  void anInvitationCanBeWithdrawn() throws Exception {
    try (Agent base = start("base");
        Agent van = start("van-1")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      String named = ok(base, "swarm.invite", Map.of("node", "van-1")).text("code");
      String other = ok(base, "swarm.invite", Map.of()).text("code");
      assertThat(base.api().call("swarm.withdraw", Map.of("which", "van-9")).text("error"))
          .isEqualTo("there is no open invitation van-9");
      ok(base, "swarm.withdraw", Map.of("which", "Van-1"));
      assertThat(van.api().call("join", Map.of("code", named)).text("error"))
          .isEqualTo("this code was withdrawn");
      ok(van, "join", Map.of("code", other));
      assertThat(van.api().call("swarm.withdraw", Map.of()).exit())
          .as("it has none to withdraw")
          .isEqualTo(Exit.DENIED);
      ok(base, "swarm.invite", Map.of("node", "van-1"));
      assertThat(ok(base, "swarm.remove", Map.of("node", "van-1")).rows("withdrawn")).hasSize(1);
      assertThat(ok(base, "swarm.members", Map.of()).rows("invitations")).isEmpty();
    }
  }

  @Test
  void tasksFromBeforeAMachineJoinedMoveToItsReplacementToo() throws Exception {
    try (Agent base = start("base")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      ok(base, "swarm.invite", Map.of("node", "van-1"));
      ok(base, "task.add", Map.of("action", "collect-diagnostics", "on", "van-1"));
      ok(base, "swarm.invite", Map.of("node", "van-1", "offline", true));
      ok(base, "task.add", Map.of("action", "collect-diagnostics", "on", "van-1"));
      ApiAnswer replaced = ok(base, "swarm.replace", Map.of("old", "van-1", "new", "van-2"));
      assertThat(replaced.document()).containsEntry("tasks_moved", 2);
    }
  }

  @Test
  @Shows("K-12")
  @Needs.Mosquitto
  void aMachineJoinsAlthoughBothSidesHaveOnlyAMeteredLink() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder, "allow_anonymous true")) {
      String link = "mqtt://127.0.0.1:" + broker.port() + "?metered=50MB";
      try (Agent base = TestAgents.start(folder, "base", link);
          Agent van = TestAgents.start(folder, "van", link)) {
        ok(base, "swarm.create", Map.of("title", "North Sea"));
        ok(van, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
        assertThat(members(base)).isEqualTo(2);
        assertThat(links(van)).hasSize(1);
      }
    }
  }

  private static List<Object> links(Agent agent) {
    return ok(agent, "link.list", Map.of()).rows("links").stream()
        .map(row -> row.get("name"))
        .toList();
  }

  private static int members(Agent agent) {
    return ok(agent, "swarm.members", Map.of()).rows("members").size();
  }

  private static long done(Agent agent, String action) {
    return ok(agent, "task.list", Map.of()).rows("tasks").stream()
        .filter(row -> row.get("action").equals(action) && row.get("status").equals("done"))
        .count();
  }

  private static List<Object> nodes(Agent agent) {
    return agent.api().call("node.list", Map.of()).rows("nodes").stream()
        .map(row -> row.get("node"))
        .toList();
  }

  private Agent start(String name) throws AgentException {
    return TestAgents.start(folder, name, "file:" + folder.resolve("shared"));
  }
}
