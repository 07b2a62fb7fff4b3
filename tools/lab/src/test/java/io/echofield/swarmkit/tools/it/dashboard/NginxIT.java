package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The page and an HTTP link behind an nginx that buffers, compresses and limits as usual. */
@Needs.Servers
class NginxIT extends InLab {
  private static final Duration SOON = Duration.ofSeconds(5);
  private static final int TASKS = 300;

  /** Passes {@code /} to one port and {@code /echofield/} to the other one. */
  private void startNginx(int port, int page, int links) throws IOException {
    String server =
        Texts.format(
            """
            listen 127.0.0.1:%d;
            location / { proxy_pass http://127.0.0.1:%d; }
            location /echofield/ { proxy_pass http://127.0.0.1:%d/; }
            """,
            port, page, links);
    LabNginx.start(lab, port, server);
  }

  @Test
  void eventsOfThePageAndFramesOfALinkArriveImmediately() throws Exception {
    int links = FreePort.find();
    int port = FreePort.find();
    Lab.Node hub = lab.agent("hub", "--http-links", "127.0.0.1:" + links);
    URI page = URI.create(hub.ask("page.link", Map.of()).text("link"));
    startNginx(port, page.getPort(), links);

    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/page/events"))
            .header("Authorization", "Bearer " + page.getFragment())
            .header("Accept-Encoding", "identity")
            .build();
    HttpResponse<InputStream> news =
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofInputStream());
    assertThat(news.statusCode()).isEqualTo(200);
    try (InputStream body = news.body()) {
      BufferedReader lines = new BufferedReader(new InputStreamReader(body, UTF_8));
      assertThat(next(lines, "")).contains("retry: 3000");
      long begun = System.nanoTime();
      Lab.Node near = lab.agent("near", "--link", "http://127.0.0.1:" + port + "/echofield");
      assertThat(next(lines, "near is new here")).isPresent();
      System.out.printf("nginx: the event came after %d ms%n", millisSince(begun));

      for (Lab.Node from : List.of(near, hub)) {
        Lab.Node to = from.equals(near) ? hub : near;
        String id = from.addNotify("through nginx");
        long added = System.nanoTime();
        await("the task", SOON).until(() -> to.taskIds().contains(id));
        System.out.printf("nginx: a task came after %d ms%n", millisSince(added));
      }
      for (int i = 0; i < TASKS; i++) {
        var _ = near.addNotify("one of many ".repeat(20) + i);
      }
      await("many tasks", Lab.START_MAX).until(() -> hub.ledger().equals(near.ledger()));
    }
  }

  /** Returns the next line with this text; empty if the stream ends before. */
  private static Optional<String> next(BufferedReader lines, String text) throws Exception {
    return Waits.resultOf(
        CompletableFuture.supplyAsync(
            () -> lines.lines().filter(line -> line.contains(text)).findFirst()),
        Lab.START_MAX);
  }

  private static long millisSince(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
  }
}
