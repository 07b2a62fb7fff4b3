package io.echofield.swarmkit.tools.it.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A base with one van, and real requests to its dashboard. */
abstract class PageLoginRequests {
  static final String ORDER = "{\"action\":\"update-maps\",\"on\":\"van-1\"}";
  static final String REQUEST = "0123456789abcdef0123456789abcdef";

  final HttpClient client = HttpClient.newHttpClient();
  OrderedFleet fleet;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    fleet = new OrderedFleet(folder, 1, "");
    fleet.join("van-1", "");
    fleet.awaitAll();
  }

  @AfterEach
  void stop() {
    fleet.close();
  }

  String[] readersLink() {
    return fleet.ask("page.link", Map.of()).text("link").split("/#");
  }

  HttpRequest.Builder post(String call, String token, String body) {
    return HttpRequest.newBuilder(URI.create(readersLink()[0] + "/act/" + call))
        .header("Authorization", "Bearer " + token)
        .header("Idempotency-Key", REQUEST)
        .POST(BodyPublishers.ofString(body));
  }

  HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  String code(String name) {
    return fleet.type("open --operator --as " + name).out().strip().split("#login=", 2)[1];
  }

  HttpResponse<String> logIn(String code) throws Exception {
    return send(post("login", "none", "{\"code\":\"" + code + "\"}"));
  }

  static String field(HttpResponse<String> answer, String name) throws IOException {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return (String) JSON.std.mapFrom(answer.body()).get(name);
  }
}
