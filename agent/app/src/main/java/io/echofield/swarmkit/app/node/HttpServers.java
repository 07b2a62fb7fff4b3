package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.ApiServer;
import io.echofield.swarmkit.api.call.DeclaredCalls;
import io.echofield.swarmkit.api.call.LauncherCommands;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.agents.ApiToken;
import io.echofield.swarmkit.app.agents.RepeatableCalls;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.HttpContext;
import io.echofield.swarmkit.feature.dashboard.SavedDashboardLink;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.BrokerCertificate;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** An agent's HTTP server, with the handlers that features add to it. Thread-safe. */
public final class HttpServers implements AutoCloseable {
  private final ApiServer server;
  private final List<Runnable> closers = new ArrayList<>();

  private HttpServers(ApiServer server) {
    this.server = server;
  }

  /**
   * Starts the server.
   *
   * @param driver supplies the driver of the current node
   * @throws AgentException if an address is in use, or the secrets cannot be written; nothing
   *     listens then
   */
  public static HttpServers open(
      Settings settings,
      List<FeatureModule> features,
      DeclaredCalls api,
      Supplier<NodeDriver> driver)
      throws AgentException {
    Path dataDir = settings.dataDir();
    HostPort http = settings.http();
    ApiToken token = renewToken(dataDir);
    RepeatableCalls.write(ApiToken.file(dataDir), api.signatures());
    HttpServers servers;
    try {
      servers = new HttpServers(listen(http, SavedDashboardLink.read(dataDir).port(), api, token));
    } catch (IOException e) {
      throw new AgentException(
          Exit.UNAVAILABLE,
          "cannot listen on " + http.text() + ": " + FileErrors.of(e),
          "choose another address with --http; port 0 selects a free port",
          e);
    }
    try {
      String url = "http://" + new HostPort(http.host(), servers.port()).text();
      HttpContext context =
          new HttpContext(
              servers.server,
              url,
              api,
              driver,
              dataDir,
              NodeFeatureContext.values(settings),
              remoteListener(settings));
      features.forEach(feature -> servers.closers.add(feature.serve(context)));
      return servers;
    } catch (CallRefusal e) {
      servers.close();
      throw new AgentException(e.exit(), e.getMessage(), e.next(), e);
    } catch (AgentException | RuntimeException e) {
      servers.close();
      throw e;
    }
  }

  public int port() {
    return server.port();
  }

  public void serveCommands(LauncherCommands commands) {
    server.serveCommands(commands);
  }

  /**
   * Returns the dashboard's remote listener, if configured. With TLS it uses the broker's
   * certificate.
   */
  private static Optional<HttpContext.Remote> remoteListener(Settings settings)
      throws AgentException {
    if (settings.tools().page().isEmpty()) {
      return Optional.empty();
    }
    HostPort page = settings.tools().page().get();
    InetSocketAddress address = new InetSocketAddress(page.host(), page.port());
    if (!settings.tools().pageTls()) {
      return Optional.of(
          new HttpContext.Remote(address, page.text(), Optional.empty(), port -> List.of()));
    }
    BrokerCertificate certificate = BrokerHost.certificate(new NodeFolders(settings.dataDir()));
    SSLContext tls = Tls.server(certificate.keyStore(), certificate.password());
    return Optional.of(
        new HttpContext.Remote(address, page.text(), Optional.of(tls), HttpServers::urls));
  }

  private static List<String> urls(int port) {
    return OwnAddresses.all().stream()
        .map(host -> "https://" + new HostPort(host, port).text())
        .toList();
  }

  /** Reuses the last port if possible, so that open dashboards keep working. */
  private static ApiServer listen(HostPort http, int previousPort, AgentCalls api, ApiToken token)
      throws IOException {
    if (http.port() == 0 && previousPort != 0) {
      try {
        return ApiServer.start(http.host(), previousPort, api, token.hex());
      } catch (BindException e) {
        // Another process now uses the previous port; fall back to any free one.
      }
    }
    return ApiServer.start(http.host(), http.port(), api, token.hex());
  }

  private static ApiToken renewToken(Path dataDir) throws AgentException {
    try {
      return ApiToken.renew(dataDir, new SecureRandom());
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot write " + ApiToken.file(dataDir) + ": " + FileErrors.of(e),
          FileErrors.advice(dataDir, e),
          e);
    }
  }

  /**
   * Stops the server. Closes the features' handlers first, because their event streams never end.
   */
  @Override
  public void close() {
    closers.forEach(Runnable::run);
    server.close();
  }
}
