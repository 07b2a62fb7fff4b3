package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Exit;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WhyCommandsTest {
  private static final String OVERVIEW =
      """
      {"schema":"echofield.overview/1","nodes":[
        {"node":"base","self":true,"state":"ok","age_s":0},
        {"node":"van-2","self":false,"state":"degraded","age_s":14,"link":"mast"},
        {"node":"ws-04","self":false,"state":"offline","age_s":200,"via":"van-2"}],
       "problems":[
        {"state":"degraded","nodes":["van-2"],"what":"van-2 has 18 % battery left.",
         "why":"It is not charging.","next":"Plug it in.","command":"echofield why node van-2"},
        {"state":"running","nodes":["van-2","ws-11"],"what":"A rule works.","by_itself":true}]}
      """;

  private final ScriptedAgent agent = new ScriptedAgent();

  @ParameterizedTest
  @ValueSource(strings = {"why node van-2", "why peer van-2", "why health van-2"})
  void explainsTheProblemsOfANode(String words) throws IOException {
    agent.answers("overview", OVERVIEW);
    agent.answers("health.show", "{\"node\":\"van-2\",\"state\":\"degraded\",\"reason\":\"x\"}");
    assertThat(agent.run(words.split(" "))).isZero();
    assertThat(agent.out().lines())
        .containsExactly(
            "van-2 is degraded.",
            "van-2 has 18 % battery left. It is not charging.",
            "  Next: Plug it in.",
            "A rule works.",
            "  It recovers automatically.",
            "Its last report came 14 s ago on the link mast.");
    agent.run((words + " -o json").split(" "));
    assertThat(JSON.std.mapFrom(agent.out()))
        .containsEntry("schema", "echofield.why.node/1")
        .containsEntry("state", "degraded");
  }

  @ParameterizedTest
  @CsvSource({"base, swarm recover FILE", "van, swarm remove van"})
  void theOnlyAuthorityIsReplacedBeforeItCanBeRemoved(String node, String step) throws IOException {
    agent.answers("overview", "{\"title\":\"North Sea\"}");
    agent.answers("health.show", "{\"node\":\"" + node + "\",\"state\":\"offline\"}");
    agent.answers(
        "swarm.members",
        "{\"members\":[{\"node\":\"base\",\"authority\":true},{\"node\":\"van\"}]}");
    assertThat(agent.run("why", "node", node)).isZero();
    assertThat(agent.out()).contains("If it is gone for good: echofield " + step);
  }

  @Test
  void theProgressOfATransferEndsWithOneFullStop() throws IOException {
    agent.answers(
        "why.task",
        """
        {"id":"93b8f340","status":"open","why":"It waits.","now":"Transfer: on van-1."}
        """);
    assertThat(agent.run("why", "task", "93b8f340")).isZero();
    assertThat(agent.out().lines()).contains("Now: Transfer: on van-1.");
  }

  @Test
  void explainsTheStateOfANodeWithoutProblems() throws IOException {
    agent.answers("overview", OVERVIEW);
    agent.answers(
        "health.show", "{\"node\":\"ws-04\",\"state\":\"offline\",\"reason\":\"said goodbye\"}");
    assertThat(agent.run("why", "node", "ws-04")).isZero();
    assertThat(agent.out().lines())
        .containsExactly(
            "ws-04 is offline: said goodbye.",
            "Its last report came 3 min ago, through van-2.",
            "If it is gone for good: echofield node forget ws-04");
    agent.refuses("health.show", Exit.USAGE, "no node \"x\" has been heard of");
    assertThat(agent.run("why", "node", "x")).isEqualTo(Exit.USAGE);
    assertThat(agent.err()).isEqualTo("echofield: no node \"x\" has been heard of\n");
  }

  @Test
  void explainsWhyANodeIsUnreachableAndHowToForgetIt() throws IOException {
    agent.answers(
        "overview",
        """
        {"nodes":[{"node":"base","self":true,"state":"ok"},
          {"node":"van-2","state":"ok","link":"mast"},{"node":"ws-5","state":"silent","link":"mast"},
          {"node":"ws-4","state":"offline","age_s":33,"link":"mast"}],
         "problems":[{"code":"gone","state":"offline","nodes":["ws-4"],"what":"ws-4 is gone.","why":"",
          "next":"See whether it has power.","command":"echofield why node ws-4 -n base"}]}
        """);
    agent.answers(
        "health.show",
        "{\"node\":\"ws-4\",\"state\":\"offline\",\"reason\":\"it missed 3 keep-alives\"}");
    assertThat(agent.run("why", "node", "ws-4", "-n", "base")).isZero();
    assertThat(agent.out().lines())
        .containsExactly(
            "ws-4 is offline: it missed 3 keep-alives.",
            "  Next: See whether it has power.",
            "Its last report came 33 s ago on the link mast.",
            "Still reachable there: van-2. So that link works.",
            "If it is gone for good: echofield node forget ws-4 -n base");
  }

  @Test
  void explainsWhyEntriesArePending() throws IOException {
    agent.answers(
        "link.list",
        """
        {"links":[{"name":"mast","state":"up","next":""},
         {"name":"ridge","state":"down","reason":"connection refused","next":"start its broker"}]}
        """);
    agent.answers(
        "outbox.list",
        """
        {"links":[{"name":"mast","owed":1},{"name":"ridge","owed":214,"oldest_s":7300}]}
        """);
    agent.answers("outbox.show", "{\"reason\":\"no other node is heard on this link\"}");
    assertThat(agent.run("why", "outbox")).isZero();
    assertThat(agent.out().lines())
        .containsExactly(
            "1 entry waits for the link mast.",
            "  No other node is heard on this link.",
            "214 entries wait for the link ridge, the oldest for 2 h 1 min.",
            "  The link is down: connection refused.",
            "  Next: start its broker");
    assertThat(agent.run("why", "outbox", "ridge")).isZero();
    assertThat(agent.out()).startsWith("214 entries").doesNotContain("mast");
    assertThat(agent.run("why", "outbox", "nix")).isEqualTo(Exit.USAGE);
    agent.answers("outbox.list", "{\"links\":[{\"name\":\"mast\",\"owed\":0}]}");
    assertThat(agent.run("why", "outbox")).isZero();
    assertThat(agent.out()).startsWith("Nothing is pending");
  }
}
