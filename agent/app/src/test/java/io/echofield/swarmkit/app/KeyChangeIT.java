package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.keys.KeyWrap;
import io.echofield.swarmkit.app.membership.keys.NewSwarm;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.RosterChange;
import io.echofield.swarmkit.app.membership.keys.RosterComposer;
import io.echofield.swarmkit.app.membership.keys.RosterFile;
import io.echofield.swarmkit.app.membership.keys.SwarmGenesis;
import io.echofield.swarmkit.app.membership.keys.SwarmKeys;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body.RosterItem;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.EntryWire;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole agents of a closed swarm whose key changes while one of them is off. */
@Needs.Time
class KeyChangeIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final HybridTime NOW = HybridTime.ofWall(System.currentTimeMillis());

  @TempDir Path folder;
  private final Map<String, Ed25519Signer> keys = new TreeMap<>();
  private NewSwarm swarm;

  @BeforeEach
  void makeSwarm() throws Exception {
    List<RosterItem.Member> members = new ArrayList<>();
    for (String name : List.of("base", "van", "old")) {
      Ed25519Signer key = NodeKeyFile.loadOrCreate(keysOf(name), new SecureRandom());
      keys.put(name, key);
      members.add(
          new RosterItem.Member(
              new NodeId(name),
              key.publicKey(),
              List.of(Capability.R0, Capability.R1),
              List.of(),
              0));
    }
    SwarmGenesis ceremony =
        new SwarmGenesis(new SecureRandom(), id -> new EntryWire(new SwarmHash(id)));
    swarm = ceremony.create("swarm", members, NOW);
    for (String name : keys.keySet()) {
      swarm.install(keysOf(name));
    }
    swarm.saveAuthorityKey(keysOf("base"));
  }

  @Test
  @Shows({"K-5", "K-13"})
  void overAFolderALateMemberGetsTheNewKeyAndARemovedOneIsIgnored() throws Exception {
    check("file:" + folder.resolve("drop"));
  }

  @Test
  @Shows({"K-5", "K-13"})
  @Needs.Mosquitto
  void overABrokerALateMemberGetsTheNewKeyAndARemovedOneIsIgnored() throws Exception {
    try (Mosquitto broker = Mosquitto.start(folder, "allow_anonymous true")) {
      check("mqtt://127.0.0.1:" + broker.port());
    }
  }

  @Test
  void twoNodesThatChangedTheKeyDuringAPartitionConverge() throws Exception {
    swarm.saveAuthorityKey(keysOf("van"));
    for (String node : List.of("base", "van")) {
      try (Agent alone = start(node, "file:" + folder.resolve("drop-" + node))) {
        TestAgents.ok(alone, "swarm.rotate", Map.of());
      }
    }
    String link = "file:" + folder.resolve("drop");
    try (Agent base = start("base", link);
        Agent van = start("van", link)) {
      add(base, "van", "after the change");
      await(TIMEOUT).until(() -> done(base) == 1 && hash(base).equals(hash(van)));
    }
  }

  @Test
  @Shows("K-13")
  void aLongRosterReachesALateMemberAndOneThatJoinsByFile() throws Exception {
    String link = "file:" + folder.resolve("drop");
    try (Agent base = start("base", link)) {
      assertThat(base.take(longVersion(), List.of())).isEqualTo(RosterFile.ENTRIES_MAX);
      TestAgents.ok(base, "swarm.remove", Map.of("node", "old"));
      ApiAnswer invited =
          TestAgents.ok(base, "swarm.invite", Map.of("node", "new", "offline", true));
      assertThat(invited.document()).containsEntry("roster_complete", false);
      try (Agent joiner = start("new", "file:" + folder.resolve("alone"))) {
        ApiAnswer taken =
            TestAgents.ok(joiner, "join", Map.of("membership", invited.text("membership")));
        ApiAnswer read = TestAgents.ok(base, "roster.read", Map.of());
        while (read.document().containsKey("page")) {
          assertThat(taken.document()).containsEntry("roster_complete", false);
          taken = TestAgents.ok(joiner, "roster.take", Map.of("page", read.text("page")));
          read = TestAgents.ok(base, "roster.read", Map.of("after", read.document().get("last")));
        }
        assertThat(taken.document()).containsEntry("roster_complete", true);
        assertThat(rows(joiner, "swarm.members", "members"))
            .extracting(row -> row.get("node"))
            .containsExactly("base", "new", "van");
      }
    }
    // A folder that has no frame under the old key.
    String later = "file:" + folder.resolve("later");
    try (Agent base = start("base", later);
        Agent van = start("van", later)) {
      add(base, "van", "after the change");
      await(TIMEOUT).until(() -> done(van) == 1);
    }
  }

  /** Returns a version with as many entries as a roster file holds: keys of earlier members. */
  private List<Entry> longVersion() throws Exception {
    Ed25519Signer authority = NewSwarm.authority(keysOf("base")).orElseThrow();
    EntryWire codec = new EntryWire(new SwarmHash(swarm.credentials().swarmId()));
    LogId log = new LogId(authority.author(), 1);
    RosterItem.Item key =
        new RosterItem.WrappedKey(1, authority.author(), Bytes.copyOf(new byte[KeyWrap.BYTES]));
    RosterItem item = new RosterItem(2, RosterFile.ENTRIES_MAX, key);
    return LongStream.rangeClosed(1, RosterFile.ENTRIES_MAX)
        .mapToObj(seq -> new Draft(log, seq, 0, TaskId.ROSTER.bytes(), NOW, item))
        .map(draft -> codec.compose(draft, authority))
        .toList();
  }

  private void check(String link) throws Exception {
    try (Agent base = start("base", link);
        Agent old = start("old", link)) {
      try (Agent van = start("van", link)) {
        add(van, "van", "from van");
        await(TIMEOUT).until(() -> done(base) == 1 && done(old) == 1);
      }
      long taken = base.take(removeOld(), List.of());
      assertThat(taken).isEqualTo(3);
      await(TIMEOUT)
          .until(() -> problems(base).matches(".*code=frames-of-removed[^}]*nodes=\\[old].*"));
      add(base, "base", "after the change");
      // Calls refuse it there, so it goes straight to the core.
      Command outside =
          new Command.AddTask(
              new ActionName("notify"),
              keys.get("old").author(),
              Spec.of(Map.of("text", "from outside")),
              false);
      assertThat(old.node().driver().command(outside).join()).isInstanceOf(Reply.Accepted.class);
      await(TIMEOUT).until(() -> done(base) == 2);
      try (Agent van = start("van", link)) {
        await(TIMEOUT).until(() -> done(van) == 2);
        add(van, "van", "back again");
        await(TIMEOUT).until(() -> done(base) == 3 && done(van) == 3);
        await(TIMEOUT).until(() -> hash(base).equals(hash(van)));
        assertThat(tasks(base)).hasSize(3);
        // The removed node knows the task of before; its own new one counts nowhere, not even
        // there.
        assertThat(tasks(old)).hasSize(1);
      }
    }
  }

  private List<Entry> removeOld() throws Exception {
    List<Member> members = new ArrayList<>();
    keys.forEach((name, key) ->
        members.add(new Member(new NodeId(name), key.author(), key.publicKey(), List.of())));
    RosterComposer composer =
        new RosterComposer(
            swarm.credentials().swarmId(),
            NewSwarm.authority(keysOf("base")).orElseThrow(),
            new EntryWire(new SwarmHash(swarm.credentials().swarmId())),
            new SecureRandom());
    Author old = keys.get("old").author();
    return composer.compose(
        new RosterComposer.Base(
            1, members, SwarmKeys.FIRST_VERSION, swarm.credentials().accountKey(), 1, false),
        RosterChange.remove(List.of(new RosterItem.Revoke(old, List.of()))),
        NOW);
  }

  private Path keysOf(String node) {
    return new NodeFolders(folder.resolve(node)).keys();
  }

  private Agent start(String node, String link) throws AgentException {
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.NODE_ID, node)
            .with(Flag.DATA_DIR, folder.resolve(node).toString())
            .with(Flag.HEALTH_INTERVAL, "1s")
            .with(Flag.SYNC_INTERVAL, "1s")
            .with(Flag.LINK, link);
    Settings settings = ((SettingsResult.Loaded) new SettingsLoader(here).load(flags)).settings();
    return Agent.start(settings, RunningAgents.of(here), Optional.empty());
  }

  private static void add(Agent agent, String on, String text) {
    ApiAnswer answer =
        agent
            .api()
            .call("task.add", Map.of("action", "notify", "on", on, "params", Map.of("text", text)));
    assertThat(answer.exit()).as("%s", answer).isEqualTo(Exit.OK);
  }

  private static List<Map<String, Object>> tasks(Agent agent) {
    return TestAgents.ok(agent, "task.list", Map.of("hide_internal", true)).rows("tasks");
  }

  private static long done(Agent agent) {
    return tasks(agent).stream().filter(row -> row.get("status").equals("done")).count();
  }

  private static String problems(Agent agent) {
    return rows(agent, "status", "problems").toString();
  }

  private static Object hash(Agent agent) {
    return agent.api().call("ledger.hash", Map.of()).document().get("ledger");
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> rows(Agent agent, String call, String field) {
    return (List<Map<String, Object>>) agent.api().call(call, Map.of()).document().get(field);
  }
}
