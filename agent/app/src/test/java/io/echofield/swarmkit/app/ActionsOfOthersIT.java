package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a closed swarm each node says which actions it takes from the other members. */
@Needs.Time
class ActionsOfOthersIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  @TempDir Path folder;

  @Test
  void aMemberObservesEverywhereAndRepairsWhereItIsAccepted() throws Exception {
    try (Agent base = start("base", "accept: {from_members: repairs}");
        Agent van = start("van", "{}");
        Agent rover = start("rover", "{}")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      for (Agent member : new Agent[] {van, rover}) {
        ok(member, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
      }
      await(TIMEOUT).until(() -> ok(rover, "swarm.members").rows("members").size() == 3);

      onlyOperatorsSayWhoIsAway(rover, base);
      assertThat(outcome(rover, "collect-diagnostics", "van")).isEqualTo("done");
      assertThat(outcome(rover, "clean-own-temp", "van"))
          .contains("accept.from_members is harmless")
          .contains("plain members like rover; repairs allows them");
      assertThat(outcome(rover, "clean-own-temp", "base")).isEqualTo("done");
      assertThat(outcome(base, "clean-own-temp", "van")).as("an operator's").isEqualTo("done");
    }
  }

  private static void onlyOperatorsSayWhoIsAway(Agent rover, Agent base) {
    String until = Instant.now().plus(Duration.ofDays(1)).toString();
    Map<String, Object> away = Map.of("node", "van", "until", until);
    ApiAnswer refused = rover.api().call("node.away", away);
    assertThat(refused.exit()).isEqualTo(Exit.DENIED);
    assertThat(refused.text("error"))
        .isEqualTo("rover is not an operator, so it cannot change the absence of van");
    assertThat(refused.text("next")).isEqualTo("run the command on van or base");
    ok(rover, "node.away", Map.of("node", "rover", "until", until));
    ok(base, "node.away", away);
  }

  @Test
  void aRefusalSaysWhatWouldHelp() throws Exception {
    String actions =
        """
        accept: {from_members: repairs}
        remediation:
          actions:
            reset: {handler: command, command: "/bin/true {port}", port: {one_of: [a, b]}}
            blink: {handler: command, command: /bin/true, disruptive: false}
        """;
    try (Agent base = start("base", "{}");
        Agent van = start("van", actions);
        Agent rover = start("rover", "{}")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      for (Agent member : new Agent[] {van, rover}) {
        ok(member, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
      }
      await(TIMEOUT).until(() -> ok(rover, "swarm.members").rows("members").size() == 3);

      knowsBeforeWhatTheOtherCanDo(rover);
      ApiAnswer disruptive = refusal(rover, "reset", Map.of("port", "a"));
      assertThat(disruptive.text("why"))
          .contains("rover is not an operator, and only operators may ask for disruptive actions");
      assertThat(disruptive.text("fields", "cause", "operators")).isEqualTo("base");
      assertThat(disruptive.text("fields", "cause", "add"))
          .isEqualTo("echofield task add reset --on van --param port=a");
      assertThat(outcome(rover, "blink", "van")).isEqualTo("done");

      assertThat(
              Stream.of(
                  refusal(rover, "reset", Map.of("port", "c")),
                  refusal(rover, "reset", Map.of()),
                  refusal(rover, "blink", Map.of("colour", "red")),
                  refusal(rover, "unheard-of", Map.of()),
                  refusal(rover, "clean-own-temp", "base", Map.of())))
          .extracting(why -> why.text("fields", "cause", "code"))
          .containsExactly(
              "failed-parameter-invalid",
              "failed-parameter-missing",
              "failed-parameter-unknown",
              "failed-unsupported",
              "failed-by-setting");
    }
  }

  private static void knowsBeforeWhatTheOtherCanDo(Agent rover) {
    Map<String, Object> van = Map.of("node", "van");
    await(TIMEOUT).until(() -> !rover.api().call("task.actions", van).isError());
    ApiAnswer actions = ok(rover, "task.actions", van);
    assertThat(actions.rows("actions"))
        .extracting(row -> row.get("action") + " " + row.get("operators") + " " + row.get("help"))
        .contains("blink false runs true", "reset true runs true");
    assertThat(actions.rows("actions"))
        .extracting(row -> row.get("example"))
        .contains("echofield task add reset --on van --param port=a");
    Map<String, Object> typing =
        Map.of("action", "rest", "on", "van", "params", Map.of(), "check", true);
    ApiAnswer refused = rover.api().call("task.add", typing);
    assertThat(refused.exit()).isEqualTo(Exit.USAGE);
    assertThat(refused.text("error")).isEqualTo("van has no action \"rest\"");
    assertThat(refused.text("next")).startsWith("did you mean \"reset\"?");
  }

  private static ApiAnswer refusal(Agent creator, String action, Map<String, Object> parameters) {
    return refusal(creator, action, "van", parameters);
  }

  private static ApiAnswer refusal(
      Agent creator, String action, String on, Map<String, Object> parameters) {
    Map<String, Object> task =
        Map.of("action", action, "on", on, "params", parameters, "unchecked", true);
    String id = ok(creator, "task.add", task).text("id");
    await(TIMEOUT).until(() -> why(creator, id).text("status").equals("failed"));
    return why(creator, id);
  }

  @Test
  void aNodeThatAsksFirstWaitsForAnOperatorsApproval() throws Exception {
    try (Agent base = start("base", "{}");
        Agent van = start("van", "remediation: {mode: approve}");
        Agent rover = start("rover", "{}")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      for (Agent member : new Agent[] {van, rover}) {
        ok(member, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
      }
      await(TIMEOUT).until(() -> ok(base, "swarm.members").rows("members").size() == 3);
      String id = ok(van, "task.add", Map.of("action", "clean-own-temp")).text("id");
      await(TIMEOUT).until(() -> asks(van, id));
      assertThat(why(van, id).text("command"))
          .isEqualTo("echofield task approve " + id.substring(0, 8));
      await(TIMEOUT).until(() -> knows(rover, id) && knows(base, id));

      ApiAnswer stranger = rover.api().call("task.approve", Map.of("id", id));
      assertThat(stranger.exit()).isEqualTo(Exit.DENIED);
      assertThat(stranger.text("error")).contains("only its creator van or an operator");
      assertThat(why(van, id).text("status")).isEqualTo("open");

      ok(base, "task.approve", Map.of("id", id));
      await(TIMEOUT).until(() -> why(van, id).text("status").equals("done"));

      Map<String, Object> forVan = Map.of("action", "clean-own-temp", "on", "van");
      String ofBase = ok(base, "task.add", forVan).text("id");
      await(TIMEOUT).until(() -> knows(van, ofBase) && asks(van, ofBase));
      assertThat(why(van, ofBase).text("command"))
          .isEqualTo("echofield task approve " + ofBase.substring(0, 8));
      ok(van, "task.approve", Map.of("id", ofBase));
      await(TIMEOUT).until(() -> why(van, ofBase).text("status").equals("done"));
    }
  }

  @Test
  @Shows("K-9")
  void aPausedSwarmOnlyObserves() throws Exception {
    try (Agent base = start("base", "remediation: {mode: auto}");
        Agent van = start("van", "remediation: {mode: auto}")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      ok(van, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
      assertThat(van.api().call("swarm.pause", Map.of()).exit()).isEqualTo(Exit.DENIED);

      assertThat(ok(base, "swarm.pause").text("changed")).isEqualTo("true");
      assertThat(ok(base, "swarm.pause").text("changed")).isEqualTo("false");
      await(TIMEOUT).until(() -> problems(van).contains("code=swarm-paused"));
      assertThat(problems(van))
          .contains("who=operator", "type_on=base", "command=echofield swarm resume");
      String id = ok(van, "task.add", Map.of("action", "clean-own-temp")).text("id");
      assertThat(outcome(van, "collect-diagnostics", "van")).isEqualTo("done");
      assertThat(why(van, id).text("status")).isEqualTo("open");
      assertThat(why(van, id).text("fields", "here", "code")).isEqualTo("wait-swarm-paused");

      ok(van, "agent.pause");
      ok(base, "swarm.resume");
      await(TIMEOUT)
          .until(() -> why(van, id).text("fields", "here", "code").equals("wait-node-paused"));
      await(TIMEOUT).until(() -> !problems(van).contains("code=swarm-paused"));
      assertThat(problems(van)).contains("code=paused,");
      ok(van, "agent.resume");
      await(TIMEOUT).until(() -> why(van, id).text("status").equals("done"));
      aPauseForATimeEndsByItself(base, van);
    }
  }

  private static void aPauseForATimeEndsByItself(Agent base, Agent van) {
    Instant now = Instant.now();
    ok(van, "agent.pause", Map.of("until", now.plusSeconds(7_200).toString(), "reason", "a pump"));
    ok(base, "swarm.pause", Map.of("until", now.plusSeconds(12).toString(), "reason", "a router"));
    await(TIMEOUT).until(() -> problems(van).matches(".*code=swarm-paused-until.*note=a router.*"));
    await(TIMEOUT)
        .until(() ->
            String.valueOf(ok(base, "overview").rows("problems"))
                .matches(".*code=paused-until[^}]*node=van, note=a pump.*"));
    await(TIMEOUT).until(() -> !problems(van).contains("code=swarm-paused"));
    assertThat(problems(van)).contains("code=paused-until");
  }

  private static String problems(Agent agent) {
    return String.valueOf(agent.api().call("status", Map.of()).rows("problems"));
  }

  private static boolean asks(Agent agent, String id) {
    return why(agent, id).text("code").equals("task-needs-approval");
  }

  private static boolean knows(Agent agent, String id) {
    return !agent.api().call("task.show", Map.of("id", id)).isError();
  }

  /** How a task for another node ends: {@code done}, or why it failed. */
  private static String outcome(Agent creator, String action, String on) {
    String id = ok(creator, "task.add", Map.of("action", action, "on", on)).text("id");
    await(TIMEOUT).until(() -> why(creator, id).text("status").matches("done|failed"));
    ApiAnswer why = why(creator, id);
    return why.text("status").equals("done") ? "done" : why.text("why");
  }

  private static ApiAnswer why(Agent agent, String id) {
    return ok(agent, "why.task", Map.of("id", id));
  }

  private static ApiAnswer ok(Agent agent, String call) {
    return ok(agent, call, Map.of());
  }

  private static ApiAnswer ok(Agent agent, String call, Map<String, Object> arguments) {
    ApiAnswer answer = agent.api().call(call, arguments);
    assertThat(answer.exit()).as("%s", answer).isEqualTo(Exit.OK);
    return answer;
  }

  private Agent start(String name, String config) throws Exception {
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.CONFIG, Files.writeString(folder.resolve(name + ".yaml"), config).toString())
            .with(Flag.NODE_ID, name)
            .with(Flag.DATA_DIR, folder.resolve(name).toString())
            .with(Flag.SYNC_PATH, folder.resolve("shared").toString())
            .with(Flag.HEALTH_INTERVAL, "1s")
            .with(Flag.SYNC_INTERVAL, "500ms");
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
    SettingsResult result = new SettingsLoader(here).load(flags);
    Settings settings = ((SettingsResult.Loaded) result).settings();
    return Agent.start(settings, RunningAgents.of(here), Optional.empty());
  }
}
