package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.keys.MembershipText;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No key that a machine had in one closed swarm works in the next one. */
@Needs.Time
class StolenBaseIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder;

  @Test
  void aNewSwarmOnTheMachineThatTookOverHasNoneOfTheOldKeys() throws Exception {
    String recovery;
    List<Bytes> stolen;
    try (Agent base = start("base")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      addAccount(base, "watch");
      recovery = ok(base, "swarm.backup", Map.of("settings", true)).text("text");
      stolen = keys(base);
    }
    try (Agent next = start("next")) {
      ok(next, "swarm.recover", Map.of("text", recovery));
      BrokerCertificate.install(keysFolder(next), brokerKey(folder.resolve("base")));
      stolen.addAll(keys(next));

      addAccount(next, "own");
      ok(next, "swarm.invite", Map.of("node", "van", "offline", true));
      ok(next, "swarm.remove", Map.of("node", "base", "stolen", true));

      assertThat(ok(next, "swarm.leave", Map.of("abandon", true)).document())
          .containsEntry("accounts_removed", List.of("watch"));
      assertThat(ok(next, "swarm.create", Map.of("title", "South Sea")).document())
          .containsEntry("accounts_kept", List.of("own"));

      assertThat(next.node().admissions().toolAccounts().all())
          .extracting(account -> account.name())
          .containsExactly("own");
      assertThat(keys(next)).doesNotContainAnyElementsOf(stolen);
      assertThat(ok(next, "swarm.members", Map.of()).rows("members"))
          .extracting(member -> member.get("self"))
          .containsExactly(true);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"member", "removed", "left", "file"})
  @Shows("K-12")
  void aMachineEntersAnotherSwarmWithNewKeys(String how) throws Exception {
    try (Agent base = start("base");
        Agent next = start("next");
        Agent van = start("van")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      ok(van, "join", Map.of("code", invite(base)));
      List<Bytes> copied = keys(van);
      if (how.equals("removed")) {
        ok(base, "swarm.remove", Map.of("node", "van"));
        await(TIMEOUT).until(() -> van.node().authority().wasRemoved());
      } else if (how.equals("left")) {
        ok(van, "swarm.leave", Map.of());
      }
      ok(next, "swarm.create", Map.of("title", "South Sea"));

      if (how.equals("file")) {
        Map<String, Object> offline = Map.of("node", "van", "offline", true);
        String file = ok(next, "swarm.invite", offline).text("membership");
        ok(van, "join", Map.of("membership", file, "leave", true));
      } else {
        ok(van, "join", Map.of("code", invite(next), "leave", how.equals("member")));
      }

      assertThat(keys(van)).doesNotContainAnyElementsOf(copied);
      assertThat(ok(next, "swarm.members", Map.of()).rows("members"))
          .extracting(member -> member.get("key"))
          .containsExactly(author(next), author(van));
    }
  }

  /** Members may have pinned its broker key, and carriers may hold data that it has signed. */
  @Test
  void aMachineThatReturnsToItsSwarmKeepsItsKeys() throws Exception {
    try (Agent base = start("base");
        Agent van = start("van")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      ok(van, "join", Map.of("code", invite(base)));
      List<Bytes> before = keys(van);

      ok(van, "swarm.leave", Map.of());
      ok(base, "swarm.remove", Map.of("node", "van"));
      ok(van, "join", Map.of("code", invite(base)));

      assertThat(ok(van, "join", Map.of("code", invite(base), "leave", true)).document())
          .containsEntry("same_swarm", true);

      assertThat(keys(van)).isEqualTo(before);
    }
  }

  @Test
  void twoSwarmsOfOneNameAreNotConfused() throws Exception {
    try (Agent base = start("base");
        Agent next = start("next");
        Agent van = start("van")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      String recovery = ok(base, "swarm.backup", Map.of()).text("text");
      ok(van, "join", Map.of("code", invite(base)));
      ok(next, "swarm.create", Map.of("title", "North Sea"));
      String file =
          ok(next, "swarm.invite", Map.of("node", "van", "offline", true)).text("membership");
      assertThat(next.api().call("swarm.recover", Map.of("text", recovery)).text("error"))
          .contains("another swarm of the same name");
      assertThat(van.api().call("join", Map.of("membership", file)).text("error"))
          .contains("another swarm of the same name");

      Map<?, ?> left =
          (Map<?, ?>)
              ok(van, "join", Map.of("membership", file, "leave", true)).document().get("left");

      Map<String, Object> advised =
          Map.of("node", left.get("command").toString().replace("echofield swarm remove ", ""));
      assertThat(next.api().call("swarm.remove", advised).isError()).isTrue();
      assertThat(ok(base, "swarm.remove", advised).text("node")).isEqualTo("van");
    }
  }

  @Test
  void aMemberThatHasNoRosterYetDoesNotDissolveItsSwarm() throws Exception {
    try (Agent base = start("base");
        Agent van = TestAgents.start(folder, "van", "file:" + folder.resolve("alone"))) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      String file =
          ok(base, "swarm.invite", Map.of("node", "van", "offline", true)).text("membership");
      MembershipText whole = MembershipText.parse(file);
      MembershipText bare =
          new MembershipText(whole.node(), whole.signer(), whole.swarm(), whole.cell(), List.of());
      ok(van, "join", Map.of("membership", bare.text()));

      ApiAnswer plan = ok(van, "swarm.leave", Map.of("dry_run", true));

      assertThat(plan.text("left", "dissolved")).isEqualTo("false");
      assertThat(plan.text("left", "command")).endsWith(author(van));
    }
  }

  private static void addAccount(Agent agent, String name) throws Exception {
    assertThat(agent.node().admissions().toolAccounts().add(name, List.of("swarm/#"), List.of()))
        .isNotEmpty();
  }

  private static String invite(Agent base) {
    return ok(base, "swarm.invite", Map.of()).text("code");
  }

  private static String author(Agent agent) {
    return agent.node().identity().signer().author().toString();
  }

  /** Returns the public node key and the pins of the broker keys. */
  private static List<Bytes> keys(Agent agent) throws Exception {
    List<Bytes> keys = new ArrayList<>(BrokerCertificate.loadOrCreate(keysFolder(agent)).allPins());
    keys.add(agent.node().identity().signer().publicKey());
    return keys;
  }

  /** These agents run no broker, so their recovery file lacks this key. */
  private static String brokerKey(Path dataDir) throws Exception {
    return BrokerCertificate.loadOrCreate(new NodeFolders(dataDir).keys()).exportAll().get(0);
  }

  private static Path keysFolder(Agent agent) {
    return new NodeFolders(agent.configured().dataDir()).keys();
  }

  private Agent start(String name) throws Exception {
    return TestAgents.start(folder, name, "file:" + folder.resolve("shared"));
  }
}
