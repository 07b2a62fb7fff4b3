package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.DeliveryException;
import java.net.URI;
import java.util.Map;

/**
 * Sends alerts through a Telegram bot. Without a {@code parse_mode} Telegram shows the text as it
 * is.
 */
final class TelegramSender implements DeliveryService {
  private final WebClient web;

  TelegramSender(WebClient web) {
    this.web = web;
  }

  @Override
  public String send(Address to, Alert alert) throws DeliveryException {
    String text = alert.link().isEmpty() ? "{text}" : "{text}\\n{link}";
    String chat = "{\"chat_id\":\"" + to.path() + "\",\"text\":\"" + text + "\",";
    // Telegram has no thread 1: messages without a thread ID go to the "General" topic.
    String topic = to.options().getOrDefault("topic", "1");
    String thread = topic.equals("1") ? "" : "\"message_thread_id\":" + topic + ",";
    String template = chat + thread + "\"link_preview_options\":{\"is_disabled\":true}}";
    return web.call(
        to,
        URI.create(to.url() + "/bot" + to.user() + "/sendMessage"),
        "POST",
        Map.of("Content-Type", Template.Format.JSON.contentType()),
        Template.fill(template, Template.Format.JSON, alert));
  }
}
