package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.feature.history.HealthHistory;
import io.echofield.swarmkit.feature.history.HistoryExchange;
import io.echofield.swarmkit.fixtures.Mosquitto;
import io.echofield.swarmkit.fixtures.PastDays;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.testing.IdleTimeout;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.EntryWire;
import io.echofield.swarmkit.wire.FrameWire;
import io.echofield.swarmkit.wire.HistoryMessage;
import io.echofield.swarmkit.wire.HistoryMessage.Kind;
import io.echofield.swarmkit.wire.HistoryWire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The past health of other nodes, over each kind of link. */
@Needs.Time
class TimeAwayIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int DAYS = 3;

  /** More than a refusal. */
  private static final int ANSWER_BYTES_MIN = 600;

  /** What the summaries of {@link PastDays} need on a link, at least and at most. */
  private static final long LEAST_BYTES = DAYS * 5_000;

  private static final long MOST_BYTES = DAYS * 15_000;

  @TempDir Path folder;
  private final List<AutoCloseable> running = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    List<Thread> threads = new ArrayList<>();
    running.stream()
        .filter(Agent.class::isInstance)
        .forEach(agent -> threads.add(new Thread(((Agent) agent)::close)));
    threads.forEach(Thread::start);
    for (Thread thread : threads) {
      thread.join();
    }
    for (AutoCloseable each : running) {
      each.close();
    }
  }

  @Shows({"P-1", "P-5"})
  @Test
  @Needs.Mosquitto
  void tenNodesShareOneAnswerOverABrokerWithSmallPackets() throws Exception {
    String link = broker("allow_anonymous true", "max_packet_size 400");
    Agent van = withPast("van", link);
    List<Agent> askers = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      askers.add(start("base-" + i, link));
    }
    for (Agent asker : askers) {
      awaitHearing(van, asker);
      awaitHearing(asker, van);
    }
    long before = sentBytes(van);
    List<CompletableFuture<?>> all = new ArrayList<>();
    for (Agent asker : askers) {
      all.add(
          asker.node().component(HistoryExchange.class).fetch(key(van), 14 * PastDays.DAY, false));
    }
    until(() -> all.stream().allMatch(CompletableFuture::isDone));
    assertThat(sentBytes(van) - before).isBetween(LEAST_BYTES, 2 * MOST_BYTES);
    for (Agent asker : askers) {
      assertThat(faults(history(asker, "van"))).contains("no process");
      assertThat(ok(asker, "task.list", Map.of()).rows("tasks")).isEmpty();
    }
  }

  @Shows({"P-2", "P-6", "P-7", "P-8"})
  @Test
  @Needs.Mosquitto
  void aGatewayForwardsHistoryNeverByRadioAndIfMeteredOnlyOnRequest() throws Exception {
    String site = broker() + "?name=site";
    String mast = broker();
    String radio = broker() + "?profile=radio&name=mesh";
    Agent base = start("base", site);
    Agent gate = start("gate", site, mast, radio);
    Agent near = withPast("near", mast);
    Agent van = withPast("van", mast + "?metered=true");
    // A radio retains nothing, and repeats a lost beacon only after a minute.
    until(() ->
        ok(gate, "link.list", Map.of()).rows("links").stream()
            .allMatch(row -> row.get("state").equals("up")));
    Agent buoy = start("buoy", radio);
    awaitHearing(van, near);
    for (Agent far : List.of(near, van, buoy)) {
      awaitHearing(base, far);
    }
    assertThat(faults(history(base, "near"))).contains("no process");
    assertThat(codes(history(base, "near"))).containsExactly("not_kept");
    assertThat(codes(history(base, "buoy"))).containsExactly("radio");
    assertThat(codes(history(gate, "buoy"))).containsExactly("radio");
    assertThat(codes(history(van, "near"))).containsExactly("metered");
    fetchesOnlyOnRequest(base, van);
    assertThat(faults(ok(van, "health.fetch", Map.of("node", "near")))).contains("no process");
    awaitHearing(gate, van);
    cannotAnswerForAnotherNorMakeItSendWithoutLimit(near, gate, van);
  }

  @Shows("P-7")
  @Test
  void theHubOfAnHttpLinkPassesRequestsOnToAMeteredCaller() throws Exception {
    String address;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    writePast(folder.resolve("hub"));
    Agent hub =
        keep(TestAgents.start(folder, "hub", AgentFlags.none().with(Flag.HTTP_LINKS, address)));
    Agent base = start("base", "http://" + address + "/link");
    Agent van = withPast("van", "http://" + address + "/link?metered=true");
    awaitHearing(van, base);
    awaitHearing(base, van);
    awaitHearing(hub, base);
    assertThat(faults(history(base, "hub"))).contains("no process");
    fetchesOnlyOnRequest(base, van);
  }

  private static void fetchesOnlyOnRequest(Agent base, Agent van) {
    long before = sentBytes(van);
    ApiAnswer unpaid = ok(base, "health.history", Map.of("node", "van", "since_s", 2 * 86_400));
    assertThat(unpaid.rows("missing"))
        .singleElement()
        .satisfies(row ->
            assertThat(row)
                .containsEntry("code", "metered")
                .containsEntry("bytes", 75_927L)
                .containsEntry("command", "echofield health history --on van --since 2d --fetch"));
    assertThat(sentBytes(van) - before).isLessThan(3_000);
    ApiAnswer paid =
        ok(base, "health.fetch", Map.of("node", "van", "since_s", 2 * 86_400, "wait_s", 30));
    assertThat(faults(paid)).contains("no process");
    assertThat(codes(paid)).isEmpty();
    assertThat(codes(history(base, "van"))).as("the days before").containsExactly("metered");
  }

  private static void cannotAnswerForAnotherNorMakeItSendWithoutLimit(
      Agent rover, Agent base, Agent van) {
    long now = System.currentTimeMillis() / 1_000 * 1_000;

    useUpBudget(rover, van, now);
    assertThat(codes(ok(base, "health.fetch", Map.of("node", "van", "wait_s", 30))))
        .containsExactly("limit");
    assertThat(sentBytes(van)).isLessThan(1_050_000);

    // The van no longer answers, so the base waits while answers in its name arrive.
    van.node().component(HistoryExchange.class).close();
    // The base may have asked more than once, and each late refusal ends a wait.
    var waiting =
        await(TIMEOUT)
            .pollDelay(Duration.ZERO)
            .until(
                () ->
                    base.node()
                        .component(HistoryExchange.class)
                        .fetch(key(van), 14 * PastDays.DAY, true),
                fetch -> fetch.copy().completeOnTimeout(null, 2, TimeUnit.SECONDS).join() == null);
    Bytes nothing = Bytes.ofHex("63600000"); // no texts, no summaries
    HistoryMessage answer =
        new HistoryMessage(
            Kind.ANSWER, key(base), key(van), true, 600, now, 0, now, nothing, Bytes.EMPTY);
    Bytes genuine = wire(van).sign(answer);
    Bytes byRover = wire(rover).sign(answer);
    deliver(rover, byRover, base);
    int end = genuine.size() - 64;
    deliver(rover, genuine.slice(0, end).concat(byRover.slice(end, byRover.size())), base);
    long old = now - PastDays.DAY;
    deliver(
        rover,
        wire(van)
            .sign(
                new HistoryMessage(
                    Kind.ANSWER,
                    key(base),
                    key(van),
                    true,
                    600,
                    old,
                    0,
                    old,
                    nothing,
                    Bytes.EMPTY)),
        base);
    assertThat(ok(base, "health.history", Map.of("node", "van", "wait_s", 1)).rows("missing"))
        .singleElement()
        .satisfies(row -> assertThat(row).containsEntry("code", "asking"));
    assertThat(waiting).isNotDone();
    deliver(rover, genuine, base);
    until(() ->
        codes(ok(base, "health.history", Map.of("node", "van", "wait_s", 0))).contains("not_kept"));

    assertThat(base.api().call("health.history", Map.of("node", "vna")).exit())
        .isEqualTo(Exit.USAGE);
  }

  /**
   * Asks until the van refuses: at last for half a day, so that too little is left for all days.
   * Each request has another clock, so that no answer serves the next one.
   */
  private static void useUpBudget(Agent rover, Agent van, long now) {
    boolean answered = true;
    for (int i = 0; answered || sentBytes(van) < 950_000; i++) {
      assertThat(i).as("requests").isLessThan(250);
      long before = sentBytes(van);
      long clock = now + i % 2 * PastDays.DAY;
      long from = before < 950_000 ? 0 : now - PastDays.DAY / 2;
      HistoryMessage request =
          new HistoryMessage(
              Kind.REQUEST,
              key(van),
              key(van),
              true,
              600,
              clock,
              from,
              clock,
              Bytes.EMPTY,
              Bytes.EMPTY);
      deliver(rover, wire(rover).sign(request), van);
      IdleTimeout refusal = new IdleTimeout(Duration.ofSeconds(3));
      await(TIMEOUT)
          .pollInterval(Duration.ofMillis(5))
          .until(() -> sentBytes(van) > before + ANSWER_BYTES_MIN || refusal.hasExpired());
      answered = sentBytes(van) > before + ANSWER_BYTES_MIN;
    }
  }

  private static void deliver(Agent from, Bytes message, Agent to) {
    for (Bytes frame : wire(from).frames(message, key(to), 0, 49_152)) {
      to.node()
          .component(HistoryExchange.class)
          .onFrame(
              from.node().driver().links().get(0).name(),
              new Incoming(Channel.DELTA, Optional.empty(), false, frame));
    }
  }

  private static HistoryWire wire(Agent agent) {
    Identity own = agent.node().identity();
    FrameWire frames = new FrameWire(own.hash(), own.keys(), key(agent), new EntryWire(own.hash()));
    return new HistoryWire(own.hash(), frames, own.signer(), new Ed25519Verifier());
  }

  private String broker(String... lines) throws Exception {
    Path own = Files.createTempDirectory(folder, "broker");
    return "mqtt://127.0.0.1:" + keep(Mosquitto.start(own, lines)).port();
  }

  private Agent withPast(String name, String... links) throws Exception {
    writePast(folder.resolve(name));
    return start(name, links);
  }

  private Agent start(String name, String... links) throws AgentException {
    return keep(TestAgents.start(folder, name, links));
  }

  private <T extends AutoCloseable> T keep(T started) {
    running.add(started);
    return started;
  }

  private static void awaitHearing(Agent agent, Agent other) {
    await(agent.node().settings().nodeId() + " hears " + other.node().settings().nodeId(), TIMEOUT)
        .pollDelay(Duration.ZERO)
        .until(() ->
            agent
                .node()
                .driver()
                .query(node ->
                    node.board()
                        .view(key(other), System.currentTimeMillis())
                        .filter(view -> view.state().isReachable())
                        .filter(view ->
                            node.hopTo(view.via().orElse(key(other)), any -> true).isPresent())
                        .isPresent())
                .get());
  }

  private static void until(Callable<Boolean> condition) {
    await(TIMEOUT).pollDelay(Duration.ZERO).until(condition);
  }

  private static Author key(Agent agent) {
    return agent.node().identity().signer().author();
  }

  private static long sentBytes(Agent agent) {
    return agent.node().driver().links().get(0).status().sentBytes();
  }

  private static ApiAnswer history(Agent agent, String of) {
    return ok(agent, "health.history", Map.of("node", of, "wait_s", 30));
  }

  private static List<Object> faults(ApiAnswer answer) {
    return answer.rows("periods").stream().<Object>map(row -> row.get("why")).toList();
  }

  private static List<Object> codes(ApiAnswer answer) {
    return answer.rows("missing").stream().<Object>map(row -> row.get("code")).toList();
  }

  /** Writes a history up to now into the data folder of a node that does not run. */
  private static void writePast(Path data) throws IOException {
    try (HealthHistory history = new HealthHistory(data.resolve("health-history"))) {
      PastDays.feed(history::add, () -> history.read(() -> 0), DAYS, System.currentTimeMillis());
    }
  }
}
