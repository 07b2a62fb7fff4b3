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

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "ntfys://tk_abc@h/t, tk_abc",
    "ntfy://tk_abc:@h/t?mode=private, tk_abc",
    "ntfy://:tk_0123456789abcdefghijklmnopqrs@h/t?Scheme=https, tk_0123456789abcdefghijklmnopqrs",
    "ntfy://anna:tk_0123456789abcdefghijklmnopqrs@h/t, tk_0123456789abcdefghijklmnopqrs",
    "ntfys://other@h/t?auth=token, other",
    "ntfys://anna:other@h/t?auth=token, other",
    "ntfys://tk_anna:secret@h/t,",
    "ntfys://tk_anna@h/t?auth=basic,"
  })
  void anNtfyTokenMayStandWhereOtherToolsHaveIt(String text, String token) {
    assertThat(read(text).options().get("token")).isEqualTo(token);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "tgram://1:A/-100:45, -100, 45",
    "tgram://bot1:A/-100/?topic=45, -100, 45",
    "tgram://1%3AA/%40site?thread=45, @site, 45",
    "tgram://1:A/?to=-100, -100,",
    "telegram://1:A@telegram?chats=-100:45, -100, 45",
    "telegram://1:A@telegram/?channels=@site, @site,",
    "telegram://1:A/-100?server=https://api.telegram.org&topic=45, -100, 45"
  })
  void aTelegramChatMayHaveATopicAndTheFormOfOtherTools(String text, String chat, String topic) {
    Address bot = read(text);
    assertThat(bot.user()).isEqualTo("1:A");
    assertThat(bot.url()).isEqualTo("https://api.telegram.org");
    assertThat(bot.path()).isEqualTo(chat);
    assertThat(bot.options().get("topic")).isEqualTo(topic);
  }

  @Test
  void noReceiverOfAMailIsLost() {
    assertThat(read("smtp://h/?fromAddress=a@b.c&to=d@e.f&toAddresses=g@h.i,j@k.l").options())
        .containsEntry("from", "a@b.c")
        .containsEntry("to", "d@e.f,g@h.i,j@k.l");
    assertThat(read("SMTPS://h:587?from=a@b.c&to=a@b.c").options()).containsEntry("tls", "yes");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "ntfy://h:80/hidden | asks for TLS and for plain HTTP",
        "ntfy://h/hidden?scheme=http | asks for TLS and for plain HTTP",
        "ntfy://h/hidden?mode=cloud | has an unknown option",
        "ntfy://h/t?token= | has no valid token",
        "ntfy://h/t?auth=token | has no valid token",
        "ntfy://h/t?token=hidden&token=b | has a duplicate option",
        "ntfy://u:${hidden}@h/t | has a variable",
        "ntfy://u:$NTFY_PASSWORD@h/t | has a variable",
        "ntfy://u:$ecret@h/t | accepted",
        "https://a/hidden,ntfy://h/t | must be one address",
        "https://a/x?k=1;https://b/hidden | must be one address",
        "https://a/notify?urls=json://b,json://c | accepted",
        "smtp://:hidden@h?from=a@b.c&to=a@b.c | must have both user and password",
        "smtp://hidden@h?from=a@b.c&to=a@b.c | must have both user and password",
        "smtp://h?from=a@b.c&from=d@e.f&to=a@b.c | has a duplicate option",
        "tgram://1:hidden/1/2 | must have one chat",
        "tgram://1:hidden/1?to=2 | must have one chat",
        "telegram://1:hidden@telegram?chats=1:5,2 | must have one chat",
        "tgram://1:hidden/1:2?topic=3 | has two topics",
        "tgram://1:hidden/1:news | must have a number as its topic",
        "tgram://1:hidden/1?server=http://h&silent=yes | has an unknown option",
        "tgram://1:A/1?server=https://u:hidden@h | server: must be a URL without a login",
        "tgram://1:hidden/ | must have a bot's token and a chat"
      },
      quoteCharacter = '`')
  void noPartOfAnAddressIsSilentlyIgnored(String text, String reason) {
    assertThat(refusal(text)).startsWith(reason).doesNotContain("hidden");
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
        "ntfy://h/t?tocken=x | has an unknown option after the ?; valid options: token",
        "ntfy://h:99999/t | must have a port from 1 to 65535, not 99999; correct it",
        "smtp://u:p@h/?to=a@b.c | has no `from`; add it after the ?, like from=ops@example.org",
        "smtp://a@b.c:p@h | has no `to`; add it after the ?, like to=ops@example.org",
        "smtp://a@b.c:p@h?to=a@b.c&tls=no | must not send a password without TLS; remove tls=no",
        "https://h/50%zz | accepted",
        "ntfy://u:50%@h/t | must not have a lone %; write it as %25",
        "https://h/a b | must not contain spaces; write a space in a password as %20"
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
        "https://hidden:hidden@h.example/hidden?hidden#hidden | an invalid address",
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
