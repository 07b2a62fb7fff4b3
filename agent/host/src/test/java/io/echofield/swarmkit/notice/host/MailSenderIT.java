package io.echofield.swarmkit.notice.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.echofield.swarmkit.fixtures.BrokerKeys;
import io.echofield.swarmkit.fixtures.SmtpServer;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.DeliveryException.Outcome;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.Destination.Kind;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mails through a real mail server. */
@Needs.Python
class MailSenderIT {
  private static final String LOGIN = "ops@example.org:right%20one@";
  private static final Alert NOTICE =
      new Alert(
          "base",
          "mast-4 schweigt für 3 h\r\nBcc: x@example.org",
          "inc 1",
          Instant.parse("2026-12-21T02:10:00Z"),
          true);

  @TempDir static Path folder;
  private static BrokerKeys keys;
  private static SmtpServer plain;
  private static SmtpServer starttls;
  private static SmtpServer tls;

  @BeforeAll
  static void start() throws IOException {
    keys = BrokerKeys.generate(folder, "smtp", "ip:127.0.0.1");
    plain = SmtpServer.start(folder, "plain", keys);
    starttls = SmtpServer.start(folder, "starttls", keys);
    tls = SmtpServer.start(folder, "tls", keys);
  }

  @AfterAll
  static void stop() {
    plain.close();
    starttls.close();
    tls.close();
  }

  private static String send(String address, Tls trusted) throws DeliveryException {
    return new HostSenders((topic, json, deadline) -> {}, Proxies.NONE, trusted)
        .senderFor(Destination.of(Kind.URL, address))
        .send(NOTICE, Waits.ampleDeadlineNanos());
  }

  private static String at(SmtpServer server) {
    return "127.0.0.1:" + server.port() + "/?to=anna@example.org";
  }

  private static DeliveryException refused(String address) {
    return catchThrowableOfType(
        DeliveryException.class, () -> send(address, Tls.authorities(keys.certificate())));
  }

  @Test
  void aMailHasWhatMailboxesNeedAndNoMore() throws Exception {
    String answer =
        send(
            "smtp://" + LOGIN + at(starttls) + ",bert@example.org&tls=yes",
            Tls.authorities(keys.certificate()));
    assertThat(answer).isEqualTo("accepted: 250 2.0.0 Ok: queued as 4711");
    String mail =
        starttls.mails().stream().filter(each -> each.contains("bert@")).findFirst().orElseThrow();
    assertThat(mail)
        .contains(
            "X-Hello: "
                + HeloName.find().orElse("[127.0.0.1]")
                + "\nX-Tls: True\nX-To: ['anna@example.org', 'bert@example.org']\n",
            "From: base <ops@example.org>\n",
            "To: anna@example.org, bert@example.org\n",
            "Auto-Submitted: auto-generated\n",
            "Importance: high\n",
            "References: <inc-1.incident@example.org>\n",
            "Content-Type: text/plain; charset=UTF-8\n",
            "base, 2026-12-21T02:10:00Z")
        .containsPattern("\nMessage-ID: <[0-9a-f]{32}@example.org>\n")
        .containsPattern("\nDate: [A-Z][a-z]{2}, [0-9]{1,2} [A-Z][a-z]{2} 20[0-9]{2} .* \\+0000\n")
        .containsPattern("\nSubject: =\\?UTF-8\\?.*\\?=\n")
        .doesNotContain("\nBcc:");
  }

  @Test
  void tlsFromTheBeginningWorksToo() throws Exception {
    send("smtps://" + LOGIN + at(tls), Tls.authorities(keys.certificate()));
    assertThat(tls.mails()).singleElement().asString().contains("\nTo: anna@example.org\n");
  }

  @Test
  void aServerOnThisMachineNeedsNeitherAccountNorTls() throws Exception {
    List<String> before = plain.mails();
    send("smtp://" + at(plain) + "&from=base@example.org", Tls.system());
    assertThat(plain.mails())
        .filteredOn(mail -> !before.contains(mail))
        .singleElement()
        .asString()
        .contains("X-Tls: False\n");
  }

  @Test
  void aServerWithAnUntrustedCertificateGetsNoPassword() {
    for (String address :
        new String[] {
          "smtp://" + LOGIN + at(starttls) + "&tls=yes", "smtps://" + LOGIN + at(tls)
        }) {
      DeliveryException e =
          catchThrowableOfType(DeliveryException.class, () -> send(address, Tls.system()));
      assertThat(e)
          .hasMessageStartingWith(
              "this machine does not trust the certificate of mail by 127.0.0.1");
      assertThat(e.isPermanent()).isFalse();
    }
  }

  @Test
  void withoutTlsNoPasswordIsSent() {
    DeliveryException e = refused("smtp://" + LOGIN + at(plain) + "&tls=yes");
    assertThat(e)
        .hasMessage(
            "mail by 127.0.0.1 offers no encryption, so no password is sent; use smtps://, or ask"
                + " its operator");
    assertThat(e.isPermanent()).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "ops@example.org:wrong@ | to=a@b.c | refuses user or password: 535 5.7.8 | true",
        "busy:x@ | from=a@b.c&to=a@b.c | refuses user or password: 454 4.7.0 | false",
        "ops@example.org:right%20one@ | to=no@b.c | refuses the mail: 550 5.1.1 | true",
        "ops@example.org:right%20one@ | to=no@b.c,busy@b.c | refuses the mail: 451 4.7.1 | false",
        "ops@example.org:right%20one@ | to=busy@b.c | refuses the mail: 451 4.7.1 Greylisted | false"
      })
  void aRefusalIsReportedWithoutSecrets(String login, String to, String message, boolean lasting) {
    DeliveryException e = refused("smtps://" + login + "127.0.0.1:" + tls.port() + "/?" + to);
    assertThat(e).hasMessageStartingWith("mail by 127.0.0.1 " + message);
    assertThat(e.getMessage()).doesNotContain("@", "wrong", "right");
    assertThat(e.isPermanent()).isEqualTo(lasting);
  }

  @Test
  void aRecipientThatGotAMailDoesNotGetItAgain() throws Exception {
    String address = "smtp://127.0.0.1:" + plain.port() + "/?from=a@b.c&to=no@b.c,yes@b.c";
    int before = plain.mails().size();
    DeliveryException e = refused(address);
    assertThat(e).hasMessageContaining("for 1 of 2 recipients; refused for recipient 1: 550 5.1.1");
    assertThat(e.outcome()).isEqualTo(Outcome.PARTLY_REFUSED);
    assertThat(e.deferredRecipients()).isEmpty();
    assertThat(plain.mails()).hasSize(before + 1);
  }

  private static String local(String receivers) {
    return "smtp://127.0.0.1:" + plain.port() + "/?from=mast@example.org&to=" + receivers;
  }

  @Test
  void aDeferredReceiverIsNamedAndCanBeTriedAlone() throws Exception {
    String address = local("carl@b.c,busy@b.c,dora@b.c");
    DeliveryException e = refused(address);
    assertThat(e.outcome()).isEqualTo(Outcome.PARTLY_DEFERRED);
    assertThat(e.deferredRecipients()).containsExactly("busy@b.c");

    new HostSenders((topic, json, deadline) -> {}, Proxies.NONE)
        .senderFor(Destination.of(Kind.URL, address))
        .forRecipient("dora@b.c")
        .send(NOTICE, Waits.ampleDeadlineNanos());
    assertThat(plain.mails())
        .filteredOn(mail -> mail.contains("X-To: ['dora@b.c']\n"))
        .singleElement()
        .asString()
        .contains("\nTo: carl@b.c, busy@b.c, dora@b.c\n");
  }

  @Test
  void aServerThatRefusesTheNameIsGivenTheAddress() throws Exception {
    send(local("strict@b.c"), Tls.system());
    assertThat(plain.mails())
        .filteredOn(mail -> mail.contains("strict@"))
        .singleElement()
        .asString()
        .startsWith("X-Hello: [127.0.0.1]\n");
  }

  @Test
  void aLoginOnThisMachineUsesStartTlsWithAnyCertificate() throws Exception {
    send("smtp://" + LOGIN + "localhost:" + starttls.port() + "/?to=emma@b.c", Tls.system());
    assertThat(starttls.mails()).anyMatch(mail -> mail.contains("X-Tls: True\nX-To: ['emma@b.c']"));
    assertThat(send("smtp://" + LOGIN + at(plain), Tls.system())).startsWith("accepted");
  }

  @Test
  void aCertificateForAnotherNameGetsNoPassword() {
    for (String address :
        List.of(
            "smtp://" + LOGIN + "localhost:" + starttls.port() + "/?tls=yes&to=a@b.c",
            "smtps://" + LOGIN + "localhost:" + tls.port() + "/?to=a@b.c")) {
      assertThat(refused(address))
          .hasMessageStartingWith("no secure connection to mail by localhost");
    }
  }

  @Test
  void theReasonIsShownEvenIfItSharesWordsWithTheAddress() {
    assertThat(refused(local("far@example.org")))
        .hasMessage(
            "mail by 127.0.0.1 refuses the mail: 550-5.7.1 Relay from example.org denied, your"
                + " address is not on the list");
  }

  @Test
  void aMailWithoutConfirmationMayHaveArrived() {
    assertThat(refused(local("mute@b.c")).outcome()).isEqualTo(Outcome.UNKNOWN);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "421 too busy | 421 too busy | TEMPORARY",
        "554 blocked | 554 blocked | PERMANENT",
        "220 hi,421 try later,503 bad order | 421 try later | TEMPORARY",
        "220 hi,250 hi,451 no sender now | 451 no sender now | TEMPORARY",
        "220 hi,250 hi,250 ok,250 ok,354 go,452 disk full | 452 disk full | TEMPORARY"
      })
  void theCodeDecidesAtEachStep(String replies, String reason, Outcome outcome) throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "smtp://127.0.0.1:" + server.getLocalPort() + "/?from=a@b.c&to=a@b.c";
      CompletableFuture<DeliveryException> result =
          CompletableFuture.supplyAsync(() -> refused(address));
      try (Socket client = server.accept()) {
        client
            .getOutputStream()
            .write((replies.replace(",", "\r\n") + "\r\n").getBytes(StandardCharsets.UTF_8));
        client.shutdownOutput();
        DeliveryException e = Waits.resultOf(result, Waits.ampleTimeout());
        assertThat(e).hasMessage("mail by 127.0.0.1 refuses the mail: " + reason);
        assertThat(e.outcome()).isEqualTo(outcome);
      }
    }
  }
}
