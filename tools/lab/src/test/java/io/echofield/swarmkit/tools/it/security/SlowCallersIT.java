package io.echofield.swarmkit.tools.it.security;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Callers that send half of something and then nothing, on every port of a node. */
@Needs.Time
class SlowCallersIT extends InLab {
  /** Of each kind, at each port. */
  private static final int CALLERS = 40;

  /** More than a port serves at once. */
  private static final int CROWD = 500;

  /** Idle time. A call that waited for a slow caller would be idle for 5 s or more. */
  private static final Duration SOON = Duration.ofSeconds(4);

  /** Idle time for steps that must first end slow calls, which last 60 s by themselves. */
  private static final Duration CROWDED_MAX = Duration.ofSeconds(15);

  private static final long NAMES_SECONDS_MAX = 120;

  private static final List<String> HALF_CALLS =
      List.of(
          "POST /v1/status HT",
          "POST /link HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Le",
          "POST /link HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 900\r\n\r\nEFH1");

  /** Type, version and length of a record, and the start of a greeting of 512 bytes. */
  private static final String HALF_GREETING = "\u0016\u0003\u0001\u0002\u0000\u0001\u0000\u0001";

  private final List<Socket> slow = new ArrayList<>();

  @AfterEach
  void hangUp() throws IOException {
    for (Socket socket : slow) {
      socket.close();
    }
  }

  private void callSlowly(int port, int callers, String text) throws IOException {
    for (int i = 0; i < callers; i++) {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
      slow.add(socket);
      socket.getOutputStream().write(text.getBytes(US_ASCII));
    }
  }

  @Test
  void incompleteCallsDelayNeitherCommandsNorThePageNorLinks() throws Exception {
    int links = FreePort.find();
    Lab.Node hub = lab.agent("hub", "--http-links", "127.0.0.1:" + links);
    Lab.Node near = lab.agent("near", "--link", "http://127.0.0.1:" + links);
    await("both", Lab.START_MAX).until(() -> !hub.sees("near").isEmpty());
    String page = hub.ask("page.link", Map.of()).text("link");
    int port = Integer.parseInt(page.replaceAll(".*:(\\d+)/.*", "$1"));
    for (int i = 0; i < 3; i++) {
      sync(near, hub); // with all classes loaded
    }
    for (String call : HALF_CALLS) {
      callSlowly(port, CALLERS, call);
      callSlowly(links, CALLERS, call);
    }
    for (int i = 0; i < 3; i++) {
      ends(SOON, () -> hub.ask("status", Map.of()));
      ends(SOON, () -> get(new Socket(InetAddress.getLoopbackAddress(), port), 200));
      ends(SOON, () -> sync(near, hub));
    }
    callSlowly(port, CROWD, HALF_CALLS.get(0));
    ends(CROWDED_MAX, () -> hub.ask("status", Map.of()));
    ends(CROWDED_MAX, hub::stop);
  }

  @Test
  void incompleteTlsHandshakesDelayNothing() throws Exception {
    int broker = FreePort.find();
    Lab.Node first = lab.agent("base");
    Lab.Result made =
        lab.run("swarm", "create", "Sea", "-n", "base", "--port", "" + broker, "--yes");
    assertThat(made.exit()).as("%s", made).isZero();
    first.stop();
    int page = FreePort.find();
    int links = FreePort.find();
    Lab.Node base =
        lab.agent("base", "--http-page", "0.0.0.0:" + page, "--http-links", "0.0.0.0:" + links);
    await("its broker", Lab.START_MAX)
        .until(() -> base.ask("status", Map.of()).text("broker").endsWith(" running"));
    for (int port : List.of(page, links, broker)) {
      callSlowly(port, CALLERS, HALF_GREETING);
      callSlowly(port, CALLERS, "");
    }
    ends(SOON, () -> get(overTls(page), 200));
    ends(SOON, () -> get(overTls(links), 404));
    ends(SOON, () -> overTls(broker).close());
    ends(SOON, () -> base.ask("status", Map.of()));
  }

  @Test
  @Needs.Root
  @Needs.Tools
  void aSilentNameServerDelaysNothing() throws Exception {
    runApart("names/steps.sh", NAMES_SECONDS_MAX);
  }

  private static void sync(Lab.Node from, Lab.Node to) {
    String task = from.addNotify("over the link");
    await("it", Lab.START_MAX)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> to.taskIds().contains(task));
  }

  private interface Step {
    void run() throws Exception;
  }

  /** Runs a step, and fails if the test is idle for longer than this meanwhile. */
  private static void ends(Duration idleMax, Step step) throws Exception {
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          step.run();
          return null;
        });
    Thread thread = new Thread(task, "step");
    thread.setDaemon(true);
    thread.start();
    Waits.resultOf(task, idleMax);
  }

  private static void get(Socket socket, int status) throws IOException {
    try (socket) {
      socket.setSoTimeout((int) Waits.ampleTimeout().toMillis());
      socket
          .getOutputStream()
          .write(
              "GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
      String answer = new String(socket.getInputStream().readNBytes(12), US_ASCII);
      assertThat(answer).isEqualTo("HTTP/1.1 " + status);
    }
  }

  private static Socket overTls(int port) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new AnyCertificate()}, null);
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
    socket.startHandshake();
    return socket;
  }

  private static final class AnyCertificate implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
