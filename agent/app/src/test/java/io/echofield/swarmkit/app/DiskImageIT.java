package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.testing.FolderCopy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data folders are copied before and after a join, and restored from a backup. */
@Needs.Time
class DiskImageIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  @TempDir Path folder;
  private Agent base;

  @BeforeEach
  void createSwarm() throws AgentException {
    base = start("base");
    ok(base, "swarm.create", Map.of("title", "North Sea"));
  }

  @AfterEach
  void stopBase() {
    base.close();
  }

  @ParameterizedTest(name = "after a failed join: {0}")
  @ValueSource(booleans = {false, true})
  @Shows("K-12")
  void machinesFromOneImageBecomeSeparateMembers(boolean triedToJoin) throws Exception {
    try (Agent image = start("van-1")) {
      if (triedToJoin) {
        failToJoin(image);
      }
    }
    copy("van-1", "van-2");
    String code = ok(base, "swarm.invite", Map.of("uses", 2)).text("code");

    for (String name : List.of("van-1", "van-2")) {
      try (Agent van = start(name)) {
        ok(van, "join", Map.of("code", code));
      }
    }

    assertThat(members("node")).containsExactly("base", "van-1", "van-2");
  }

  @Test
  void aRetryUsesTheSameNewKeyAndOwnTasksFollowIt() throws Exception {
    Path keys = folder.resolve("van-1/keys");
    try (Agent van = start("van-1")) {
      Files.createFile(folder.resolve("van-1/STOP"));
      failToJoin(van);
      ok(van, "task.add", Map.of("action", "notify", "params", Map.of("text", "kept")));
    }
    String pending = Files.readString(keys.resolve("join.key"));
    assertThat(keys.resolve("node.key")).content().isNotEqualTo(pending);

    try (Agent van = start("van-1")) {
      assertThat(ok(van, "join", Map.of("code", invite("van-1"))).document())
          .containsEntry("tasks_kept", 1);
      Files.delete(folder.resolve("van-1/STOP"));
      await(TIMEOUT).until(() -> Files.exists(folder.resolve("van-1/notifications.log")));
    }

    assertThat(keys.resolve("node.key")).hasContent(pending);
    assertThat(keys.resolve("join.key")).doesNotExist();
  }

  @Test
  @Shows({"K-12", "I-5"})
  void theBaseReportsACopyOfAMemberWhichThenJoinsWithItsOwnKey() throws Exception {
    joinAndCopyTo("copy");
    try (Agent original = start("van-1");
        Agent copy = start("copy")) {
      String code = invite("van-2");
      ApiAnswer refused = copy.api().call("join", Map.of("code", code));
      assertThat(refused.exit()).isEqualTo(Exit.DENIED);
      assertThat(refused.document().toString()).contains("key of van-1", "--leave");
      await(TIMEOUT).until(() -> hasDuplicate(base) && hasDuplicate(original));
      ok(copy, "task.add", Map.of("action", "clean-own-temp", "labels", Map.of("site", "none")));

      assertThat(ok(copy, "join", Map.of("code", code, "leave", true)).document())
          .containsEntry("tasks_kept", 0)
          .containsEntry("was_copy", true);

      assertThat(members("node")).containsExactly("base", "van-1", "van-2");
      assertThat(members("key")).doesNotHaveDuplicates();
      await(TIMEOUT).until(this::allAreThere);
    }
  }

  @Test
  void aRenameNamesTheDisplacedMemberWhichCanJoinAgain() throws Exception {
    joinAndCopyTo("copy");
    List<Object> keys = members("key");
    try (Agent copy = start("copy")) {
      ok(copy, "join", Map.of("code", invite("van-2")));
    }
    assertThat(members("key")).isEqualTo(keys);
    assertThat(members("former_name")).containsExactly(null, "van-1");

    try (Agent original = start("van-1")) {
      ok(original, "join", Map.of("code", invite("van-1"), "leave", true));
    }

    assertThat(members("node")).containsExactly("base", "van-1", "van-2");
    assertThat(members("former_name")).containsOnlyNulls();
  }

  @Test
  void aMachineThatIsRestoredAfterAKeyChangeIsSeen() throws Exception {
    joinAndCopyTo("backup");
    ok(base, "swarm.rotate", Map.of());
    // A start ends the overlap of the keys (K-5), so the van is seen only once it uses the new one.
    base.close();
    base = start("base");
    runUntilSeen();
    runUntilSeen();

    FolderRemoval.remove(folder.resolve("van-1"));
    copy("backup", "van-1");

    runUntilSeen();
  }

  private void runUntilSeen() throws AgentException {
    try (Agent van = start("van-1")) {
      await(van.name() + " is seen", TIMEOUT).until(this::allAreThere);
    }
    await(TIMEOUT).until(() -> !allAreThere());
  }

  private void joinAndCopyTo(String copy) throws AgentException, IOException {
    try (Agent van = start("van-1")) {
      ok(van, "join", Map.of("code", invite("van-1")));
      await(TIMEOUT).until(this::allAreThere);
    }
    await(TIMEOUT).until(() -> !allAreThere());
    copy("van-1", copy);
  }

  private void failToJoin(Agent van) {
    String code = invite("withdrawn");
    ok(base, "swarm.withdraw", Map.of());
    assertThat(van.api().call("join", Map.of("code", code)).exit()).isEqualTo(Exit.DENIED);
  }

  private static boolean hasDuplicate(Agent agent) {
    return ok(agent, "status", Map.of()).rows("problems").stream()
        .anyMatch(problem -> problem.get("code").equals("duplicate-node"));
  }

  private boolean allAreThere() {
    return List.<Object>of("ok", "degraded", "critical").containsAll(members("state"));
  }

  private List<Object> members(String field) {
    return ok(base, "swarm.members", Map.of()).rows("members").stream()
        .map(row -> row.get(field))
        .toList();
  }

  private String invite(String name) {
    return ok(base, "swarm.invite", Map.of("node", name)).text("code");
  }

  private void copy(String from, String to) throws IOException {
    FolderCopy.copy(folder.resolve(from), folder.resolve(to));
  }

  private Agent start(String name) throws AgentException {
    return TestAgents.start(folder, name, "file:" + folder.resolve("shared"));
  }
}
