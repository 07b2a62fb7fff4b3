package io.echofield.swarmkit.tools.it.integrations;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The programs of mosquitto, with an account on the broker that {@code swarm create} starts. */
@Needs.Mosquitto
class ToolConnectionsIT extends InLab {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final int BACKLOG = 900;

  private int port;
  private Lab.Node base;
  private String certificate;
  private String password;

  @BeforeEach
  void startBase() throws Exception {
    port = FreePort.find();
    base = lab.agent("base");
    certificate = folder.resolve("base.pem").toString();
    assertThat(lab.run("swarm", "create", "Sea", "--port", "" + port, "--yes", "-n", "base").exit())
        .isZero();
    assertThat(lab.run("broker", "certificate", certificate, "-n", "base").exit()).isZero();
    List<String> read = List.of("swarm/#", "sensors/#");
    password =
        base.ask(
                "broker.account.add",
                Map.of("name", "bridge", "read", read, "write", List.of("sensors/#")))
            .text("password");
    await("the account", SOON)
        .until(() -> publish("-P", password, "-t", "sensors/ready", "-r") == 0);
  }

  @Test
  void theBacklogOfTheManualsBridgeArrivesWithBothProtocols() throws Exception {
    Path got = folder.resolve("got");
    lab.start(tool("mosquitto_sub", "-P", password, "-t", "sensors/#", "-v"), got, got);
    await("the subscription", SOON).until(() -> Files.readString(got).contains("sensors/ready"));
    for (String protocol : List.of("mqttv311", "mqttv50")) {
      String topic = "sensors/" + protocol;
      int sitePort = FreePort.find();
      Path log = folder.resolve(protocol + ".log");
      try (TcpProxy line = TcpProxy.to(port)) {
        Process site = site(line, protocol, sitePort, log);
        await("the bridge", SOON).until(() -> Files.readString(log).contains("Received SUBACK"));
        line.cut();
        String sensor =
            "mosquitto_pub -h 127.0.0.1 -q 1 -m 7 -p "
                + sitePort
                + " -t "
                + topic
                + " --repeat "
                + BACKLOG;
        assertThat(lab.runProgram(List.of(sensor.split(" "))).exit()).isZero();
        line.heal();

        await("the backlog by " + protocol, SOON)
            .until(
                () -> Files.readString(got).lines().filter(one -> one.startsWith(topic)).count(),
                count -> count == BACKLOG);
        assertThat(Files.readString(base.log())).doesNotContain("closed account=");
        site.destroy();
        site.waitFor();
      }
    }
  }

  @Test
  void theLogSaysWhyAMessageOrAConnectionIsRefused() throws Exception {
    publish("-P", password, "-t", "pumps/1");
    awaitLogged("message=dropped account=\"bridge\" topic=\"pumps/1\"", "may not write");
    publish("-P", password, "-t", "sensors/" + "x".repeat(200));
    awaitLogged("account=\"bridge\"", "the topic is too long");
    publish("-P", "mistyped", "-t", "sensors/1");
    awaitLogged("from=127.0.0.1", "password is wrong");
    lab.runProgram(List.of("mosquitto_pub", "-h", "127.0.0.1", "-p", "" + port, "-t", "x", "-n"));
    awaitLogged("from=127.0.0.1", "SSL");

    assertThat(Files.readString(base.log())).doesNotContain(password, "mistyped", "-probe-");
  }

  private void awaitLogged(String who, String why) {
    await(why, SOON)
        .untilAsserted(() ->
            assertThat(Files.readAllLines(base.log()))
                .anyMatch(line -> line.contains(who) && line.contains(why)));
  }

  private Process site(TcpProxy line, String protocol, int sitePort, Path log) throws Exception {
    String manual = Files.readString(Path.of("../../docs/integrations.md"));
    int begin = manual.indexOf("connection echofield");
    String bridge =
        manual
            .substring(begin, manual.indexOf("```", begin))
            .replace("10.77.0.1:8883", "127.0.0.1:" + line.port())
            .replace("/etc/mosquitto/base.pem", certificate)
            .replace("PASSWORD", password);
    Path settings =
        Files.write(
            folder.resolve("mosquitto.conf"),
            List.of(
                "user root",
                "listener " + sitePort + " 127.0.0.1",
                "allow_anonymous true",
                bridge,
                "restart_timeout 1",
                "bridge_protocol_version " + protocol));
    return lab.start(List.of("mosquitto", "-v", "-c", settings.toString()), log, log);
  }

  private int publish(String... options) throws Exception {
    List<String> command = tool("mosquitto_pub", options);
    command.addAll(List.of("-m", "1"));
    return lab.runProgram(command).exit();
  }

  private List<String> tool(String program, String... options) {
    List<String> command = new ArrayList<>(List.of(program, "-h", "127.0.0.1", "-p", "" + port));
    command.addAll(List.of("--cafile", certificate, "-u", "bridge", "-q", "1"));
    command.addAll(List.of(options));
    return command;
  }
}
