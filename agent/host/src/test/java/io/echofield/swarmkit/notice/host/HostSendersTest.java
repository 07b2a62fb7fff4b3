package io.echofield.swarmkit.notice.host;

import static io.echofield.swarmkit.testing.Waits.ampleDeadlineNanos;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.echofield.swarmkit.fixtures.BrokerKeys;
import io.echofield.swarmkit.fixtures.FakeWebServer;
import io.echofield.swarmkit.fixtures.FakeWebServer.Request;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.DeliveryException.Outcome;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.Destination.Kind;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways against servers on this machine. */
class HostSendersTest {
  private static final Alert NOTICE =
      new Alert(
          "base",
          "mast-4 is silent; \"5 < 6\"\n@everyone",
          "a1",
          Instant.parse("2026-12-21T02:10:00Z"),
          true);

  private static final String TEXT = "mast-4 is silent; \"5 < 6\" everyone";

  @TempDir Path folder;
  private final List<String> published = new ArrayList<>();
  private FakeWebServer server;
  private HostSenders ways;

  @BeforeEach
  void start() throws IOException {
    server = FakeWebServer.start();
    ways =
        new HostSenders((topic, json, deadline) -> published.add(topic + " " + json), Proxies.NONE);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private String send(Destination to) throws DeliveryException {
    return ways.senderFor(to).send(NOTICE, ampleDeadlineNanos());
  }

  private String send(String address) throws DeliveryException {
    return send(Destination.of(Kind.URL, address.replace("HOST", server.hostPort())));
  }

  private DeliveryException refused(String address) {
    return catchThrowableOfType(DeliveryException.class, () -> send(address));
  }

  @Test
  void ntfyGetsTheTopicInJsonOnItsRootPage() throws Exception {
    assertThat(send("ntfy+http://anna:p%3Aw@HOST/north-sea")).isEqualTo("answered 200");
    Request request = server.takeOnlyRequest();
    assertThat(request.line()).isEqualTo("POST /");
    assertThat(request.json())
        .isEqualTo(Map.of("topic", "north-sea", "title", "base", "message", TEXT, "priority", 4));
    assertThat(request.header("Authorization"))
        .isEqualTo(
            "Basic "
                + Base64.getEncoder().encodeToString("anna:p:w".getBytes(StandardCharsets.UTF_8)));
    send("ntfy+http://HOST/north-sea?token=tk_1");
    assertThat(server.takeOnlyRequest().header("Authorization")).isEqualTo("Bearer tk_1");
    send("ntfy+http://tk_2@HOST/north-sea");
    assertThat(server.takeOnlyRequest().header("Authorization")).isEqualTo("Bearer tk_2");
  }

  @ParameterizedTest
  @CsvSource({
    "ntfy+http://HOST/north-sea, click",
    "telegram://123:ABC/-100?server=http://HOST, text",
    "http://HOST/hook, link"
  })
  void theLinkToTheDashboardGoesWhereItCanBeTapped(String address, String field) throws Exception {
    String link = "https://base.example:8443/#node/mast-4";
    server.answer(200, "{\"ok\":true,\"result\":{}}");
    Destination to = Destination.of(Kind.URL, address.replace("HOST", server.hostPort()));
    assertThat(ways.senderFor(to).send(NOTICE.withLink(link), ampleDeadlineNanos()))
        .contains("200");
    assertThat(server.takeOnlyRequest().json().get(field))
        .isEqualTo(field.equals("text") ? TEXT + "\n" + link : link);
  }

  @Test
  void telegramGetsPlainTextFromTheBot() throws Exception {
    server.answer(200, "{\"ok\":true,\"result\":{}}");
    send("telegram://123:ABC/-100?server=http://HOST");
    Request request = server.takeOnlyRequest();
    assertThat(request.line()).isEqualTo("POST /bot123:ABC/sendMessage");
    assertThat(request.json())
        .containsEntry("chat_id", "-100")
        .containsEntry("text", TEXT)
        .doesNotContainKey("parse_mode");
    send("tgram://123:ABC/-100:45?server=http://HOST");
    assertThat(server.takeOnlyRequest().json())
        .containsEntry("chat_id", "-100")
        .containsEntry("message_thread_id", 45);
    send("tgram://123:ABC/-100:1?server=http://HOST");
    assertThat(server.takeOnlyRequest().json()).doesNotContainKey("message_thread_id");
  }

  @Test
  void aWebhookGetsTheUsualJson() throws Exception {
    assertThat(send("http://HOST/hook?key=1")).isEqualTo("answered 200");
    Request request = server.takeOnlyRequest();
    assertThat(request.line()).isEqualTo("POST /hook?key=1");
    assertThat(request.header("Content-Type")).isEqualTo("application/json");
    assertThat(request.json())
        .isEqualTo(
            Map.of("text", TEXT, "node", "base", "time", "2026-12-21T02:10:00Z", "incident", "a1"));
  }

  @Test
  void anAddressIsUsedLiterallyEvenIfItLooksLikeAVariable() throws Exception {
    Path file =
        Files.writeString(folder.resolve("to"), "http://" + server.hostPort() + "/$MY_HOOK");
    send("file:" + file);
    assertThat(server.takeOnlyRequest().line()).isEqualTo("POST /$MY_HOOK");
  }

  @Test
  void aWebhookMayHaveAnyForm() throws Exception {
    Path secret = Files.writeString(folder.resolve("token"), "# of the gateway\nBearer s3\n");
    Map<String, String> headers =
        Map.of(
            "content-type", "application/x-www-form-urlencoded",
            "Authorization", "file:" + secret,
            "X-Text", "{text}");
    send(
        new Destination(
            Kind.URL,
            "http://" + server.hostPort() + "/sms/{incident}",
            "PUT",
            new TreeMap<>(headers),
            "to=1&text={text}"));
    Request request = server.takeOnlyRequest();
    assertThat(request.line()).isEqualTo("PUT /sms/a1");
    assertThat(request.body())
        .isEqualTo("to=1&text=mast-4%20is%20silent%3B%20%225%20%3C%206%22%20everyone");
    assertThat(request.header("Authorization")).isEqualTo("Bearer s3");
    assertThat(request.header("X-Text")).isEqualTo(TEXT);
  }

  @Test
  void aGatewayThatWantsEverythingInTheUrlGetsNoBody() throws Exception {
    String url = "http://" + server.hostPort() + "/send?text={text}";
    send(new Destination(Kind.URL, url, "GET", new TreeMap<>(), ""));
    Request request = server.takeOnlyRequest();
    assertThat(request.line()).startsWith("GET /send?text=mast-4%20is%20silent%3B%20");
    assertThat(request.body()).isEmpty();
  }

  @Test
  void aRedirectIsNotFollowedAndOnlyItsHostIsNamed() throws Exception {
    server.redirect("/secret");
    DeliveryException e = refused("http://HOST/hook");
    assertThat(e).hasMessageMatching("webhook at 127.0.0.1 redirects to http://127.0.0.1:\\d+; .*");
    assertThat(e.isPermanent()).isTrue();
    assertThat(server.takeOnlyRequest().line()).isEqualTo("POST /hook");
  }

  @Test
  void aNetworkThatAsksForALoginIsNamedAndTheNoticeWaits() throws Exception {
    server.redirect("https://login.example.org/secret?next=secret");
    DeliveryException e = refused("http://HOST/hook");
    assertThat(e)
        .hasMessage(
            "this network asks for a login first and does not let this node through to webhook at"
                + " 127.0.0.1; open https://login.example.org in a browser");
    assertThat(e.isPermanent()).isFalse();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "400, true",
    "401, true",
    "403, true",
    "404, true",
    "408, false",
    "425, false",
    "429, false",
    "500, false",
    "503, false"
  })
  void aRefusalIsTemporaryOrPermanentByItsStatus(int status, boolean lasting) {
    server.answer(status, "");
    DeliveryException e = refused("http://HOST/");
    assertThat(e).hasMessage("webhook at 127.0.0.1 answered " + status);
    assertThat(e.isPermanent()).isEqualTo(lasting);
  }

  @Test
  void theServersReasonIsReportedWithoutSecrets() {
    server.answer(400, "{\"ok\":false,\"description\":\"Bad Request: chat not found\"}");
    assertThat(refused("telegram://1:AB/@c?server=http://HOST"))
        .hasMessage("Telegram at 127.0.0.1 answered 400: Bad Request: chat not found");
    server.answer(404, "<html>The page /T0K3N was not found");
    assertThat(refused("http://HOST/T0K3N")).hasMessage("webhook at 127.0.0.1 answered 404");
    server.answer(403, "{\"error\":\"a Bearer token is missing\"}");
    assertThat(refused("http://a:password@HOST/"))
        .hasMessage("webhook at 127.0.0.1 answered 403: a Bearer token is missing");
    server.answer(403, "bad signature a+b/c");
    assertThat(refused("http://HOST/?sig=a%2Bb%2Fc"))
        .hasMessage("webhook at 127.0.0.1 answered 403: bad signature ...");
    server.answer(404, "there is no /T0K3N");
    assertThat(refused("http://HOST/T0K3N"))
        .hasMessage("webhook at 127.0.0.1 answered 404: there is no /...");
    server.answer(403, "{\"error\":\"forbidden\"}");
    assertThat(refused("ntfy+http://HOST/bid"))
        .hasMessage("ntfy at 127.0.0.1 answered 403: forbidden");
  }

  @Test
  void anErrorInTheBodyIsAFailureWhateverTheStatus() {
    server.answer(200, "{\"errcode\":4711,\"errmsg\":\"wrong kind of text\"}");
    DeliveryException e = refused("http://HOST/robot/send");
    assertThat(e)
        .hasMessage("webhook at 127.0.0.1 answered 200 with error 4711: wrong kind of text");
    assertThat(e.isPermanent()).isTrue();
    server.answer(200, "<!doctype html><title>Hotel</title>");
    assertThat(refused("ntfy+http://HOST/t")).hasMessageContaining("200 with a web page");
  }

  @Test
  void aServiceMayAskForTime() {
    server.answerRetryAfter(503, "600");
    DeliveryException e = refused("http://HOST/");
    assertThat(e).hasMessage("webhook at 127.0.0.1 answered 503; it asked to wait 10 min");
    assertThat(e.retryAfter()).hasMinutes(10);
    server.answer(429, "{\"ok\":false,\"parameters\":{\"retry_after\":35}}");
    assertThat(refused("telegram://1:AB/@c?server=http://HOST").retryAfter()).hasSeconds(35);
  }

  @Test
  void theOutcomeIsUnknownOnlyIfTheRequestWasSent() {
    server.hangUp();
    assertThat(refused("http://HOST/").outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(server.takeOnlyRequest().header("Connection")).isEqualTo("close");
    server.answer(504, "");
    assertThat(refused("http://HOST/").outcome()).isEqualTo(Outcome.UNKNOWN);
    server.close();
    assertThat(refused("http://HOST/").outcome()).isEqualTo(Outcome.TEMPORARY);
  }

  @Test
  void anEndlessAnswerEndsEarly() throws Exception {
    server.answerForever();
    assertThat(send("http://HOST/")).startsWith("answered 200: aaa").hasSizeLessThan(130);
  }

  @Test
  void aSilentServerIsAbandonedAtTheDeadline() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "http://127.0.0.1:" + silent.getLocalPort() + "/";
      AlertSender way = ways.senderFor(Destination.of(Kind.URL, address));
      CompletableFuture<DeliveryException> failure =
          CompletableFuture.supplyAsync(() ->
              catchThrowableOfType(
                  DeliveryException.class,
                  () -> way.send(NOTICE, System.nanoTime() + MILLISECONDS.toNanos(300))));
      DeliveryException e = Waits.resultOf(failure, Duration.ofSeconds(5));
      assertThat(e).hasMessage("webhook at 127.0.0.1 did not answer in time");
      assertThat(e.isPermanent()).isFalse();
    }
  }

  @Test
  @Needs.Time
  @Gate
  void aServerHasToShowACertificateForItsName() throws Exception {
    BrokerKeys right = BrokerKeys.generate(folder, "right", "ip:127.0.0.1");
    BrokerKeys other = BrokerKeys.generate(folder, "other", "dns:other.example.org");
    for (BrokerKeys keys : List.of(right, other)) {
      try (FakeWebServer secure = FakeWebServer.start(keys.serverContext())) {
        Destination to = Destination.of(Kind.URL, "ntfy://" + secure.hostPort() + "/t");
        AlertSender trusting =
            new HostSenders(
                    (topic, json, deadline) -> {},
                    Proxies.NONE,
                    Tls.authorities(keys.certificate()))
                .senderFor(to);
        if (keys.equals(right)) {
          assertThat(trusting.send(NOTICE, ampleDeadlineNanos())).isEqualTo("answered 200");
          assertThat(secure.takeOnlyRequest().line()).isEqualTo("POST /");
        } else {
          assertThat(
                  catchThrowableOfType(
                      DeliveryException.class, () -> trusting.send(NOTICE, ampleDeadlineNanos())))
              .hasMessageStartingWith("no secure connection to ntfy at 127.0.0.1: ");
        }
        assertThat(catchThrowableOfType(DeliveryException.class, () -> send(to)))
            .hasMessageStartingWith(
                "this machine does not trust the certificate of ntfy at 127.0.0.1;");
        assertThat(secure.requests()).isEmpty();
      }
    }
  }

  @Test
  void anNtfyServerWithoutTlsIsNamedAsOne() throws Exception {
    try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "ntfy://127.0.0.1:" + plain.getLocalPort() + "/t";
      CompletableFuture<DeliveryException> refusal =
          CompletableFuture.supplyAsync(() -> refused(address));
      try (Socket client = plain.accept()) {
        client
            .getOutputStream()
            .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        assertThat(refusal.get()).hasMessageEndingWith("write ntfy+http://");
      }
    }
  }

  @Test
  void aDestinationIsOpenOnlyIfItsServerIsReachable() {
    AlertSender way =
        ways.senderFor(Destination.of(Kind.URL, "ntfy+http://" + server.hostPort() + "/t"));
    assertThat(way.name()).isEqualTo("ntfy at 127.0.0.1");
    assertThat(way.isReachable(ampleDeadlineNanos())).isTrue();
    assertThat(server.requests()).isEmpty();
    server.close();
    assertThat(way.isReachable(ampleDeadlineNanos())).isFalse();
    assertThat(refused("ntfy+http://HOST/t"))
        .hasMessageStartingWith("no connection to ntfy at 127.0.0.1");
    assertThat(ways.senderFor(Destination.of(Kind.TOPIC, "a/b")).isReachable(ampleDeadlineNanos()))
        .isTrue();
  }

  @Test
  void anAddressInAFileMayChange() throws Exception {
    Path file = folder.resolve("addresses");
    Destination second = Destination.of(Kind.URL, AddressFile.address(file, 2));
    DeliveryException missing = catchThrowableOfType(DeliveryException.class, () -> send(second));
    assertThat(missing).hasMessage("cannot read " + file + "; its group must be that of the node");
    assertThat(missing.isPermanent()).isTrue();
    Files.writeString(file, "ntfy://h/t\n# two\nhttp://" + server.hostPort() + "/x\n");
    assertThat(ways.senderFor(second).name()).isEqualTo("webhook at 127.0.0.1");
    send(second);
    assertThat(server.takeOnlyRequest().line()).isEqualTo("POST /x");
    Files.writeString(file, "ntfy://h/t\n");
    assertThat(catchThrowableOfType(DeliveryException.class, () -> send(second)))
        .hasMessage(file + " has no address 2");
  }

  @Test
  void aTopicGetsTheUsualJson() throws Exception {
    send(Destination.of(Kind.TOPIC, "alarms/site"));
    assertThat(published)
        .containsExactly(
            "alarms/site {\"text\":\"mast-4 is silent; \\\"5 < 6\\\" everyone\",\"node\":\"base\","
                + "\"time\":\"2026-12-21T02:10:00Z\",\"incident\":\"a1\"}");
  }

  @Test
  void aProgramReadsTheTextOrAMail() throws Exception {
    Path program = Files.writeString(folder.resolve("p"), "#!/bin/sh\ncat >\"$1\"; exit \"$2\"\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path output = folder.resolve("out");
    String command = program + " " + output + " ";
    send(Destination.of(Kind.PROGRAM, command + "0"));
    assertThat(output).hasContent(TEXT + "\n");
    send(new Destination(Kind.PROGRAM, command + "0", Destination.MAIL, new TreeMap<>(), ""));
    assertThat(Files.readString(output))
        .contains("Subject: " + TEXT + "\n", "Auto-Submitted: auto-generated\n", "\n\n" + TEXT)
        .doesNotContain("Message-ID");
    assertThat(
            catchThrowableOfType(
                DeliveryException.class, () -> send(Destination.of(Kind.PROGRAM, command + "3"))))
        .hasMessage("program " + program + " exited with code 3");
  }

  @Test
  void theAliveCallIsAPlainGet() throws Exception {
    HeartbeatCall alive = new HeartbeatCall(Proxies.NONE);
    String url = "http://" + server.hostPort() + "/api/push/K3Y?status=up&msg=OK&ping=";
    alive.call(url, ampleDeadlineNanos());
    assertThat(server.takeOnlyRequest().line())
        .isEqualTo("GET /api/push/K3Y?status=up&msg=OK&ping=");
    server.answer(404, "{\"ok\":false,\"msg\":\"Monitor not found or not active.\"}");
    assertThat(
            catchThrowableOfType(
                DeliveryException.class, () -> alive.call(url, ampleDeadlineNanos())))
        .hasMessage("webhook at 127.0.0.1 answered 404: Monitor not found or not active.");
  }
}
