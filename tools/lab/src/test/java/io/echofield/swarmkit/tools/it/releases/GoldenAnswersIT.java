package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.BASE;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.DeclaredCalls;
import io.echofield.swarmkit.api.node.LinkList;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.node.Senders;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.links.AddressFields;
import io.echofield.swarmkit.app.links.DiscoveryFields;
import io.echofield.swarmkit.app.nearby.NearbyFields;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.cli.tree.CommandLineRun;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes every call, and compares the fields of the answers with {@code answers.txt}. {@code
 * -Dechofield.golden.write=true} writes that file again.
 *
 * <p>If an answer is a record, all its fields are pinned. Of a map, and of what features add, only
 * those fields are pinned that this story produces. A line that ends with {@code list} is a list
 * that stays empty in it.
 */
@Needs.Mosquitto
@Gate
class GoldenAnswersIT {
  private static final Path GOLDEN =
      Checkout.ROOT.resolve("tools/lab/src/test/resources/answers.txt");
  private static final String VAN = "van";

  private final SortedMap<String, AnswerShape> shapeByCall = new TreeMap<>();
  @TempDir Path folder;
  private OrderedFleet fleet;

  @Test
  void everyCallAnswersWithItsPinnedFields() throws Exception {
    try (FieldBroker broker = FieldBroker.mosquitto(folder);
        OrderedFleet started = new OrderedFleet(folder, 2, baseConfig(broker))) {
      fleet = started;
      List<String> calls =
          ((DeclaredCalls) fleet.agent(BASE).api()).signatures().map(CallSignature::name).toList();
      Path maps = Files.createDirectory(folder.resolve("maps"));
      addVan(maps);
      tasks();
      files(maps);
      settings(maps);
      history();
      pauses();
      bundles();
      dashboard();
      health();
      ask("broker.test", "broker", "mqtt://127.0.0.1:" + broker.port());
      reload();
      members();
      ownSwarm();
      commonFields();
      ask("stop");
      assertThat(shapeByCall.keySet()).as("the calls that this test makes").containsAll(calls);
      declareAdditions();
    }

    List<String> found = new ArrayList<>();
    shapeByCall.forEach(
        (call, shape) -> shape.lines().forEach(line -> found.add(call + " " + line)));
    if (Boolean.getBoolean("echofield.golden.write")) {
      Files.write(GOLDEN, found);
    }
    List<String> pinned = Files.readAllLines(GOLDEN);
    assertThat(Sets.difference(Set.copyOf(pinned), Set.copyOf(found)))
        .as("fields that are gone or have another type")
        .isEmpty();
    assertThat(Sets.difference(Set.copyOf(found), Set.copyOf(pinned)))
        .as("new fields; pin them with -Dechofield.golden.write=true")
        .isEmpty();
  }

  /** Alerts fail, because the broker is no web server. Rules would act on the state of the host. */
  private String baseConfig(FieldBroker broker) {
    return """
    notices: {to: 'http://127.0.0.1:%s/'}
    remediation: {rules: []}
    collected: {folder: '%s'}
    accept: {drives: true}
    """
        .formatted(broker.port(), folder.resolve("collected"));
  }

  private void addVan(Path maps) throws Exception {
    fleet.join(
        VAN,
        """
        labels: {site: north}
        remediation: {rules: []}
        accept: {scripts: true, files: ['%s']}
        collected: {folder: '%s'}
        """
            .formatted(maps, folder.resolve("collected-by-van")));
    // The van is still off, so it has neither answered nor confirmed anything.
    String url = "https://127.0.0.1:" + fleet.port() + "?pin=" + "A".repeat(43);
    ask("link.share", "urls", List.of(url));
    ask("sync.lacking", "node", VAN);
    fleet.awaitAll();
  }

  private void tasks() {
    ask("task.actions", "node", VAN);
    ask("task.check", "action", "update-maps", "on", VAN);
    ask("task.check", "action", "collect-diagnostics", "all", true);
    String done = ask("task.add", "action", "update-maps", "on", VAN).text("id");
    String failed = ask("task.add", "action", "unknown", "unchecked", true).text("id");
    String open =
        ask("task.add", "action", "clean-own-temp", "labels", Map.of("site", "far")).text("id");
    String group = ask("task.add", "action", "unknown", "all", true, "unchecked", true).text("id");
    awaitStatus(done, "done");
    awaitStatus(failed, "failed");
    fleet.awaitStates(group, "failed", "failed");
    for (String call : List.of("task.show", "task.history", "why.task")) {
      List.of(done, failed, open, group).forEach(id -> ask(call, "id", id));
    }
    ask("task.list");
    ask("task.output", "id", done);
    ask("task.live", "id", done, "watcher", "0123456789abcdef");
    ask("task.reopen", "id", done);
    ask("task.retry", "id", failed);
    ask("task.approve", "id", open);
    ask("task.cancel", "id", open);
  }

  private void files(Path maps) throws IOException {
    type(
        BASE,
        "file put "
            + Files.writeString(folder.resolve("map"), "north")
            + " --on van --wait --to "
            + maps);
    type(BASE, "file get van " + maps.resolve("map") + " --to " + folder.resolve("fetched"));
    ask("file.list");
  }

  private void settings(Path maps) {
    ask("config.share", "text", "colour: red");
    ask(
        "config.share",
        "text",
        "scripts: [hello]\nschedules: [{do: hello, every: 366d}]\ncollect: [{folder: '"
            + maps
            + "', settle: 1s}]",
        "scripts",
        Map.of("hello", "#!/bin/sh\n"));
    await(TIMEOUT).until(() -> Files.exists(folder.resolve("collected/van/maps/map")));
    awaitAnswer(
        BASE,
        "config.shared",
        answer -> {
          List<AnswerFields> nodes = answer.docs("settings").get(0).docs("nodes");
          return nodes.stream().allMatch(row -> row.text("state").equals("applied"))
              && nodes.stream().anyMatch(row -> !row.texts("needs").isEmpty());
        });
    for (String machine : List.of(BASE, VAN)) {
      awaitAnswer(
          machine,
          "schedule.list",
          answer -> !answer.docs("schedules").isEmpty() && answer.texts("incomplete").isEmpty());
    }
    awaitAnswer(BASE, "link.shared", answer -> !answer.docs("applied").isEmpty());
    ask("notices.test");
    ask("notices.list");
    ask("upgrade.installations");
  }

  /** A service is down, and comes back. */
  private void history() throws IOException {
    Path log = folder.resolve("web.log");
    ask(
        "config.share",
        "label",
        "site=north",
        "text",
        "health: {checks: {service: {web: '" + log + " within 1h'}}}");
    Predicate<AnswerFields> ofWeb = period -> period.text("reading").startsWith("web");
    awaitAnswer(VAN, "health.history", answer -> answer.docs("periods").stream().anyMatch(ofWeb));
    Files.writeString(log, "started");
    awaitAnswer(
        VAN,
        "health.history",
        answer ->
            answer.docs("periods").stream().filter(ofWeb).anyMatch(period -> period.has("to")));
    askOn(VAN, "health.history", "reading", "disk_free_pct");
    askOn(VAN, "health.fetch", "node", VAN);
    ask("health.fetch", "node", VAN, "wait_s", 0);
  }

  private void pauses() {
    String until = Instant.now().plusSeconds(3_600).toString();
    ask("agent.pause", "until", until, "reason", "repairs");
    ask("agent.resume");
    ask("agent.pause", "on", VAN, "until", until, "reason", "repairs");
    ask("agent.resume", "on", VAN);
    ask("swarm.pause", "until", until, "reason", "repairs");
    ask("swarm.resume");
    ask("node.away", "node", VAN, "until", until);
    ask("node.back", "node", VAN);
    ask("ack", "node", BASE, "until", until);
  }

  private void bundles() throws IOException {
    Path usb = Files.createDirectories(folder.resolve("usb/echofield")).getParent();
    ask("sync.inbox", "folder", usb.toString());
    await(TIMEOUT).until(() -> fleet.type("sync inbox").exit() == 0);
    ask("sync.inboxes");
    ask("sync.now");
    ask("sync.visit", "folder", folder.resolve("no-drive").toString(), "id", "1");
    type(VAN, "sync import " + FolderListing.of(usb.resolve("echofield"), "*.bundle").get(0));
  }

  private void dashboard() {
    ask("page.link");
    ask("page.login", "name", "ada");
    ask("page.logins");
    ask("page.logout", "which", "ada");
  }

  private void health() {
    List.of(
            "status",
            "overview",
            "node.list",
            "link.list",
            "outbox.list",
            "health.show",
            "health.run",
            "why.health",
            "metrics",
            "ledger.hash",
            "ledger.heads",
            "ledger.compact")
        .forEach(this::ask);
    ask("node.match", "all", true);
    ask("health.show", "node", VAN);
    awaitAnswer(BASE, "log.list", answer -> !answer.docs("events").isEmpty());
    askOn(VAN, "link.show", "link", "hq");
    askOn(VAN, "outbox.show", "link", "hq");
    ask("link.remove", "name", "usb");
  }

  /** These calls need an agent that knows its configuration file. */
  private void reload() throws Exception {
    fleet.stop(VAN);
    Path config = fleet.file(VAN, "config.yaml");
    Surroundings here = new Surroundings(Map.of(), folder, fleet.file(VAN, "home"), VAN, config);
    SettingsLoader loader = new SettingsLoader(here);
    try (Agent agent =
        Agent.start(
            (SettingsResult.Loaded) loader.load(AgentFlags.none()),
            RunningAgents.of(here),
            Optional.empty())) {
      agent.reloadFrom(() -> loader.load(AgentFlags.none()));
      Files.writeString(config, "presence: sometimes", StandardOpenOption.APPEND);
      note("agent.reload", agent.api().call("agent.reload", Map.of("check", true)).orRefuse());
      note("config.show", agent.api().call("config.show", Map.of()).orRefuse());
    }
    fleet.start(VAN);
  }

  private void members() throws Exception {
    fleet.join("old", "");
    fleet.join("lost", "");
    ask("swarm.replace", "old", "old", "new", "new");
    ask("swarm.remove", "node", "lost");
    ask("swarm.invite", "node", "late");
    ask("swarm.members");
    ask("swarm.withdraw", "which", "late");
    ask("swarm.operator", "node", VAN);
    ask("swarm.rotate");
    ask("swarm.keep");
    ask("swarm.encrypt", "check", true);
    askOn(VAN, "roster.take", "page", ask("roster.read").text("page"));
    ask("node.forget", "node", VAN);
    askOn(VAN, "swarm.leave");
    askOn(
        VAN,
        "join",
        "membership",
        ask("swarm.invite", "node", "spare", "offline", true).text("membership"),
        "rename",
        true);
    askOn(VAN, "join.progress");
    askOn(VAN, "swarm.leave");
  }

  /** The van creates a swarm with a broker. */
  private void ownSwarm() throws IOException {
    askOn(VAN, "swarm.create", "title", "Lake", "port", FreePort.find());
    askOn(
        VAN, "broker.account.add", "name", "home", "read", List.of("a/#"), "write", List.of("b/#"));
    askOn(VAN, "broker.account.list");
    askOn(VAN, "broker.account.remove", "name", "home");
    askOn(VAN, "broker.certificate");
    askOn(VAN, "swarm.recover", "text", askOn(VAN, "swarm.backup", "settings", true).text("text"));
  }

  private void commonFields() {
    AgentCalls calls = fleet.agent(BASE).api();
    note("(error)", calls.call("no.such.call", Map.of()));
    note("(dry-run)", calls.call("sync.now", Map.of("dry_run", true, "colour", "red")));
  }

  /** Names the records whose fields are added to an answer, depending on the host or on timing. */
  private void declareAdditions() {
    shapeByCall.get("status").declare(NodeStatus.Standing.class);
    shapeByCall
        .get("link.list")
        .declare(AddressFields.class, DiscoveryFields.class, NearbyFields.class);
    shapeByCall.get("sync.inboxes").declare(LinkList.class);
    shapeByCall.get("notices.list").declare(Senders.class);
    shapeByCall.get("broker.certificate").declare(HostAddresses.class);
  }

  /** The list is empty on a machine without a network. */
  record HostAddresses(List<String> addresses) {}

  private void awaitStatus(String id, String status) {
    await(TIMEOUT)
        .until(
            () -> fleet.ask("task.show", Map.of("id", id)).doc("task").text("status"),
            status::equals);
  }

  /** Notes only the answer that meets the condition, because the earlier ones depend on timing. */
  private void awaitAnswer(String machine, String call, Predicate<AnswerFields> condition) {
    note(
        call,
        await(call, TIMEOUT)
            .until(
                () -> fleet.agent(machine).api().call(call, Map.of()),
                answer -> condition.test(new AnswerFields(answer.document()))));
  }

  @CanIgnoreReturnValue
  private AnswerFields ask(String call, Object... namesAndValues) {
    return askOn(BASE, call, namesAndValues);
  }

  @CanIgnoreReturnValue
  private AnswerFields askOn(String machine, String call, Object... namesAndValues) {
    Map<String, Object> arguments = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      arguments.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    ApiAnswer answer = fleet.agent(machine).api().call(call, arguments);
    assertThat(answer.document()).as(call).doesNotContainKey("ignored_arguments");
    note(call, answer.orRefuse());
    return new AnswerFields(answer.document());
  }

  /**
   * Types a command whose calls have arguments that are hard to make, and notes those named like
   * it.
   */
  private void type(String machine, String line) {
    AgentCalls noting =
        new AgentCalls() {
          @Override
          public ApiAnswer call(String name, Map<String, Object> arguments) {
            ApiAnswer answer = fleet.agent(machine).api().call(name, arguments);
            if (!answer.isError() && name.startsWith(line.substring(0, line.indexOf(' ')))) {
              note(name, answer);
            }
            return answer;
          }

          @Override
          public void close() {}
        };
    Terminal terminal =
        new Terminal(InputStream.nullInputStream(), System.out, System.err, false, false, false);
    assertThat(CommandLineRun.run(line.split(" "), new Globals(terminal, false, globals -> noting)))
        .as(line)
        .isZero();
  }

  private void note(String call, ApiAnswer answer) {
    shapeByCall.computeIfAbsent(call, any -> new AnswerShape()).add(answer.document());
  }
}
