package io.echofield.swarmkit.tools.it.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What a request to the dashboard can change, by real requests. */
@Needs.Time
class PageLoginIT extends PageLoginRequests {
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
}
