package io.echofield.swarmkit.tools.it.laboratory;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.LongOnly;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Small benchmarks in the distribution: every row is there, and no number is looked at. */
@Needs.Time
class BenchIT extends InLab {
  private static final long TRAFFIC_SECONDS_MAX = 180;
  private static final long COLLECT_SECONDS_MAX = 600;

  @Test
  void durableAppendMeasuresEverySystemInEveryRound() throws Exception {
    Path results = folder.resolve("RESULTS.md");
    Lab.Result result =
        lab.run(
            "bench",
            "durable-append",
            "--rounds=2",
            "--entries=200",
            "--single=20",
            "--writers=8",
            "--record=" + results,
            "-o",
            "json");
    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.json().text("schema")).isEqualTo("echofield.bench/1");
    AnswerFields benchmark = result.json().docs("benchmarks").get(0);
    assertThat(benchmark.doc("versions").text("SQLite")).startsWith("3.");
    assertThat(sides(benchmark, "1 writer"))
        .containsExactly("echofield", "raw append", "raw append preallocated", "SQLite FULL");
    assertThat(sides(benchmark, "8 writers")).containsExactly("echofield", "SQLite FULL");
    assertThat(benchmark.docs("rows"))
        .allSatisfy(row -> assertThat(row.texts("values")).as(row.text("side")).hasSize(2));
    assertThat(benchmark.docs("targets")).hasSize(4);
    assertThat(Files.readString(results)).contains("## durable-append");
    assertThat(result.err()).contains("round 2 of 2: 8 writers, SQLite FULL");
    nothingIsLeft();
  }

  @Test
  @LongOnly
  void ledgerOpenFindsEveryEntryAfterAKillAndAfterAStop() throws Exception {
    Lab.Result result =
        lab.run("bench", "ledger-open", "--entries", "1000", "--rounds", "1", "-q", "-o", "json");
    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.err()).isEmpty();
    AnswerFields benchmark = result.json().docs("benchmarks").get(0);
    assertThat(benchmark.docs("rows").stream().map(row -> row.text("workload")).distinct())
        .containsExactly(
            "fill", "open after kill -9", "open after a stop", "compact", "open when compact");
    assertThat(benchmark.docs("targets")).hasSize(3);
    nothingIsLeft();
  }

  @Test
  void taskPagesReportTheTimeSpentOnTheNodeThread() throws Exception {
    Lab.Result result =
        lab.run("bench", "list-50k", "--tasks=200", "--rounds=1", "-q", "-o", "json");
    assertThat(result.exit()).as(result.err()).isZero();
    AnswerFields benchmark = result.json().docs("benchmarks").get(0);
    assertThat(benchmark.docs("rows"))
        .filteredOn(row -> row.text("metric").equals("node thread"))
        .hasSize(4)
        .allSatisfy(row -> assertThat(row.doubleValue("median")).isPositive());
    nothingIsLeft();
  }

  @Test
  @LongOnly
  void nodesWithManyTasksAreMeasuredIdleAndSearching() throws Exception {
    Lab.Result result =
        lab.run(
            "bench", "busy-node", "--tasks=700", "--seconds=1", "--rounds=1", "-q", "-o", "json");

    assertThat(result.exit()).as(result.err()).isZero();
    AnswerFields benchmark = result.json().docs("benchmarks").get(0);
    assertThat(benchmark.docs("rows"))
        .filteredOn(row -> row.text("workload").equals("idle"))
        .hasSize(6)
        // An idle second may take less than the kernel's tick.
        .allMatch(row ->
            row.doubleValue("median") > 0
                || (row.doubleValue("median") == 0 && row.text("unit").equals("s/min")));
    assertThat(workloads(benchmark).contains("a quarter of a core"))
        .isEqualTo(benchmark.doc("not_measured").text("a quarter of a core").isEmpty());
    nothingIsLeft();
  }

  @Test
  @LongOnly
  void aNewAgentKnowsAllOthersAndSerfIsMeasuredIfInstalled() throws Exception {
    Lab.Result result = lab.run("bench", "join", "--agents=2", "--rounds=1", "-q", "-o", "json");
    assertThat(result.exit()).as(result.err()).isZero();
    AnswerFields benchmark = result.json().docs("benchmarks").get(0);
    boolean serf = benchmark.doc("not_measured").text("serf").isEmpty();
    assertThat(benchmark.docs("rows"))
        .filteredOn(row -> row.text("metric").equals("all members known"))
        .hasSize(serf ? 2 : 1)
        .allSatisfy(row -> assertThat(row.doubleValue("median")).isPositive());
    nothingIsLeft();
  }

  @Test
  @LongOnly
  @Needs.Servers
  @Needs.Tools
  void agentsOnAClusterRunAnOrderAlsoWhileAServerIsKilled() throws Exception {
    Lab.Result result =
        lab.run("bench", "cluster", "--agents=3", "--seconds=1", "--rounds=1", "-q", "-o", "json");

    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.json().docs("benchmarks").get(0).docs("rows"))
        .filteredOn(row -> row.text("side").equals("echofield") && row.text("unit").equals("s"))
        .hasSize(2)
        .allSatisfy(row -> assertThat(row.doubleValue("median")).isPositive());
    nothingIsLeft();
  }

  @Test
  @LongOnly
  void aLinkThatReturnsReplaysPendingEntries() throws Exception {
    Lab.Result result =
        lab.run("bench", "outbox-replay", "--entries=50", "--rounds=1", "-q", "-o", "json");
    assertThat(result.exit()).as(result.err()).isZero();
    AnswerFields benchmark = result.json().docs("benchmarks").get(0);
    assertThat(benchmark.docs("rows"))
        .filteredOn(row -> row.text("metric").equals("connected to equal"))
        .isNotEmpty()
        .allSatisfy(row -> assertThat(row.doubleValue("median")).isPositive());
    nothingIsLeft();
  }

  @ParameterizedTest(name = "{0}")
  @LongOnly
  @Needs.Root
  @ValueSource(
      strings = {
        "bulk-stop --seconds=15 --megabits=100",
        "bulk-carry --megabytes=8 --idle-seconds=1",
        "bulk-cpu --megabytes=2 --idle-seconds=1",
        "bulk-text --megabytes=1 --ways=1",
        "bulk-long --megabytes=1 --ways=2",
        "bulk-stations --stations=2 --megabytes=2"
      })
  void bulkDataIsMeasured(String arguments) throws Exception {
    List<String> command =
        new ArrayList<>(List.of(lab.home().resolve("bin/echofield").toString(), "bench"));
    command.addAll(List.of(arguments.split(" ", -1)));
    command.addAll(List.of("--rounds=1", "--folder=" + folder.resolve("tmp"), "-q", "-o", "json"));
    Lab.Result result = lab.runProgram(command, COLLECT_SECONDS_MAX);

    assertThat(result.exit()).as(result.err()).isZero();
    assertThat(result.json().docs("benchmarks").get(0).docs("rows"))
        .filteredOn(row -> row.text("side").equals("echofield"))
        .isNotEmpty()
        .allSatisfy(row -> assertThat(row.doubleValue("median")).isPositive());
    nothingIsLeft();
  }

  @Test
  @LongOnly
  void filesAreCollectedByEchoFieldAndEveryInstalledBaseline() throws Exception {
    List<String> command =
        List.of(
            lab.home().resolve("bin/echofield").toString(),
            "bench",
            "collect",
            "--megabytes=0",
            "--files=100",
            "--cut-seconds=12",
            "--quiet-files=200",
            "--seconds=1",
            "--rounds=1",
            "--folder=" + folder.resolve("tmp"),
            "-q",
            "-o",
            "json");
    Lab.Result result = lab.runProgram(command, COLLECT_SECONDS_MAX);

    assertThat(result.exit()).as(result.err()).isZero();
    AnswerFields benchmark = result.json().docs("benchmarks").get(0);
    assertThat(workloads(benchmark))
        .containsExactly(
            "quiet folder", "100 kB/s", "small files, good line", "small files, cut line");
    assertThat(benchmark.docs("rows"))
        .filteredOn(row -> row.text("metric").equals("cuts"))
        .hasSize(3 - benchmark.doc("not_measured").fields().size())
        .allSatisfy(row -> assertThat(row.doubleValue("median")).isPositive());
    nothingIsLeft();
  }

  @Test
  @LongOnly
  @Needs.Root
  @Needs.Mosquitto
  @Needs.Tools
  void trafficIsCountedOnTheWireOfEachClient() throws Exception {
    Lab.Result result = lab.runProgram(trafficOfTwo("--seconds=3"), TRAFFIC_SECONDS_MAX);
    assertThat(result.exit()).as(result.err()).isZero();
    AnswerFields benchmark = result.json().docs("benchmarks").get(0);
    assertThat(workloads(benchmark)).containsExactly("2 agents", "2 agents, metered link");
    assertThat(benchmark.docs("rows"))
        .filteredOn(row -> row.text("metric").equals("a reconnect"))
        .extracting(row -> row.text("side"))
        .containsExactly("echofield", "echofield", "mosquitto_sub");
    // An MQTT client with TLS cannot return for less than this, and has no reason to need more.
    assertThat(benchmark.docs("rows"))
        .filteredOn(row -> row.text("side").equals("mosquitto_sub"))
        .filteredOn(row -> row.text("metric").equals("a reconnect"))
        .allSatisfy(row -> assertThat(row.doubleValue("median")).isBetween(1.5, 6.0));
    nothingIsLeft();
  }

  @Test
  @LongOnly
  @Needs.Root
  @Needs.Mosquitto
  @Needs.Tools
  void aStoppedTrafficRunLeavesNothing() throws Exception {
    Path log = folder.resolve("log");
    Process run = lab.start(trafficOfTwo("--seconds=600"), log, log);
    await("an agent runs", Duration.ofSeconds(TRAFFIC_SECONDS_MAX))
        .until(() -> run.descendants().anyMatch(BenchIT::isAgent) || !run.isAlive());
    assertThat(run.isAlive()).as(Files.readString(log)).isTrue();
    List<ProcessHandle> all = run.descendants().toList();
    run.destroy();
    await("all of it ends", Duration.ofSeconds(TRAFFIC_SECONDS_MAX))
        .until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
    nothingIsLeft();
  }

  private static boolean isAgent(ProcessHandle process) {
    return Lab.commandLine(process).contains("--node-id");
  }

  private List<String> trafficOfTwo(String time) {
    return List.of(
        lab.home().resolve("bin/echofield").toString(),
        "bench",
        "node-traffic",
        "--agents=2",
        "--tasks=2",
        "--rounds=1",
        "--folder=" + folder.resolve("tmp"),
        time,
        "-q",
        "-o",
        "json");
  }

  @Test
  @LongOnly
  @Needs.NodeJs
  void mergeRateMeasuresEchoFieldAndEveryAvailableBaseline() throws Exception {
    AnswerFields benchmark = withPeers("merge-rate", "--tasks", "60", "--rounds", "1");
    assertThat(workloads(benchmark)).containsExactly("merge", "with signatures");
    peersAreMeasuredOrMissing(benchmark, "merged", "yjs", "automerge");
  }

  @Test
  @LongOnly
  @Needs.NodeJs
  void stateSizeMeasuresEchoFieldAndEveryAvailableBaseline() throws Exception {
    AnswerFields benchmark = withPeers("state-size", "--tasks", "60", "--rounds", "2");
    assertThat(workloads(benchmark)).containsExactly("state", "state without signatures");
    peersAreMeasuredOrMissing(benchmark, "size", "automerge", "yjs");
    assertThat(benchmark.docs("rows"))
        .allSatisfy(row -> assertThat(row.doubleValue("min")).isEqualTo(row.doubleValue("max")));
  }

  @Test
  @LongOnly
  void correctnessCountsNoLossForEchoField() throws Exception {
    Lab.Result result =
        lab.run(
            "bench", "correctness", "--runs=100", "--tasks=6", "--rounds=1", "-q", "-o", "json");
    assertThat(result.exit()).as(result.err()).isZero();
    AnswerFields benchmark = result.json().docs("benchmarks").get(0);
    assertThat(benchmark.docs("rows"))
        .filteredOn(row -> row.text("side").equals("echofield"))
        .hasSize(3)
        .allSatisfy(row -> assertThat(row.doubleValue("median")).as(row.text("workload")).isZero());
    assertThat(benchmark.docs("rows"))
        .filteredOn(row -> row.text("side").equals("retained map"))
        .hasSize(1)
        .allSatisfy(row -> assertThat(row.doubleValue("median")).isPositive());
    assertThat(benchmark.docs("targets")).allSatisfy(t -> assertThat(t.flag("met")).isTrue());
    nothingIsLeft();
  }

  /**
   * With the user's own npm and a cache that outlives the test; a registry that does not answer at
   * once is none.
   */
  private AnswerFields withPeers(String... arguments) throws Exception {
    String user = System.getenv().getOrDefault("HOME", "/");
    List<String> command = new ArrayList<>(List.of("env"));
    command.add("XDG_CACHE_HOME=" + lab.home().resolveSibling("bench-cache"));
    command.add("npm_config_userconfig=" + user + "/.npmrc");
    command.add("npm_config_cache=" + user + "/.npm");
    command.add("npm_config_fetch_retries=0");
    command.add("npm_config_fetch_timeout=20000");
    command.add(lab.home().resolve("bin/echofield").toString());
    command.add("bench");
    command.addAll(List.of(arguments));
    command.addAll(List.of("-q", "-o", "json"));
    Lab.Result result = lab.runProgram(command);
    assertThat(result.exit()).as(result.err()).isZero();
    nothingIsLeft();
    return result.json().docs("benchmarks").get(0);
  }

  private static List<String> workloads(AnswerFields benchmark) {
    return benchmark.docs("rows").stream().map(row -> row.text("workload")).distinct().toList();
  }

  private static void peersAreMeasuredOrMissing(
      AnswerFields benchmark, String metric, String... peers) {
    for (String peer : peers) {
      String missing = benchmark.doc("not_measured").text(peer);
      List<AnswerFields> measured =
          benchmark.docs("rows").stream()
              .filter(row -> row.text("side").equals(peer) && row.text("metric").equals(metric))
              .toList();
      if (missing.isEmpty()) {
        assertThat(measured).as(peer).hasSize(1);
        assertThat(measured.get(0).doubleValue("ours_ratio")).isPositive();
        assertThat(benchmark.doc("versions").text(peer)).contains("Node.js");
      } else {
        assertThat(measured).isEmpty();
        assertThat(missing).containsAnyOf("install Node.js", "try again with a network");
      }
    }
  }

  @Test
  void baselinesAreOnTheClassPathOfBenchmarksOnly() throws Exception {
    assertThat(names(lab.home().resolve("lib/lab"))).anyMatch(name -> name.contains("sqlite"));
    assertThat(names(lab.home().resolve("lib/lab/peers")))
        .contains("peer.mjs", "package-lock.json", ".npmrc", "sides")
        .doesNotContain("node_modules");
    assertThat(names(lab.home().resolve("lib"))).noneMatch(name -> name.contains("sqlite"));
    assertThat(names(lab.home().resolve("lib/broker"))).noneMatch(name -> name.contains("sqlite"));
  }

  private static List<String> sides(AnswerFields benchmark, String workload) {
    return benchmark.docs("rows").stream()
        .filter(row -> row.text("workload").equals(workload))
        .filter(row -> row.text("metric").equals("acknowledged"))
        .map(row -> row.text("side"))
        .toList();
  }

  private void nothingIsLeft() throws Exception {
    assertThat(names(folder.resolve("tmp"))).isEmpty();
    assertThat(lab.leftovers()).isEmpty();
  }

  private static List<String> names(Path folder) throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }
}
