package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.web.HttpText;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sends alerts to a webhook, in the format that its template defines. */
final class WebhookSender implements DeliveryService {
  private static final String TYPE = "Content-Type";

  private final WebClient web;
  private final Destination form;

  /**
   * Creates an instance.
   *
   * @param form supplies the HTTP method, headers and template
   */
  WebhookSender(WebClient web, Destination form) {
    this.web = web;
    this.form = form;
  }

  @Override
  public String send(Address to, Alert alert) throws DeliveryException {
    SortedMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (Map.Entry<String, String> header : form.headers().entrySet()) {
      headers.put(
          header.getKey(), Template.fill(resolved(header.getValue()), Template.Form.HEADER, alert));
    }
    if (!to.user().isEmpty() || !to.password().isEmpty()) {
      headers.putIfAbsent("Authorization", HttpText.basicLogin(to.user(), to.password()));
    }
    String method = form.method().isEmpty() ? "POST" : form.method();
    String body = "";
    if (!method.equals("GET")) {
      String template = form.template().isEmpty() ? Template.usual(alert) : form.template();
      Template.Form kind = Template.form(template, headers.getOrDefault(TYPE, ""));
      headers.putIfAbsent(TYPE, kind.type());
      body = Template.fill(template, kind, alert);
    }
    return web.call(to, target(to, alert), method, headers, body);
  }

  /** Returns the URL for an alert. */
  static URI target(Address to, Alert alert) throws DeliveryException {
    try {
      return Template.uri(to.url(), alert);
    } catch (IllegalArgumentException e) {
      // Omit the cause, because its message contains the URL, which may be secret.
      throw new DeliveryException(
          "the address of the " + to.name() + " is not a valid URL", true, null);
    }
  }

  private static String resolved(String value) throws DeliveryException {
    try {
      return AddressFile.resolve(value);
    } catch (IOException e) {
      throw new DeliveryException(e.getMessage(), true, e);
    }
  }
}
