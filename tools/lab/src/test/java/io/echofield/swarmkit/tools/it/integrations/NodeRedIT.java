package io.echofield.swarmkit.tools.it.integrations;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A real Node-RED, which npm fetches, runs the flow of docs/examples. */
@Needs.NodeJs
class NodeRedIT extends InLab {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Duration INSTALL_MAX = Duration.ofMinutes(2);
  private static final Path FLOW = Path.of("../../docs/examples/node-red-flow.json");

  @Test
  void theFlowReportsCriticalAndDeadMachinesAndFailures() throws Exception {
    Path red = Files.createDirectory(folder.resolve("node-red"));
    Path source = Path.of("src/test/node-red");
    for (String file : List.of("package.json", "package-lock.json", ".npmrc", "settings.js")) {
      Files.copy(source.resolve(file), red.resolve(file));
    }
    Path log = folder.resolve("node-red.log");
    Process npm =
        lab.start(
            List.of("npm", "ci", "--silent", "--ignore-scripts", "--prefix", red.toString()),
            log,
            log);
    Lab.Node base = critical(); // meanwhile
    int tlsPort = FreePort.find();
    type("swarm", "create", "North Sea", "--port", "" + tlsPort, "--yes", "-n", "base");
    Lab.Node van = lab.agent("van");
    String code = type("swarm", "invite", "van", "-n", "base").strip().replaceFirst(".* ", "");
    type("join", code, "--link", "mqtts://127.0.0.1:" + tlsPort, "-n", "van");
    assertThat(Waits.awaitExit(npm, INSTALL_MAX)).as("npm ends").isTrue();
    assertThat(npm.exitValue()).as(Files.readString(log)).isZero();
    int port = FreePort.find();
    lab.start(
        List.of(
            "env",
            "PORT=" + port,
            "node",
            red.resolve("node_modules/node-red/red.js").toString(),
            "--settings",
            red.resolve("settings.js").toString()),
        log,
        log);
    await("Node-RED", SOON).until(() -> Files.readString(log).contains("Server now running"));
    load(port, flow(base, tlsPort));
    await("a critical machine", SOON)
        .until(() -> Files.readString(log).contains("base is critical."));
    base.ask("task.add", Map.of("action", "pump"));
    await("a failed task", SOON)
        .until(() -> Files.readString(log).contains("pump failed on base: "));
    await("the van", SOON).until(() -> van.sees("base").equals("critical"));
    int before = Files.readString(log).length();
    van.kill9();
    await("a dead machine", SOON)
        .until(() -> Files.readString(log).substring(before).contains("van is offline."));
  }

  private String type(String... words) throws Exception {
    Lab.Result result = lab.run(words);
    assertThat(result.exit()).as("%s", result).isZero();
    return result.out();
  }

  /** A machine whose disk must be empty. */
  private Lab.Node critical() throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("base.yaml"),
            """
            tasks: {events: true}
            health: {interval: 1s, checks: {disk: {degraded: 100, critical: 99.99}}}
            remediation:
              mode: auto
              actions:
                pump: {handler: command, command: /bin/false}
            """);
    return lab.agent("base", "-c", config.toString());
  }

  /** Returns the flow with the account and certificate that the manual asks for. */
  @SuppressWarnings("unchecked")
  private List<Object> flow(Lab.Node base, int tlsPort) throws Exception {
    Path certificate = folder.resolve("base.pem");
    type("broker", "certificate", certificate.toString(), "-n", "base");
    String password =
        base.ask(
                "broker.account.add",
                Map.of("name", "red", "read", List.of("swarm/#"), "write", List.of()))
            .text("password");
    List<Object> flow = JSON.std.listFrom(Files.readString(FLOW));
    for (Object node : flow) {
      Map<String, Object> fields = (Map<String, Object>) node;
      if (fields.get("type").equals("mqtt-broker")) {
        assertThat(fields.put("port", "" + tlsPort)).isEqualTo("8883");
        fields.put("credentials", Map.of("user", "red", "password", password));
      } else if (fields.get("type").equals("tls-config")) {
        fields.put("credentials", Map.of("cadata", Files.readString(certificate)));
      }
    }
    return flow;
  }

  /** As the editor does when somebody presses "Deploy". */
  private static void load(int port, List<Object> flow) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/flows"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(JSON.std.asString(flow)))
            .build();
    // Node-RED hangs up on who offers HTTP/2.
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpResponse<String> answer = client.send(request, BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
  }
}
