package io.echofield.swarmkit.check.host;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests real connections to ports that this test opens. */
class ReachCheckTest {
  private static final Reading UP = new Reading("wan_up", 1_000, HealthState.OK);
  private static final Reading DOWN = new Reading("wan_up", 0, HealthState.DEGRADED);

  private ServerSocket server;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @Test
  void anOpenPortAnswers() throws Exception {
    Findings found = look(address("tcp"));
    assertThat(found.readings()).containsExactly(UP);
    assertThat(found.details()).extracting(Reading::name).containsExactly("wan_ms");
    assertThat(found.reasons()).isEmpty();
  }

  @Test
  void aRefusedConnectionIsAnAnswerToo() throws Exception {
    String address = address("tcp");
    server.close();
    assertThat(look(address).readings()).containsExactly(UP);
  }

  @ParameterizedTest(name = "\"{0}\"")
  @ValueSource(strings = {"HTTP/1.1 200 OK", "HTTP/1.0 503 Busy", "HTTP/1.1 404"})
  void anyHttpAnswerCounts(String status) throws Exception {
    answer(status + "\r\n\r\n");
    assertThat(look(address("http")).readings()).containsExactly(UP);
  }

  @Test
  void aServerThatAcceptsAndIsSilentIsDown() {
    Findings found = unanswered("connected, no answer in 0.5 s", address("http"));
    assertThat(found.readings()).containsExactly(DOWN);
  }

  @Test
  void oneOfSeveralIsEnough() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String other = "http://127.0.0.1:" + silent.getLocalPort();
      assertThat(look(other, address("tcp")).readings()).containsExactly(UP);
      Findings found =
          unanswered("none of 2: connected, no answer in 0.5 s", other, address("http"));
      assertThat(found.readings()).containsExactly(DOWN);
    }
  }

  @Test
  void aServerWithAnotherProtocolIsNotAWebServer() throws Exception {
    answer("SSH-2.0-x\r\n");
    assertThat(look(address("http")).reasons()).containsEntry("wan_up", "the response is not HTTP");
  }

  @Test
  void anInterfaceThatIsNotThereIsDownAndNamed() throws Exception {
    Findings found = look(address("tcp") + " via wwan77");
    assertThat(found.readings()).containsExactly(DOWN);
    assertThat(found.reasons()).containsEntry("wan_up", "no interface wwan77");
    assertThat(look(address("tcp") + " via lo").readings()).containsExactly(UP);
  }

  @Test
  void aNameOfThisMachineResolves() throws Exception {
    assertThat(look("name localhost").readings()).containsExactly(UP);
  }

  @ParameterizedTest(name = "\"{0}\"")
  @CsvSource({
    "1.1.1.1, 1.1.1.1",
    "1.1.1.1 via wwan0, 1.1.1.1 via wwan0",
    "2001:db8::1, 2001:db8::1",
    "router.lan, router.lan",
    "name example.org, name example.org",
    "192.0.2.4:554, tcp://192.0.2.4:554",
    "tcp://[2001:db8::1]:22, tcp://[2001:db8::1]:22",
    "http://cam, http://cam:80/",
    "https://cam/a?b=c via eth1, https://cam:443/a?b=c via eth1"
  })
  void targetsAreReadInCommonNotations(String text, String canonical) {
    assertThat(target(text).text()).isEqualTo(canonical);
  }

  @ParameterizedTest(name = "\"{0}\"")
  @ValueSource(
      strings = {
        "",
        "tcp://host",
        "ftp://host",
        "http://me:secret@host",
        "a b",
        "--flag",
        "$(id)",
        "http://",
        "host:99999",
        "tcp://h:1/x"
      })
  void otherTextsAreRefused(String text) {
    assertThat(Target.parse(text).<String>fold(Target::text, reason -> reason))
        .startsWith("must be an address, not `");
  }

  private String address(String scheme) {
    return scheme + "://127.0.0.1:" + server.getLocalPort();
  }

  private void answer(String text) {
    Thread thread =
        new Thread(() -> {
          try (Socket socket = server.accept()) {
            socket.getInputStream().read();
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
          } catch (IOException e) {
            throw new IllegalStateException(e);
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  private static Target target(String text) {
    return Target.parse(text)
        .fold(
            good -> good,
            reason -> {
              throw new IllegalArgumentException(reason);
            });
  }

  private static Findings look(String... targets) throws Exception {
    return check(targets).look(Waits.ampleDeadlineNanos());
  }

  /** Checks silent servers until the reason is this one: 0.5 s may be too short to connect. */
  private static Findings unanswered(String reason, String... targets) {
    return await(reason)
        .until(
            () -> check(targets).look(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(500)),
            found -> reason.equals(found.reasons().get("wan_up")));
  }

  private static ReachCheck check(String... targets) {
    return new ReachCheck("wan", Stream.of(targets).map(ReachCheckTest::target).toList());
  }
}
