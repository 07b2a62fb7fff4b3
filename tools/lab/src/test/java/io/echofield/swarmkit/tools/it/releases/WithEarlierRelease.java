package io.echofield.swarmkit.tools.it.releases;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.api.record.Records;
import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.shared.MaskedKeys;
import io.echofield.swarmkit.app.settings.shared.NewSetting;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.wire.v1.Note;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Stories of a whole earlier release, with its broker and libraries, beside today's program. */
abstract class WithEarlierRelease extends InLab {
  private final Release release;
  Path then;
  Path now;

  /**
   * A release, and what it does differently.
   *
   * @param version a pattern for what it calls itself
   * @param overtakenPut how a put to it ends if a later one has the same path (Y-7)
   * @param listsRecords whether {@code task.list} shows typed records
   */
  record Release(String commit, String version, String overtakenPut, boolean listsRecords) {}

  WithEarlierRelease(Release release) {
    this.release = release;
  }

  @BeforeEach
  void build() throws Exception {
    Path script = Checkout.ROOT.resolve("tools/lib/check/release.sh");
    Lab.Result built = lab.runProgram(List.of(script.toString(), release.commit()), 600);
    assertThat(built.exit()).as("%s", built).isZero();
    then = Path.of(built.out().strip());
    now = lab.home();
  }

  /** The nodes of a swarm. */
  record Pair(Lab.Node base, Lab.Node van) {}

  /** Upgrades a van and the base, and takes the van back to the earlier release. Both still run. */
  final Pair upgradeAnEncryptedSwarmThatForgets() throws Exception {
    String earlier = type(then, "version -o json").json().text("version");
    assertThat(earlier).matches(release.version());
    Lab.Node base = start(then, "base");
    Lab.Node van = start(then, "van");
    int port = FreePort.find();
    type(then, "swarm create Sea --encrypt --keep 100 --yes -n base --port " + port);
    String code = type(then, "swarm invite van -n base").out().strip().split(" ")[2];
    type(then, "join " + code + " -n van --link mqtts://localhost:" + port);
    String forgotten = forgetATask(base, van);

    van.stop();
    van = start(now, "van");
    String order = order(then);
    String build = type(now, "version -o json").json().text("version");
    assertThat(build).matches("\\d+\\.\\d+\\.\\d+(-dev)?\\+[0-9a-f]{8}(\\.[0-9a-f]{4})?");
    awaitVersions(base, earlier, build);
    awaitVersions(van, earlier, build);
    assertThat(type(now, "task output " + order + " --wait -n base").out()).contains("van");

    base.stop();
    base = start(now, "base");
    order(now);
    awaitVersions(base, build, build);
    assertThat(base.taskIds()).contains(order);
    assertThat(type(now, "task show " + forgotten + " -n base").out()).contains("the very first");
    type(now, "ledger verify -n base");

    van.stop();
    Path maps = Files.createDirectory(folder.resolve("maps"));
    Files.writeString(
        lab.data("van").resolve("accept.yaml"), "accept: {files: ['" + maps + "']}\n");
    van = start(then, "van");
    order(now);
    awaitVersions(base, build, earlier);
    filesTravelBothWays(maps);
    van.stop();
    Path version = folder.resolve("version");
    for (String text : List.of("older ".repeat(500_000), "newer")) {
      type(
          now,
          "file put " + Files.writeString(version, text) + " --on van --to " + maps + " -n base");
    }
    van = start(then, "van");
    Lab.Node sender = base;
    await("the last put wins there too", Lab.START_MAX)
        .until(() ->
            sender.ask("file.list", Map.of()).docs("transfers").stream()
                .filter(one -> one.text("subject").endsWith("/version"))
                .map(one -> one.text("status"))
                .toList()
                .equals(List.of("done", release.overtakenPut())));
    assertThat(maps.resolve("version")).hasContent("newer");
    awaitEqual(base, van);
    return new Pair(base, van);
  }

  /** Each kind of record is written by one release, and read or answered by the other. */
  final void exchangeRecords(boolean baseIsEarlier) throws Exception {
    String link = " --sync-path " + Files.createDirectory(folder.resolve("shared"));
    Lab.Node base = start(baseIsEarlier ? then : now, "base", link);
    Lab.Node van = start(baseIsEarlier ? now : then, "van", link);
    type(baseIsEarlier ? then : now, "config accept scripts -n base");
    type(baseIsEarlier ? now : then, "config accept scripts -n van");
    base.ask("swarm.create", Map.of("title", "Sea"));
    van.ask("join", Map.of("code", base.ask("swarm.invite", Map.of()).text("code")));

    base.ask("swarm.keep", Map.of("tasks", 100));
    await("the van reads encrypted messages", Lab.START_MAX)
        .until(() -> base.ask("swarm.encrypt", Map.of()).docs("waiting_for").isEmpty());
    for (String call : List.of("agent.pause", "agent.resume")) {
      await(Lab.START_MAX)
          .untilAsserted(() ->
              assertThat(base.ask(call, Map.of("on", "van")).docs("machines"))
                  .extracting(row -> row.text("state"))
                  .containsExactly("applied"));
    }
    aSharedScriptRollsOverBoth(base, van);
    if (baseIsEarlier) {
      aTypedRecordOutlastsTheFloorOf(base, van, link);
    } else {
      var _ = forgetATask(base, van);
      assertThat(van.ask("swarm.keep", Map.of()).number("keep")).isEqualTo(100);
    }
  }

  /**
   * Gives the release a shared file that it refuses unless it is masked, and returns its effective
   * settings.
   */
  final Map<String, String> applyLaterSettings() throws Exception {
    MaskedKeys keys =
        new MaskedKeys(
            NewSetting.key("0.3", "collect"),
            NewSetting.key("9.9", "later"),
            NewSetting.key("9.9", "collect.later"),
            NewSetting.value("9.9", "collect.delete", "later"));
    return applyMasked(
        keys,
        """
        collect:
          - {folder: SOURCES/plain, delete: 7d}
          - folder: SOURCES/new-key   # the camera
            only: "*.jpg"
            later:
              - "*.db"
            delete: true
          - {folder: SOURCES/new-value, delete: later, settle: 5s}
        later: 14d
        health: {interval: 7s}
        """);
  }

  /**
   * Shares a text on the earlier release, and returns its settings. SOURCES stands for a folder.
   */
  final Map<String, String> applyMasked(MaskedKeys keys, String text) throws Exception {
    Path sources = Files.createDirectory(folder.resolve("sources"));
    String yaml = text.replace("SOURCES", sources.toString());
    boolean collects = release.equals(PreviousReleaseIT.RELEASE);
    String collected = "collected: {folder: '%s'}".formatted(folder.resolve("collected"));
    Path config =
        Files.writeString(
            folder.resolve("base.yaml"),
            "accept: {files: ['%s']}\n".formatted(sources) + (collects ? collected : ""));
    Lab.Node base = start(then, "base", " --config " + config);
    base.ask("swarm.create", Map.of("title", "Sea", "no_broker", true));
    assertThat(base.calls().call("config.share", Map.of("text", yaml)).rows("faults")).isNotEmpty();

    base.ask("config.share", Map.of("text", keys.mask(yaml)));
    await(Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(base.ask("config.shared", Map.of()).docs("settings"))
                .flatMap(file -> file.docs("nodes"))
                .extracting(row -> row.text("state"))
                .containsExactly("applied"));
    return base.ask("config.show", Map.of("effective", true)).docs("settings").stream()
        .collect(Collectors.toMap(row -> row.text("setting"), row -> row.text("value")));
  }

  /** The script needs several parts. */
  private static void aSharedScriptRollsOverBoth(Lab.Node base, Lab.Node van) {
    String noise = new Random(1).longs(200).mapToObj(Long::toString).collect(Collectors.joining());
    base.ask(
        "config.share",
        Map.of(
            "text",
            "scripts: [hello]\n",
            "scripts",
            Map.of("hello", "#!/bin/sh\necho hello\n# " + noise + "\n")));
    await(Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(base.ask("config.shared", Map.of()).docs("settings").get(0).docs("nodes"))
                .extracting(row -> row.text("state") + row.text("detail"))
                .containsExactly("applied", "applied"));
    String roll =
        base.ask("task.add", Map.of("action", "hello", "all", true, "batch", 1, "unchecked", true))
            .text("id");

    for (Lab.Node asked : List.of(base, van)) {
      await(Lab.START_MAX)
          .untilAsserted(() ->
              assertThat(asked.ask("task.show", Map.of("id", roll)).docs("machines"))
                  .extracting(row -> row.text("status") + " " + row.text("text"))
                  .containsExactly("done hello", "done hello"));
    }
  }

  private void aTypedRecordOutlastsTheFloorOf(Lab.Node base, Lab.Node van, String link)
      throws Exception {
    RecordType<Note> type =
        RecordType.of("sign", Note.parser(), RecordType.Writers.MEMBERS, Note::getText);
    Note value = Note.newBuilder().setText("closed ".repeat(100)).build();
    Map<String, Object> parts = Map.of("action", type.action().text());
    int before = base.ask("task.list", parts).docs("tasks").size();
    van.stop();
    try (Agent stopped = offline("van")) {
      new Records(new NodeClient(stopped.node().driver())).write(type, "gate", value);
    }
    Lab.Node again = start(now, "van", link);
    await("the base has the record", Lab.START_MAX)
        .until(() -> base.ask("task.list", parts).docs("tasks").size() == before + 2);
    String listed = base.ask("task.list", Map.of()).toString();
    if (release.listsRecords()) {
      assertThat(listed).contains("sign gate: a record that this node cannot read");
    } else {
      assertThat(listed).doesNotContain("gate");
    }

    var _ = forgetATask(base, again);
    assertThat(again.ask("swarm.keep", Map.of()).number("keep")).isEqualTo(100);
    again.stop();
    try (Agent stopped = offline("van")) {
      assertThat(new Records(new NodeClient(stopped.node().driver())).current(type))
          .extracting(StoredRecord::value)
          .containsExactly(value);
    }
  }

  private Agent offline(String name) throws AgentException {
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
    AgentFlags flags =
        AgentFlags.none()
            .with(AgentFlags.Flag.NODE_ID, name)
            .with(AgentFlags.Flag.DATA_DIR, lab.data(name).toString());
    return Agent.offline(((SettingsResult.Loaded) new SettingsLoader(here).load(flags)).settings());
  }

  /** The put has the parameter for the mode, and the small file is requested with its hashes. */
  private void filesTravelBothWays(Path maps) throws Exception {
    Path large = Files.writeString(folder.resolve("large"), "0123456789".repeat(30_000));
    Files.setPosixFilePermissions(large, PosixFilePermissions.fromString("rw-------"));
    type(now, "file put " + large + " --on van --to " + maps + " --wait -n base");
    assertThat(maps.resolve("large")).hasSameBinaryContentAs(large);
    Files.writeString(maps.resolve("small"), "from the van");
    Path back = Files.createDirectory(folder.resolve("back"));
    for (String name : List.of("large", "small")) {
      type(now, "file get van " + maps.resolve(name) + " --to " + back + " -n base");
      assertThat(back.resolve(name)).hasSameBinaryContentAs(maps.resolve(name));
    }
  }

  private static String forgetATask(Lab.Node base, Lab.Node van) {
    String first = base.addNotify("the very first");
    awaitEqual(base, van);
    IntStream.range(0, 150).forEach(number -> base.addNotify("number " + number));
    await("both forget the first task", Lab.START_MAX)
        .until(() -> !base.taskIds().contains(first) && !van.taskIds().contains(first));
    return first;
  }

  static void awaitEqual(Lab.Node base, Lab.Node van) {
    await("equal ledgers", Lab.START_MAX).until(() -> base.ledger().equals(van.ledger()));
  }

  private static void awaitVersions(Lab.Node asked, String base, String van) {
    await(Lab.START_MAX)
        .untilAsserted(() ->
            assertThat(asked.ask("node.list", Map.of()).docs("nodes"))
                .extracting(node -> node.text("node") + " " + node.text("version"))
                .containsExactlyInAnyOrder("base " + base, "van " + van));
  }

  private String order(Path home) throws Exception {
    return type(home, "task add collect-diagnostics --on van --wait -n base -o json")
        .json()
        .doc("task")
        .text("id");
  }

  private Lab.Node start(Path home, String name) throws IOException {
    return start(home, name, "");
  }

  final Lab.Node start(Path home, String name, String flags) throws IOException {
    Path log = Files.createTempFile(folder, name, ".log");
    String line =
        "agent run --sync-interval 1s -n " + name + " --data-dir " + lab.data(name) + flags;
    return lab.answering(name, lab.data(name), lab.start(command(home, line), log, log), log);
  }

  final Lab.Result type(Path home, String line) throws Exception {
    Lab.Result result =
        home.equals(now) ? lab.run(line.split(" ")) : lab.runProgram(command(home, line));
    assertThat(result.exit()).as("%s: %s", line, result).isZero();
    return result;
  }

  static List<String> command(Path home, String line) {
    Stream<String> program =
        Stream.of("env", "ECHOFIELD_CLASS_ARCHIVE=use", home + "/bin/echofield");
    return Stream.concat(program, Stream.of(line.split(" "))).toList();
  }
}
