package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operators order scripts and restarts. {@code DebianPackagesIT} has those that need root. */
@Needs.Time
class OrdersIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  @TempDir Path folder;

  @Test
  void anOrderWaitsForItsMachineAndEachRefusalHasItsCause() throws Exception {
    try (Agent base = start("base", "{}");
        Agent rover = start("rover", "{}")) {
      ok(base, "swarm.create", Map.of("title", "North Sea"));
      join(rover, base);
      try (Agent van = start("van", "{}")) {
        join(van, base);
        until(() -> !base.api().call("task.actions", Map.of("node", "van")).isError());
        // Its card may come before its first health report; until then it counts as away.
        until(() ->
            ok(base, "node.list", Map.of()).rows("nodes").stream()
                .anyMatch(
                    row -> row.get("node").equals("van") && !row.get("state").equals("silent")));
        assertThat(checked(base, "update-maps").text("next")).contains("actions.d/update-maps");
        assertThat(checked(base, "reboot").text("next")).contains("accept: {orders: true}");
        assertThat(cause(base, add(base, "reboot"))).isEqualTo("failed-no-orders");
      }
      until(() -> ok(base, "node.list", Map.of()).rows("nodes").toString().contains("offline"));
      assertThat(checked(base, "notfy").exit()).as("a slip").isEqualTo(Exit.USAGE);
      ApiAnswer waits = checked(base, "update-maps");
      assertThat(waits.text("notice")).contains("actions.d/update-maps");
      script(
          "update-maps",
          "# Fetches maps",
          "echo ran >>" + folder.resolve("runs"),
          "echo a",
          "echo b >&2");
      script("backup.sh");

      try (Agent van = start("van", "accept: {orders: true}")) {
        until(() -> status(base, waits.text("id")).equals("done"));
        assertThat(results(base, waits.text("id"))).containsExactly("a\nb");
        until(() -> actions(base).contains("help=Fetches maps, operators=true, order=true"));
        assertThat(cause(rover, add(rover, "update-maps"))).isEqualTo("failed-no-operator");
        assertThat(cause(base, add(base, "backup"))).isEqualTo("failed-bad-script");
        assertThat(cause(base, add(base, "restart"))).isEqualTo("failed-no-service");
        assertThat(ok(van, "status", Map.of()).rows("problems").toString())
            .contains("code=script-not-run");

        script("broken", "echo no disk", "exit 3");
        until(() -> actions(base).contains("action=broken"));
        ApiAnswer broken = checked(base, "broken");
        assertThat(broken.document()).as("no word of a dry run").doesNotContainKey("notice");
        assertThat(cause(base, broken.text("id"))).isEqualTo("failed-script");
        assertThat(results(base, broken.text("id"))).containsExactly("no disk");
        Files.delete(folder.resolve("van/actions.d/broken"));
        until(() -> !actions(base).contains("action=broken"));
      }
      assertThat(folder.resolve("runs")).hasContent("ran");
    }
  }

  @Test
  void aLongScriptHoldsUpOnlyLaterOrders() throws Exception {
    Path log = folder.resolve("log");
    Path fault = folder.resolve("fault");
    Path well = script("well", "test ! -e " + fault + " || exit 2");
    Path mend = script("mend", "rm " + fault, "echo mended >>" + log);
    script(
        "long",
        "echo began >>" + log,
        "touch " + fault,
        "while [ -e " + fault + " ]; do sleep 0.1; done",
        "sleep 0.5",
        "echo ended >>" + log);
    script("next", "echo next >>" + log);

    try (Agent van =
        start(
            "van",
            """
            health: {checks: {plugin: {pump: %s}}}
            remediation:
              mode: auto
              rules: [{when: pump down for 1 cycles, do: {command: %s, disruptive: false}}]
            """
                .formatted(well, mend))) {
      add(van, "long");
      String next = add(van, "next");
      String anywhere = ok(van, "task.add", Map.of("action", "next", "any", true)).text("id");
      until(() -> status(van, next).equals("done") && status(van, anywhere).equals("done"));
      assertThat(Files.readAllLines(log))
          .containsExactly("began", "mended", "ended", "next", "next");
      assertThat(ok(van, "status", Map.of()).rows("problems").toString())
          .doesNotContain("script-not-run");
    }
  }

  @Test
  void theTimeoutEndsAllProcessesOfAScript() throws Exception {
    Path pid = folder.resolve("pid");
    script(
        "hangs",
        "# timeout: 1s",
        "setsid sleep 99 &",
        "echo $! >" + pid,
        "echo so far",
        "sleep 99");
    try (Agent van = start("van", "{}")) {
      String id = add(van, "hangs");
      assertThat(cause(van, id)).isEqualTo("failed-script-late");
      assertThat(results(van, id).get(0)).startsWith("so far");
      long child = Long.parseLong(Files.readString(pid).strip());
      until(() -> ProcessHandle.of(child).flatMap(left -> left.info().command()).isEmpty());
    }
  }

  @Test
  void offModeAndPausesStopAnOrderAndApproveModeAsksFirst() throws Exception {
    script("hello", "echo hello");
    String id;
    try (Agent van = start("van", "remediation: {mode: off}")) {
      id = add(van, "hello");
      until(() -> why(van, id).text("fields", "here", "code").equals("wait-mode-off"));
    }
    try (Agent van = start("van", "remediation: {mode: approve}")) {
      until(() -> why(van, id).text("code").equals("task-needs-approval"));
      ok(van, "agent.pause", Map.of());
      ok(van, "task.approve", Map.of("id", id));
      until(() -> why(van, id).text("fields", "here", "code").equals("wait-node-paused"));
      ok(van, "agent.resume", Map.of());
      until(() -> status(van, id).equals("done"));
    }
  }

  @Test
  void theTaskOfARemovedRuleDoesNotBecomeAnOrder() throws Exception {
    Path mend = script("mend", "touch " + folder.resolve("ran"));

    String id;
    try (Agent van =
        start(
            "van",
            "remediation: {mode: approve, rules: [{when: disk_free_pct < 101 for 1 cycles, do: {command: %s}}]}"
                .formatted(mend))) {
      until(() -> !ok(van, "task.list", Map.of()).rows("tasks").isEmpty());
      id = ok(van, "task.list", Map.of()).rows("tasks").get(0).get("id").toString();
    }
    try (Agent van = start("van", "{}")) {
      until(() -> status(van, id).matches("failed|cancelled|done"));
    }
    assertThat(folder.resolve("ran")).doesNotExist();
  }

  @Test
  void theFileNamesTheServicesAndTheProgramOfItsOrders() throws Exception {
    String file =
        """
        accept: {orders: %s}
        health: {checks: {service: {web: running}}}
        remediation:
          actions: {again: {handler: restart, service: {one_of: [db, web]}}}
          rules: [{when: web down, do: [{restart: wwan0}, {reboot: /bin/true}]}]
        """;
    assertThat(settings("van", file.formatted(false)).remediation().orders().actions()).isEmpty();
    assertThat(settings("van", file.formatted(true)).remediation().orders().actions())
        .extracting(order ->
            order.name()
                + " "
                + order.fixed()
                + order.variable().stream().map(one -> one.kind().allowed()).toList())
        .containsExactly(
            "reboot {program=/bin/true}[true or false]", "restart {}[db, web or wwan0]");
  }

  private static void until(Callable<Boolean> condition) {
    await(TIMEOUT).until(condition);
  }

  private static void join(Agent member, Agent base) {
    ok(member, "join", Map.of("code", ok(base, "swarm.invite", Map.of()).text("code")));
  }

  private static String add(Agent creator, String action) {
    Map<String, Object> task = Map.of("action", action, "on", "van", "unchecked", true);
    return ok(creator, "task.add", task).text("id");
  }

  /** Adds a task as the command does. */
  private static ApiAnswer checked(Agent creator, String action) {
    return creator.api().call("task.add", Map.of("action", action, "on", "van", "check", true));
  }

  private static String actions(Agent asker) {
    return ok(asker, "task.actions", Map.of("node", "van")).rows("actions").toString();
  }

  private static ApiAnswer why(Agent agent, String id) {
    return ok(agent, "why.task", Map.of("id", id));
  }

  private static String status(Agent agent, String id) {
    return why(agent, id).text("status");
  }

  private static String cause(Agent agent, String id) {
    until(() -> status(agent, id).matches("failed|done"));
    return why(agent, id).text("fields", "cause", "code");
  }

  private static List<String> results(Agent agent, String id) {
    Map<?, ?> task = (Map<?, ?>) ok(agent, "task.show", Map.of("id", id)).document().get("task");
    return ((List<?>) task.get("remarks"))
        .stream().map(remark -> ((Map<?, ?>) remark).get("text").toString()).toList();
  }

  /** Gives the node {@code van} a script. */
  private Path script(String name, String... lines) throws IOException {
    Path scripts =
        Files.createDirectories(
            folder.resolve("van/actions.d"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Path file =
        Files.writeString(scripts.resolve(name), "#!/bin/sh\n" + String.join("\n", lines) + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private Agent start(String name, String config) throws Exception {
    return Agent.start(settings(name, config), RunningAgents.of(here()), Optional.empty());
  }

  private Settings settings(String name, String config) throws Exception {
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.CONFIG, Files.writeString(folder.resolve(name + ".yaml"), config).toString())
            .with(Flag.NODE_ID, name)
            .with(Flag.DATA_DIR, folder.resolve(name).toString())
            .with(Flag.SYNC_PATH, folder.resolve("shared").toString())
            .with(Flag.HEALTH_INTERVAL, "500ms")
            .with(Flag.SYNC_INTERVAL, "500ms");
    return new SettingsLoader(here()).load(flags).orElseThrow();
  }

  private Surroundings here() {
    return new Surroundings(
        Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
  }
}
