package io.echofield.swarmkit.notice;

import io.echofield.swarmkit.core.id.Decoded;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the address of a chat: {@code telegram://TOKEN/CHAT:TOPIC} as in Apprise, or {@code
 * telegram://TOKEN@telegram?chats=CHAT:TOPIC} as in shoutrrr. Has no side effects.
 */
final class TelegramAddress {
  static final String HOST = "api.telegram.org";

  /** Matches a Telegram address. Group 1 is the token, 2 the path, 3 the options. */
  private static final Pattern URL_PATTERN =
      Pattern.compile(
          "[^:]+://(?:bot)?([0-9]{1,20}(?::|%3[Aa])[A-Za-z0-9_-]{1,128})(?:@telegram)?"
              + "(?:/([^?#]*?)/?)?(?:\\?([^#]*))?");

  private static final Pattern CHAT = Pattern.compile("-?[0-9]{1,20}|@[A-Za-z0-9_]{1,64}");
  private static final Pattern TOPIC = Pattern.compile("[1-9][0-9]{0,14}");

  private static final Map<String, String> ALIASES =
      Map.of(
          "chats", "to",
          "channels", "to",
          "thread", "topic",
          "message_thread_id", "topic");

  private static final String MISSING_CHAT_MESSAGE =
      "must have a bot's token and a chat; write telegram://123456:ABC/-100123, or @NAME for a"
          + " public channel";

  private TelegramAddress() {}

  static Decoded<Address> parse(String text) {
    Matcher form = URL_PATTERN.matcher(text);
    if (!form.matches()) {
      return new Decoded.Rejected<>(MISSING_CHAT_MESSAGE);
    }
    String path = form.group(2) == null ? "" : UrlOptions.decode(form.group(2));
    return UrlOptions.parse(form.group(3), ALIASES)
        .fold(
            options -> parse(UrlOptions.decode(form.group(1)), path, options),
            Decoded.Rejected::new);
  }

  private static Decoded<Address> parse(
      String token, String path, SortedMap<String, String> options) {
    String listed = options.getOrDefault("to", "");
    String chats = path.isEmpty() || listed.isEmpty() ? path + listed : path + "," + listed;
    String[] chat = chats.split(":", 2);
    if (chat.length == 2 && options.putIfAbsent("topic", chat[1]) != null) {
      return new Decoded.Rejected<>("has two topics; remove one");
    } else if (!List.of("to", "topic", "server").containsAll(options.keySet())) {
      return new Decoded.Rejected<>(UrlOptions.unknownOptionMessage(List.of("topic", "server")));
    } else if (chats.contains(",") || chats.contains("/")) {
      return new Decoded.Rejected<>(
          "must have one chat; write an address for each, and a topic as CHAT:TOPIC");
    } else if (!CHAT.matcher(chat[0]).matches()) {
      return new Decoded.Rejected<>(MISSING_CHAT_MESSAGE);
    } else if (!TOPIC.matcher(options.getOrDefault("topic", "1")).matches()) {
      return new Decoded.Rejected<>("must have a number as its topic; write it like -100123:45");
    }
    String server = options.getOrDefault("server", "https://" + HOST);
    if (!server.matches("https?://[^?#@]+")) {
      return new Decoded.Rejected<>(
          "server: must be a URL without a login or options; write server=https://HOST");
    }
    options.keySet().retainAll(List.of("topic"));
    return Address.parse(server)
        .fold(
            at ->
                new Decoded.Accepted<>(
                    new Address(
                        Address.Service.TELEGRAM,
                        server.replaceFirst("/$", ""),
                        at.tls(),
                        token,
                        "",
                        at.host(),
                        at.port(),
                        chat[0],
                        new TreeMap<>(options))),
            reason -> new Decoded.Rejected<>("server: " + reason));
  }
}
