package io.echofield.swarmkit.tools.it.links;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.LabMosquitto;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node in an office: only the proxy there, a tinyproxy that wants a password, knows the names of
 * the machines outside. All of them are on loopback.
 */
@Needs.Mosquitto
@Needs.Servers
class OfficeNetworkIT {
  private static final Duration SOON = Duration.ofSeconds(30);

  @Test
  void linksCommandsAndNoticesUseTheConfiguredProxy(@TempDir Path folder) throws Exception {
    List<String> notices = new CopyOnWriteArrayList<>();
    HttpServer hook =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    hook.createContext(
        "/",
        exchange -> {
          notices.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          exchange.sendResponseHeaders(200, -1);
        });
    hook.start();
    try (Lab lab = new Lab(folder);
        ForwardProxy outside = new ForwardProxy()) {
      LabMosquitto broker = new LabMosquitto(lab, "mosquitto");
      int door = FreePort.find();
      Lab.Node hub =
          lab.agent(
              "hub",
              "--http-links",
              "127.0.0.1:" + door,
              "--link",
              "mqtt://127.0.0.1:" + broker.port());
      int proxy = startProxy(lab, outside);
      Path config = folder.resolve("office.yaml");
      Files.writeString(
          config,
          """
          proxy: http://van@127.0.0.1:PROXY
          proxy_password_file: proxy.password
          links:
            - {name: hq, mqtt: "mqtt://hq.test:BROKER"}
            - {name: web, http: "http://web.test:DOOR"}
          notices: {to: "http://hook.test:HOOK/x"}
          """
              .replace("PROXY", "" + proxy)
              .replace("BROKER", "" + broker.port())
              .replace("DOOR", "" + door)
              .replace("HOOK", "" + hook.getAddress().getPort()));
      Files.writeString(folder.resolve("proxy.password"), "wrong\n");
      Lab.Node van = lab.agent("van", "-c", config.toString());
      await("the reason", SOON)
          .untilAsserted(() ->
              assertThat(links(van))
                  .hasSize(2)
                  .allSatisfy(link ->
                      assertThat(link.text("reason"))
                          .endsWith("does not accept this node's user name and password")));

      Files.writeString(folder.resolve("proxy.password"), "secret\n");
      String id = van.addNotify("from the office");
      await("equal ledgers", SOON)
          .untilAsserted(() -> {
            assertThat(links(van)).allMatch(link -> link.text("state").equals("up"));
            assertThat(hub.taskIds()).contains(id);
            assertThat(hub.ledger()).isEqualTo(van.ledger());
          });

      Lab.Result test =
          lab.run("broker", "test", "hq.test:" + broker.port(), "-c", config.toString());
      assertThat(test.exit()).as(test.toString()).isZero();
      assertThat(hub.ask("status", Map.of()).fields().get("problems").toString())
          .as("other nodes on the broker do not mind the test")
          .doesNotContain("code=frames-");
      Lab.Result sent = lab.run("notices", "test", "-n", "van");
      assertThat(sent.exit()).as(sent.toString()).isZero();
      assertThat(notices).singleElement().asString().contains("This is a test");
      assertThat(lab.run("config", "show", "-c", config.toString()).out())
          .contains("http://van@127.0.0.1:" + proxy)
          .doesNotContain("secret");
      assertThat(Files.readString(folder.resolve("tinyproxy.log")))
          .contains("CONNECT hq.test:", "POST http://web.test:", "POST http://hook.test:");
    } finally {
      hook.stop(0);
    }
  }

  private static List<AnswerFields> links(Lab.Node node) {
    return node.ask("link.list", Map.of()).docs("links");
  }

  /** Returns the port of a proxy that wants a password and passes everything on. */
  private static int startProxy(Lab lab, ForwardProxy outside) throws IOException {
    int port = FreePort.find();
    Path config = lab.folder().resolve("tinyproxy.conf");
    Files.write(
        config,
        List.of(
            "Port " + port,
            "Listen 127.0.0.1",
            "Allow 127.0.0.1",
            "MaxClients 100",
            "LogLevel Connect",
            "LogFile \"" + lab.folder().resolve("tinyproxy.log") + "\"",
            "BasicAuth van secret",
            "Upstream http " + outside.address().replace("http://", "")));
    Path out = lab.folder().resolve("tinyproxy.out");
    var _ = lab.start(List.of("tinyproxy", "-d", "-c", config.toString()), out, out);
    await("tinyproxy listens", SOON)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          new Socket(InetAddress.getLoopbackAddress(), port).close();
          return true;
        });
    return port;
  }
}
