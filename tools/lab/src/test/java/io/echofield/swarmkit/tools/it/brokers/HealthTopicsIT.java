package io.echofield.swarmkit.tools.it.brokers;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.LabMosquitto;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What mosquitto_sub reads on the health topics, with real agents, brokers and bridges. */
@Needs.Mosquitto
@Shows({"R-4", "R-5", "T-10"})
class HealthTopicsIT extends InLab {
  private static final Duration TIMEOUT = Duration.ofSeconds(150);
  private static final String OFFLINE = "\"state\":\"offline\"";
  private static final String RUNNING = "\"uptime_s\"";
  private static final String VIA_BASE = "\"via\":\"base\"";

  @Test
  void aLateWillAndABrokenBridgeLeaveNoWrongState() throws Exception {
    LabMosquitto hq = new LabMosquitto(lab, "hq");
    try (TcpProxy line = TcpProxy.to(hq.port());
        TcpProxy wifi = TcpProxy.to(hq.port())) {
      LabMosquitto site =
          new LabMosquitto(
              lab,
              "site",
              "connection hq",
              "address 127.0.0.1:" + line.port(),
              "restart_timeout 1",
              "topic swarm/# both 1");
      Path seen = watch(hq.port(), "van");
      Lab.Node base = lab.agent("base", "--link", url(hq.port()), "--sync-interval", "1");
      lab.agent(
          "van", "--link", url(wifi.port()), "--link", url(site.port()), "--sync-interval", "1");
      await("the van uses both brokers", TIMEOUT)
          .until(() ->
              hq.log().contains("as van~")
                  && site.log().contains("as van~")
                  && !base.sees("van").isEmpty());

      wifi.cut();
      await("the will", TIMEOUT).until(() -> Files.readString(seen).contains(OFFLINE));
      awaitLast(seen, RUNNING);

      line.cut();
      awaitLast(seen, OFFLINE, VIA_BASE);
      line.heal();
      awaitLast(seen, RUNNING);
      awaitLast(watch(hq.port(), "base"), RUNNING);
    }
  }

  @Test
  void aMemberOnHttpHasATopicUntilItIsRemovedUnlessItForbidsDocuments() throws Exception {
    LabMosquitto hq = new LabMosquitto(lab, "hq");
    LabMosquitto rented = new LabMosquitto(lab, "rented");
    try (OrderedFleet fleet =
        new OrderedFleet(folder, 2, "links: [{mqtt: '" + url(hq.port()) + "'}]\n")) {
      Path seen = watch(hq.port(), "van");
      Path hidden = watch(hq.port(), "private");
      fleet.join(
          "private",
          "",
          "{http: 'http://127.0.0.1:"
              + fleet.port()
              + "'}, {mqtt: '"
              + url(rented.port())
              + "', documents: false}");
      fleet.awaitAll();
      fleet.join("van", "");
      fleet.awaitAll();
      awaitLast(seen, RUNNING, VIA_BASE);
      fleet.stop("van");
      awaitLast(seen, OFFLINE, VIA_BASE);
      assertThat(fleet.type("swarm remove van --yes").exit()).isZero();
      awaitLast(seen, "(null)");
      assertThat(hidden).isEmptyFile();
    }
  }

  @Test
  @Shows("K-15")
  void theEmbeddedBrokerShowsAVanOnAFolderAndAnAccessListDoesNoHarm() throws Exception {
    Path rules =
        Files.writeString(
            folder.resolve("acl"), "topic readwrite #\ntopic deny swarm/health/van\n");
    String drop = Files.createDirectory(folder.resolve("drop")).toString();
    LabMosquitto strict =
        new LabMosquitto(lab, "strict", "acl_file " + rules, "log_type all", "user root");
    Lab.Node base =
        lab.agent("base", "--broker", "--sync-path", drop, "--link", url(strict.port()));
    Path seen = watch(base.brokerPort(), "van");
    Lab.Node van = lab.agent("van", "--sync-path", drop);
    awaitLast(seen, RUNNING, VIA_BASE);
    await("the denial", TIMEOUT).until(() -> strict.log().contains("Denied PUBLISH"));
    van.stop();
    awaitLast(seen, OFFLINE, VIA_BASE);

    Path config =
        Files.writeString(
            folder.resolve("van.yaml"),
            "links: [{files: '"
                + drop
                + "'}, {mqtt: '"
                + url(strict.port())
                + "', documents: false}]");
    lab.agent("van", "-c", config.toString());
    awaitLast(seen, "(null)");
    assertThat(strict.log())
        .containsOnlyOnce("Denied PUBLISH from base")
        .containsOnlyOnce("as base~");
    assertThat(base.ask("link.list", Map.of()).docs("links"))
        .allMatch(link -> link.text("state").equals("up"));
  }

  private static String url(int port) {
    return "mqtt://127.0.0.1:" + port;
  }

  /** Returns a file that gets a line for each message on the topic of a node. */
  private Path watch(int port, String node) throws Exception {
    Path out = folder.resolve(node + ".health");
    lab.start(
        List.of("mosquitto_sub", "-v", "-p", "" + port, "-t", "swarm/health/" + node),
        out,
        folder.resolve(node + ".health.err"));
    return out;
  }

  private static void awaitLast(Path messages, String... parts) {
    await("the topic has " + List.of(parts), TIMEOUT)
        .untilAsserted(
            () -> assertThat(Files.readAllLines(messages)).last().asString().contains(parts));
  }
}
