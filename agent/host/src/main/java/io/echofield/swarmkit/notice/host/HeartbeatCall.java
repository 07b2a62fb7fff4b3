package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.link.proxy.ClientProxies;
import io.echofield.swarmkit.link.proxy.Proxies;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Destination;
import java.util.Map;

/**
 * Calls the URL of a service that raises an alarm when heartbeats stop arriving, such as a push
 * monitor of Uptime Kuma or a check of healthchecks.io. Thread-safe.
 */
public final class HeartbeatCall {
  private final WebClient web;

  /** Creates a client that reaches the service through {@code proxies}, if any apply. */
  public HeartbeatCall(Proxies proxies) {
    this.web = new WebClient(Tls.system(), new ClientProxies(proxies));
  }

  /** Returns the service's display name, without any secret. */
  public static String name(String url) {
    try {
      return AddressSender.resolveAddress(url).name();
    } catch (DeliveryException e) {
      return Destination.of(Destination.Kind.URL, url).name();
    }
  }

  /**
   * Sends one heartbeat.
   *
   * @param url the configured URL, which may be {@code file:PATH}
   * @param deadlineNanos the {@link System#nanoTime} by which the method must return
   * @return what the service answered, in a few words without secrets
   * @throws DeliveryException if the service did not accept the call; the message omits the URL
   */
  public String call(String url, long deadlineNanos) throws DeliveryException {
    Address to = AddressSender.resolveAddress(url);
    return CallDeadline.call(
        to.name(),
        deadlineNanos,
        () -> web.call(to, WebhookSender.target(to, Template.EMPTY), "GET", Map.of(), ""));
  }
}
