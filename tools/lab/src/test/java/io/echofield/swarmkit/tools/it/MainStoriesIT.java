package io.echofield.swarmkit.tools.it;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.echofield.swarmkit.machine.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.show.Doc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * Joining, a repair and an alert, with real agents and without root. {@link MachinesIT}, {@link
 * HealingIT} and {@link AlarmIT} have the long forms, on machines of their own.
 */
@Needs.Nothing
class MainStoriesIT extends InLab {
  @Test
  void aNodeJoinsByOneLineAndRunsATaskForTheBase() throws Exception {
    String port = Integer.toString(FreePort.find());
    lab.agent("base");
    Lab.Node van = lab.agent("van");
    type("swarm", "create", "North Sea", "--port", port, "-n", "base");
    String line = type("swarm", "invite", "van", "-n", "base").strip();
    assertThat(line).startsWith("echofield join ");

    String code = line.substring("echofield join ".length());
    type("join", code, "--link", "mqtts://127.0.0.1:" + port, "-n", "van");
    assertThat(type("swarm", "members", "-o", "jsonl", "-n", "base")).contains("\"node\":\"van\"");
    type("task", "add", "notify", "--param", "text=hello", "--on", "van", "--wait", "-n", "base");
    assertThat(van.log()).content().contains("hello");
  }

  @Test
  void aRuleRepairsAFaultAndRecordsIt() throws Exception {
    Path pump = Files.createFile(folder.resolve("pump-runs"));
    Path check = Files.writeString(folder.resolve("check"), "test -e \"$1\" || exit 2");
    Lab.Node barn =
        agent(
            "barn",
            """
            health:
              interval: 1s
              checks:
                plugin: {pump: "/bin/sh '%1$s' '%2$s'"}
            remediation:
              mode: auto
              rules:
                - when: pump down for 2 cycles
                  do: {command: "/bin/touch '%2$s'", disruptive: false}
            """
                .formatted(check, pump));

    Files.delete(pump);
    await("the repair is done", Lab.START_MAX)
        .untilAsserted(
            () ->
                assertThat(barn.ask("task.list", Map.of()).docs("tasks"))
                    .extracting((Doc task) -> task.text("status"))
                    .containsExactly("done"));
    assertThat(pump).exists();
  }

  @Test
  void aKilledNodeRaisesOneAlertAndItsReturnAnother() throws Exception {
    List<String> alerts = new CopyOnWriteArrayList<>();
    HttpServer webhook = webhook(alerts);
    try {
      Lab.Node base =
          agent(
              "base",
              """
              broker: {enabled: true}
              sync: {interval: 1s}
              notices: {to: "http://127.0.0.1:%s/", silent_after: 10s}
              """
                  .formatted(webhook.getAddress().getPort()));
      String link = "links: [{name: base, mqtt: \"mqtt://127.0.0.1:%s\"}]\nsync: {interval: 1s}\n";
      Lab.Node mast = agent("mast", link.formatted(base.brokerPort()));
      await("the base hears the mast", Lab.START_MAX).until(() -> !base.sees("mast").isEmpty());

      mast.kill9();
      await("an alert", Lab.START_MAX).until(() -> !about("mast", alerts).isEmpty());
      agent("mast", link.formatted(base.brokerPort()));
      await("a second alert", Lab.START_MAX).until(() -> about("mast", alerts).size() > 1);
      assertThat(about("mast", alerts))
          .satisfiesExactly(
              alert -> assertThat(alert).contains("mast has been silent since"),
              alert -> assertThat(alert).contains("mast is back after"));
    } finally {
      webhook.stop(0);
    }
  }

  private static List<String> about(String node, List<String> alerts) {
    return alerts.stream().filter(alert -> alert.contains(node)).toList();
  }

  private static HttpServer webhook(List<String> bodies) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(204, -1);
          }
        });
    server.start();
    return server;
  }

  private Lab.Node agent(String name, String configuration) throws IOException {
    Path file = Files.writeString(folder.resolve(name + ".yaml"), configuration);
    return lab.agent(name, "-c", file.toString());
  }

  /** Runs a command that must succeed, and returns its output. */
  private String type(String... arguments) throws Exception {
    Lab.Result result = lab.run(arguments);
    assertThat(result.exit()).as("%s", result).isZero();
    return result.out();
  }
}
