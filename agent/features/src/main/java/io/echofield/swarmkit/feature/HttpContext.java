package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.api.call.ApiServer;
import io.echofield.swarmkit.api.call.DeclaredCalls;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.setting.SettingValues;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The parts of the agent's HTTP server that are available to a feature.
 *
 * @param url the server's local URL, such as {@code http://127.0.0.1:8080}
 * @param calls all calls of the agent
 * @param driver supplies the driver of the current node
 * @param remote where {@code http.page} serves other machines; empty if it is not set
 */
public record HttpContext(
    ApiServer server,
    String url,
    DeclaredCalls calls,
    Supplier<NodeDriver> driver,
    Path dataDir,
    SettingValues settings,
    Optional<Remote> remote) {
  /**
   * A listen address that other machines can reach.
   *
   * @param text the address as it is configured
   * @param tls the TLS context; empty for a loopback address behind a proxy
   * @param urls returns the URLs under which other machines reach a port; none without TLS
   */
  public record Remote(
      InetSocketAddress address,
      String text,
      Optional<SSLContext> tls,
      IntFunction<List<String>> urls) {}
}
