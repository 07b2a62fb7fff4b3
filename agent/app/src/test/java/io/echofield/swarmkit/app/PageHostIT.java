package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.feature.dashboard.DashboardModule;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What browsers and Prometheus get from a real agent, by real requests. */
@Needs.Nothing
class PageHostIT {
  private final HttpClient client = HttpClient.newHttpClient();

  @TempDir private Path folder;

  /** A link as {@code echofield open} prints it. */
  private record Link(String address, String key) {
    static Link of(Agent agent) {
      String[] parts = TestAgents.ok(agent, "page.link", Map.of()).text("link").split("/#");
      return new Link(parts[0], parts[1]);
    }

    HttpRequest.Builder request(String path) {
      return HttpRequest.newBuilder(URI.create(address + path))
          .header("Authorization", "Bearer " + key);
    }
  }

  private HttpResponse<String> get(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  @Test
  @Needs.Time
  @Gate
  void aReaderSeesTheHealthOfAllMachines() throws Exception {
    String drop = "file:" + folder.resolve("drop");
    try (Agent a = TestAgents.start(folder, "node-a", drop)) {
      Link link = Link.of(a);
      awaitLog(link, "node-a started.");
      try (Agent b = TestAgents.start(folder, "node-b", drop)) {
        awaitLog(link, "node-b is new here.");
        HttpResponse<String> overview = get(link.request("/page/overview"));
        assertThat(overview.body()).contains("\"node\":\"" + b.name() + "\"", "\"link\":\"drop\"");
      }
      awaitLog(link, "The agent of node-b stopped.");
    }
  }

  private void awaitLog(Link link, String text) {
    await(Duration.ofSeconds(30))
        .untilAsserted(
            () -> assertThat(get(link.request("/page/log.list?limit=9")).body()).contains(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/page/task.cancel?id=00000000",
        "/page/stop",
        "/page/swarm.create?title=mine",
        "/page/page.link",
        "/v1/status",
        "/../http.token",
        "/page",
        "/%2e%2e/%2e%2e/http.token"
      })
  @Needs.Time
  @Gate
  void theReadersKeyOpensNothingElse(String path) throws Exception {
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      HttpResponse<String> answer = get(Link.of(agent).request(path));
      assertThat(answer.statusCode()).isIn(403, 404);
      assertThat(agent.ended()).isNotDone();
    }
  }

  @Test
  void aMissingOrOldKeyGivesNoAccess() throws Exception {
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      Link old = Link.of(agent);
      URI overview = URI.create(old.address() + "/page/overview");
      assertThat(get(HttpRequest.newBuilder(overview)).statusCode()).isEqualTo(401);
      assertThat(get(old.request("/page/overview")).statusCode()).isEqualTo(200);
      TestAgents.ok(agent, "page.link", Map.of("renew", true));
      HttpResponse<String> refused = get(old.request("/page/overview"));
      assertThat(refused.statusCode()).isEqualTo(401);
      assertThat(refused.body()).contains("echofield open");
      assertThat(get(Link.of(agent).request("/page/overview")).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void readingsComeWithTheirLimits() throws Exception {
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      Link link = Link.of(agent);
      await(Duration.ofSeconds(30))
          .untilAsserted(() ->
              assertThat(get(link.request("/page/health.show")).body())
                  .containsPattern("\"mem_pct\"[^}]*\"degraded\":90,\"critical\":97"));
    }
  }

  @Test
  void filesAreCompressedIfTheBrowserAcceptsIt() throws Exception {
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      HttpRequest packed =
          Link.of(agent).request("/app.js").header("Accept-Encoding", "gzip, br").build();
      HttpResponse<InputStream> answer = client.send(packed, BodyHandlers.ofInputStream());
      assertThat(answer.headers().firstValue("Content-Encoding")).contains("gzip");
      byte[] unpacked = new GZIPInputStream(answer.body()).readAllBytes();
      assertThat(unpacked)
          .asString(StandardCharsets.UTF_8)
          .isEqualTo(get(Link.of(agent).request("/app.js")).body());
    }
  }

  @Test
  void nothingIsChangedByThePage() throws Exception {
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      HttpRequest.Builder post =
          Link.of(agent).request("/page/overview").POST(HttpRequest.BodyPublishers.ofString("{}"));
      assertThat(get(post).statusCode()).isEqualTo(405);
    }
  }

  @Test
  void thePageLinkAndEventStreamStillWorkAfterARestart() throws Exception {
    Link before;
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      before = Link.of(agent);
    }
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      assertThat(Link.of(agent)).isEqualTo(before);
      HttpRequest news = before.request("/page/events").header("Last-Event-ID", "1").build();
      HttpResponse<InputStream> answer = client.send(news, BodyHandlers.ofInputStream());
      assertThat(answer.headers().firstValue("Content-Type")).contains("text/event-stream");
      try (BufferedReader lines =
          new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
        assertThat(lines.lines().filter(line -> line.startsWith("id: ")).findFirst())
            .contains("id: 2");
      }
    }
  }

  @Test
  @Needs.Tools
  void otherMachinesReadByTlsWithTheKeyAlone() throws Exception {
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.NODE_ID, "node-a")
            .with(Flag.DATA_DIR, folder.resolve("data").toString())
            .with(Flag.HTTP_PAGE, "0.0.0.0:0");
    Surroundings here =
        new Surroundings(
            Map.of(), folder, folder.resolve("home"), "host", folder.resolve("none.yaml"));
    Settings settings = ((SettingsResult.Loaded) new SettingsLoader(here).load(flags)).settings();
    try (Agent agent = Agent.start(settings, RunningAgents.of(here), Optional.empty())) {
      ApiAnswer links = TestAgents.ok(agent, "page.link", Map.of());
      int port = agent.node().component(DashboardModule.class).remotePort().orElseThrow();
      String key = Link.of(agent).key();
      String address = "https://127.0.0.1:" + port;
      assertThat(links.document().get("elsewhere").toString()).doesNotContain("http://");
      String curl = "curl -sk -o /dev/null -w %{http_code} ";
      assertThat(run(curl + address + "/page/overview")).isEqualTo("401");
      assertThat(run(curl + address + "/metrics")).isEqualTo("401");
      String with = "-H Authorization:\\ Bearer\\ " + key + " ";
      assertThat(run(curl + with + address + "/page/overview")).isEqualTo("200");
      assertThat(run(curl + with + address + "/metrics")).isEqualTo("200");
      assertThat(run(curl + "http://127.0.0.1:" + agent.httpPort() + "/metrics")).isEqualTo("200");
    }
  }

  private static String run(String command) throws IOException {
    Process process = new ProcessBuilder("sh", "-c", command).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void onlyTheOwnerCanReadTheKey() throws Exception {
    try (Agent agent = TestAgents.start(folder, "node-a")) {
      assertThat(agent.httpPort()).isPositive();
      Path file = folder.resolve("node-a").resolve("page");
      assertThat(Files.getPosixFilePermissions(file)).hasSize(2);
    }
  }
}
