package io.echofield.swarmkit.notice;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.notice.Address.Service;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressTest {
  private static Address read(String text) {
    return Address.parse(text)
        .fold(
            address -> address,
            reason -> {
              throw new AssertionError(reason);
            });
  }

  private static String refusal(String text) {
    return Address.parse(text).fold(address -> "accepted", reason -> reason);
  }

  @Test
  void aHostThatNoWebAddressMayHaveIsRefused() {
    for (String wrong : new String[] {"http://my_server/hook", "ntfy://[2001:db8:1]/topic"}) {
      assertThat(Address.parse(wrong)).isInstanceOf(Decoded.Rejected.class);
    }
    assertThat(Address.parse("ntfy://[2001:db8::1]/topic")).isInstanceOf(Decoded.Accepted.class);
  }

  @Test
  void ntfyHasATopicAndMayHaveAnAccount() {
    Address plain = read("ntfy://ntfy.example.org/north-sea");
    assertThat(plain.service()).isEqualTo(Service.NTFY);
    assertThat(plain.tls()).isTrue();
    assertThat(plain.port()).isEqualTo(443);
    assertThat(plain.path()).isEqualTo("north-sea");
    Address own = read("ntfy+http://anna:p%40ss%2F@192.0.2.7:8080/sea?token=tk_1");
    assertThat(own.tls()).isFalse();
    assertThat(own.port()).isEqualTo(8080);
    assertThat(own.user()).isEqualTo("anna");
    assertThat(own.password()).isEqualTo("p@ss/");
    assertThat(own.options()).containsEntry("token", "tk_1");
  }

  @Test
  void aMailUserMayBeAMailAddressAndIsTheSenderThen() {
    Address mail = read("smtp://ops@example.org:pa:ss@smtp.example.org?to=a@example.org,b@x.org");
    assertThat(mail.user()).isEqualTo("ops@example.org");
    assertThat(mail.password()).isEqualTo("pa:ss");
    assertThat(mail.host()).isEqualTo("smtp.example.org");
    assertThat(mail.port()).isEqualTo(587);
    assertThat(mail.options()).containsEntry("from", "ops@example.org");
    assertThat(read("smtps://h?from=a@b.c&to=a@b.c").port()).isEqualTo(465);
    assertThat(read("smtp://h:465?from=a@b.c&to=a@b.c").tls()).isTrue();
    Address started = read("smtps://h:587?from=a@b.c&to=a@b.c");
    assertThat(started.tls()).isFalse();
    assertThat(started.options()).containsEntry("tls", "yes");
  }

  @Test
  void telegramHasATokenAChatAndMaybeAnotherServer() {
    Address bot = read("telegram://123456:ABC-def_1/-1001234");
    assertThat(bot.user()).isEqualTo("123456:ABC-def_1");
    assertThat(bot.path()).isEqualTo("-1001234");
    assertThat(bot.url()).isEqualTo("https://api.telegram.org");
    assertThat(bot.name()).isEqualTo("Telegram");
    Address own = read("tgram://1:A/@site?server=http://127.0.0.1:8081/");
    assertThat(own.url()).isEqualTo("http://127.0.0.1:8081");
    assertThat(own.port()).isEqualTo(8081);
    assertThat(own.name()).isEqualTo("Telegram at 127.0.0.1");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "ntfy://ntfy.example.org | has no topic; write ntfy://ntfy.example.org/TOPIC",
        "ntfy://h/a/b | must have a topic of a-z, A-Z, 0-9, _ and -; write ntfy://h/TOPIC",
        "ntfy://h/t?tocken=x | has an unknown option behind the ?; there is token",
        "ntfy://h:99999/t | must have a port from 1 to 65535, not 99999; correct it",
        "smtp://u:p@h/?to=a@b.c | has no `from`; add it behind the ?, like from=ops@example.org",
        "smtp://a@b.c:p@h | has no `to`; add it behind the ?, like to=ops@example.org",
        "smtp://a@b.c:p@h?to=a@b.c&tls=no | must not send a password without TLS; remove tls=no",
        "https://h/50%zz | accepted",
        "ntfy://u:50%@h/t | must not have a lone %; write it as %25",
        "https://h/a b | must not have blanks; write a blank within a password as %20"
      })
  void aRefusalSaysWhatToWrite(String text, String reason) {
    assertThat(refusal(text)).isEqualTo(reason);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "north-sea",
    "mailto://a@b.c",
    "telegram://abc",
    "telegram://1:A/x",
    "ntfy:topic",
    "//h/x"
  })
  void anInvalidAddressIsRefused(String text) {
    assertThat(refusal(text)).contains("; write ").doesNotContain("north-sea");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "ntfy://user:hidden@h.example/hidden?token=hidden | ntfy at h.example",
        "smtp://hidden:hidden@h.example/?from=hidden@x.y&to=hidden@x.y | mail by h.example",
        "telegram://1:hidden/@hidden | Telegram",
        "https://hidden:hidden@h.example/hidden?hidden#hidden | an address that is none",
        "https://hidden:hidden@h.example/hidden?hidden | webhook at h.example",
        "file:/etc/echofield/notices#2 | the address in /etc/echofield/notices#2"
      })
  void noTextOfADestinationShowsASecret(String address, String name) {
    Destination to = Destination.of(Destination.Kind.URL, address);
    assertThat(to.name()).isEqualTo(name);
    assertThat(to).hasToString(name);
    assertThat(Address.parse(address).toString()).doesNotContain("hidden");
  }
}
