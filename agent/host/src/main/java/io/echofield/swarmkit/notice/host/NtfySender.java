package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.web.HttpText;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;

/**
 * Publishes alerts to ntfy as JSON, which supports all characters; headers would need an encoding.
 * Source: docs.ntfy.sh/publish, "Publish as JSON".
 */
final class NtfySender implements DeliveryService {
  /**
   * Priority of urgent alerts. At 4 and above, phones show the notification on top of other apps.
   */
  private static final int URGENT_PRIORITY = 4;

  private static final int DEFAULT_PRIORITY = 3;

  private final WebClient web;

  NtfySender(WebClient web) {
    this.web = web;
  }

  @Override
  public String send(Address to, Alert alert) throws DeliveryException {
    Map<String, String> headers = new TreeMap<>();
    headers.put("Content-Type", Template.Format.JSON.contentType());
    if (to.options().containsKey("token")) {
      headers.put("Authorization", "Bearer " + to.options().get("token"));
    } else if (!to.user().isEmpty() || !to.password().isEmpty()) {
      headers.put("Authorization", HttpText.basicAuth(to.user(), to.password()));
    }
    int priority = alert.urgent() ? URGENT_PRIORITY : DEFAULT_PRIORITY;
    String topic = "{\"topic\":\"" + to.path() + "\",\"priority\":" + priority;
    String click = alert.link().isEmpty() ? "" : ",\"click\":\"{link}\"";
    String template = topic + click + ",\"title\":\"{node}\",\"message\":\"{text}\"}";
    return web.call(
        to,
        URI.create(to.origin() + "/"),
        "POST",
        headers,
        Template.fill(template, Template.Format.JSON, alert));
  }
}
