package io.echofield.swarmkit.tools.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a request to the dashboard can change, by real requests. */
@Needs.Nothing
class PageLoginIT {
  private static final String ORDER = "{\"action\":\"update-maps\",\"on\":\"van-1\"}";
  private static final String REQUEST = "0123456789abcdef0123456789abcdef";

  private final HttpClient client = HttpClient.newHttpClient();
  private OrderedFleet fleet;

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

  private String[] readersLink() {
    return fleet.ask("page.link", Map.of()).text("link").split("/#");
  }

  private HttpRequest.Builder post(String call, String token, String body) {
    return HttpRequest.newBuilder(URI.create(readersLink()[0] + "/act/" + call))
        .header("Authorization", "Bearer " + token)
        .header("Idempotency-Key", REQUEST)
        .POST(BodyPublishers.ofString(body));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private String code(String name) {
    return fleet.type("open --operator --as " + name).out().strip().split("#login=", 2)[1];
  }

  private HttpResponse<String> logIn(String code) throws Exception {
    return send(post("login", "none", "{\"code\":\"" + code + "\"}"));
  }

  private static String field(HttpResponse<String> answer, String name) throws IOException {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return (String) JSON.std.mapFrom(answer.body()).get(name);
  }

  private List<AnswerFields> orders() {
    return fleet.ask("task.list", Map.of("action", "update-maps")).docs("tasks");
  }

  @Test
  void onlyALoginOnThePageItselfChangesAnything() throws Exception {
    String code = code("phone");
    String token = field(logIn(code), "token");
    assertThat(logIn(code).statusCode()).isEqualTo(403);
    assertThat(send(post("task.add", code, ORDER)).statusCode()).isEqualTo(401);
    assertThat(send(post("task.add", readersLink()[1], ORDER)).statusCode()).isEqualTo(401);
    HttpRequest.Builder foreign =
        post("task.add", token, ORDER).header("Origin", "https://other.example");
    assertThat(send(foreign).statusCode()).isEqualTo(403);
    for (String call : List.of("stop", "swarm.invite", "page.login", "config.share")) {
      assertThat(send(post(call, token, "{}")).statusCode()).as(call).isEqualTo(403);
    }
    assertThat(send(post("task.add", token, "{\"action\":")).statusCode()).isEqualTo(400);

    assertThat(fleet.type("open --logout phone").out()).contains("Ended the login");
    assertThat(send(post("task.add", token, ORDER)).statusCode()).isEqualTo(401);
    String other = field(logIn(code("tablet")), "token");
    assertThat(fleet.type("open --renew --print").exit()).isZero();
    assertThat(send(post("task.add", other, ORDER)).statusCode()).isEqualTo(401);

    assertThat(orders()).isEmpty();
    assertThat(fleet.ask("page.logins", Map.of()).docs("logins")).isEmpty();
  }

  @Test
  void aRepeatedRequestIsDoneOnceAlsoAfterARestart() throws Exception {
    String token = field(logIn(code("phone")), "token");
    HttpRequest order = post("task.add", token, ORDER).build();
    CompletableFuture<HttpResponse<String>> first =
        client.sendAsync(order, BodyHandlers.ofString());
    String id = field(client.send(order, BodyHandlers.ofString()), "id");
    assertThat(field(first.get(), "id")).isEqualTo(id);
    assertThat(fleet.type("task show " + id + " --wait").exit()).isZero();

    fleet.stop(OrderedFleet.BASE);
    fleet.start(OrderedFleet.BASE);
    assertThat(field(send(post("task.add", token, ORDER)), "id")).isEqualTo(id);
    assertThat(orders()).hasSize(1);
    assertThat(fleet.runs()).containsExactly(1);
    assertThat(fleet.type("open --logins").out())
        .containsPattern("phone +accepted +task add update-maps on=van-1")
        .doesNotContain(token);
  }

  @Test
  void aLoginHasOnlyTheRightsOfItsNode() throws Exception {
    String[] link =
        fleet.type("van-1", "open --operator", Optional.empty()).out().strip().split("/#login=", 2);
    HttpRequest.Builder login = post("login", "none", "{\"code\":\"" + link[1] + "\"}");
    String token = field(send(login.uri(URI.create(link[0] + "/act/login"))), "token");
    HttpRequest.Builder pause = post("agent.pause", token, "{\"on\":\"base\"}");
    HttpResponse<String> refused = send(pause.uri(URI.create(link[0] + "/act/agent.pause")));
    assertThat(refused.statusCode()).isEqualTo(403);
    assertThat(refused.body()).contains("operator");
  }

  @Test
  @Needs.Time
  void aLoginCanDoOnlyWhatItsButtonsDo() throws Exception {
    String token = field(logIn(code("phone")), "token");
    for (String task :
        List.of(
            "'action':'swarm-keep','unchecked':true,'params':{'tasks':'100','number':'1'}",
            "'action':'swarm-settings','params':{'number':'2'}",
            "'action':'Swarm_Settings'",
            "'action':'file-get','on':'van-1','params':{'path':'/data/rover.csv'}",
            "'action':'update-maps','on':'van-1','unchecked':true",
            "'action':'update-maps','any':true")) {
      String body = "{" + task.replace('\'', '"') + "}";
      assertThat(send(post("task.add", token, body)).statusCode()).as(task).isEqualTo(403);
    }
    String log = "{'action':'fetch-logs','on':'van-1','params':{'log':'gpsd'},'unchecked':true}";
    assertThat(field(send(post("task.add", token, log.replace('\'', '"'))), "id")).isNotEmpty();
  }

  @Test
  @Needs.Time
  void aRestoreRevivesNoEndedLogin(@TempDir Path aside) throws Exception {
    String token = field(logIn(code("phone")), "token");
    Path data = fleet.file(OrderedFleet.BASE, "data");
    Path backup = aside.resolve("backup");
    fleet.stop(OrderedFleet.BASE);
    assertThat(new ProcessBuilder("cp", "-a", data.toString(), backup.toString()).start().waitFor())
        .isZero();
    fleet.start(OrderedFleet.BASE);
    assertThat(fleet.type("open --logout phone").exit()).isZero();
    fleet.stop(OrderedFleet.BASE);
    Files.move(data, aside.resolve("broken"));
    Files.move(backup, data);
    fleet.start(OrderedFleet.BASE);
    assertThat(send(post("task.add", token, ORDER)).statusCode()).isEqualTo(401);
    String fresh = field(logIn(code("tablet")), "token");
    assertThat(send(post("task.add", fresh, ORDER)).statusCode()).isEqualTo(200);
  }
}
