package io.echofield.swarmkit.tools.it.integrations;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What Home Assistant and other programs get from the embedded broker, with an account of it. */
@Needs.Mosquitto
@Needs.Python
class HomeToolsIT extends InLab {
  private static final Duration SOON = Duration.ofSeconds(30);

  /** Renders what Home Assistant renders, with the same template language. */
  private static final String RENDER =
      """
      import json, sys, jinja2
      device, health = (json.load(open(name)) for name in sys.argv[1:])
      print(json.dumps({
          name: jinja2.Template(part["value_template"]).render(value_json=health)
          for name, part in device["components"].items()}))
      """;

  /** What mosquitto_sub ends with when the broker refuses the password. */
  private static final int BAD_PASSWORD = 4;

  private int port;
  private String password;

  @Test
  void devicesAndTasksReachAnAccountOfTheBroker() throws Exception {
    Path config =
        Files.writeString(
            folder.resolve("base.yaml"),
            """
            homeassistant: {discovery: true}
            tasks: {events: true}
            """);
    Lab.Node base = lab.agent("base", "-c", "" + config, "--broker", "--health-interval", "1");
    port = base.brokerPort();
    lab.agent(
        "van", "--link", "mqtt://127.0.0.1:" + port + "?swarm=true", "--health-interval", "1");
    password =
        base.ask(
                "broker.account.add",
                Map.of(
                    "name",
                    "home",
                    "read",
                    List.of("swarm/#", "homeassistant/#"),
                    "write",
                    List.of("homeassistant/#")))
            .text("password");
    for (String node : List.of("base", "van")) {
      theDeviceShowsWhatTheNodeSays(node);
    }
    tasksAreTold(base);
    assertThat(base.ask("broker.account.list", Map.of()).docs("accounts")).hasSize(1);
  }

  private void theDeviceShowsWhatTheNodeSays(String node) throws Exception {
    Path device = folder.resolve(node + "-device.json");
    Path health = folder.resolve(node + "-health.json");
    Files.writeString(
        device, first("homeassistant/device/echofield_swarm_%s/config".formatted(node)));
    Files.writeString(health, first("swarm/health/" + node));
    Lab.Result shown =
        lab.runProgram(
            List.of("/usr/bin/python3", "-c", RENDER, device.toString(), health.toString()));
    assertThat(shown.exit()).as(shown.err()).isZero();
    Map<String, Object> said = JSON.std.mapFrom(Files.readString(health));
    assertThat(shown.json().fields())
        .containsEntry("state", said.get("state"))
        .containsEntry("score", "" + said.get("score"))
        .containsEntry("node-connected", "ON")
        .containsEntry("node-problem", said.get("state").equals("ok") ? "OFF" : "ON")
        .containsEntry("mem_pct", "" + said.get("mem_pct"));
  }

  private void tasksAreTold(Lab.Node base) throws Exception {
    Path out = folder.resolve("tasks.jsonl");
    List<String> command = new ArrayList<>(List.of("stdbuf", "-oL"));
    command.addAll(subscriber("swarm/tasks/#", "-d"));
    lab.start(command, out, folder.resolve("tasks.err"));
    await("it listens", SOON).until(() -> Files.readString(out).contains("Subscribed"));
    String id = base.addNotify("look at \"the pump\"");
    await("done", SOON).until(() -> events(out).size() >= 3);
    assertThat(events(out))
        .extracting(event -> event.text("id") + " " + event.text("status"))
        .containsExactly(id + " open", id + " running", id + " done");
    AnswerFields last = events(out).get(2);
    assertThat(last.text("action")).isEqualTo("notify");
    assertThat(last.text("by")).isEqualTo("base");
  }

  private static List<AnswerFields> events(Path file) throws IOException {
    List<AnswerFields> events = new ArrayList<>();
    for (String line : Files.readString(file).lines().toList()) {
      if (line.startsWith("{") && line.endsWith("}")) {
        events.add(new AnswerFields(JSON.std.mapFrom(line)));
      }
    }
    return events;
  }

  /** What is retained on a topic, or comes there soon. */
  private String first(String topic) throws Exception {
    // The broker may learn of its new account a moment after the command has ended.
    Lab.Result result =
        await("the account is known", SOON)
            .until(
                () -> lab.runProgram(subscriber(topic, "-C", "1")),
                ended -> ended.exit() != BAD_PASSWORD);
    assertThat(result.exit()).as(topic + ": " + result.err()).isZero();
    return result.out();
  }

  private List<String> subscriber(String topic, String... more) {
    List<String> command = new ArrayList<>(List.of("mosquitto_sub", "-p", "" + port));
    command.addAll(List.of("-u", "home", "-P", password, "-t", topic));
    command.addAll(List.of(more));
    return command;
  }
}
