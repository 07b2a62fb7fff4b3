package io.echofield.swarmkit.tools.it.alerts;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Alerts from real agents, to a webhook. {@link IncidentsIT} has the long form. */
@Needs.Time
class AlertIT extends InLab {
  /** A node sends no alert in the first minute after its link came up. */
  private static final Duration ALERT_MAX = Duration.ofMinutes(2);

  @Test
  @Shortened
  @Gate
  void aRuleAndAKilledNodeEachRaiseAnAlert() throws Exception {
    lab.property(
        "echofield.alert-settle-millis",
        Sizes.shortened(2_000, (int) IncidentSettings.SETTLE_MILLIS));
    List<String> alerts = new CopyOnWriteArrayList<>();
    HttpServer webhook = webhook(alerts);
    try {
      String configuration =
          """
          broker: {enabled: true}
          sync: {interval: 1s}
          health: {interval: 2s}
          remediation:
            rules:
              - {when: mem > 0.1%% for 1 cycles, do: {notify: memory is low}}
              - {when: mem > 0.2%% for 1 cycles, do: {notify: not for all, topic: alarms/own}}
          notices: {to: "http://127.0.0.1:%s/", silent_after: 10s}
          """
              .formatted(webhook.getAddress().getPort());
      Path file = Files.writeString(folder.resolve("base.yaml"), configuration);
      Lab.Node base = lab.agent("base", "-c", file.toString());
      String link = "mqtt://127.0.0.1:" + base.brokerPort() + "?swarm=true";
      Lab.Node mast = lab.agent("mast", "--link", link, "--sync-interval", "1s");
      await("the base hears the mast", Lab.START_MAX).until(() -> !base.sees("mast").isEmpty());

      mast.kill9();
      await("an alert", ALERT_MAX)
          .until(() -> alerts.stream().anyMatch(text -> text.contains("mast has been silent")));
      await("the rule's text", ALERT_MAX)
          .until(() -> alerts.stream().anyMatch(text -> text.contains("base: memory is low")));
      assertThat(alerts).filteredOn(text -> text.contains("memory is low")).hasSize(1);
      assertThat(alerts).noneMatch(text -> text.contains("not for all"));
    } finally {
      webhook.stop(0);
    }
  }

  private static HttpServer webhook(List<String> bodies) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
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
}
