package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.ApiServer;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.agents.ApiToken;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.feature.dashboard.PageHost;
import io.echofield.swarmkit.feature.dashboard.ReaderKey;
import io.echofield.swarmkit.feature.dashboard.SavedPageLink;
import io.echofield.swarmkit.feature.events.EventFeed;
import io.echofield.swarmkit.feature.events.EventStreams;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.BrokerCertificate;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** An agent's HTTP servers for commands, browsers and Prometheus. Any thread. */
public final class HttpServers implements AutoCloseable {
  private final Path dataDir;
  private final ApiServer server;
  private final PageHost page;
  private final EventStreams events;

  private HttpServers(Path dataDir, ApiServer server, PageHost page, EventStreams events) {
    this.dataDir = dataDir;
    this.server = server;
    this.page = page;
    this.events = events;
    server.stream("events", events);
  }

  /**
   * Starts the servers.
   *
   * @throws AgentException if an address is taken, or the secrets cannot be written; nothing
   *     listens then
   */
  public static HttpServers open(Settings settings, AgentCalls api, Supplier<EventFeed> feeds)
      throws AgentException {
    Path dataDir = settings.dataDir();
    HostPort http = settings.http();
    ApiToken token = token(dataDir);
    SavedPageLink kept = SavedPageLink.read(dataDir);
    PageHost page = new PageHost(api, kept.key(), settings.tools().metrics());
    HttpServers doors;
    try {
      doors =
          new HttpServers(
              dataDir, listen(http, kept.port(), api, token), page, new EventStreams(feeds));
    } catch (IOException e) {
      throw new AgentException(
          Exit.UNAVAILABLE,
          "cannot listen on " + http.text() + ": " + FileErrors.of(e),
          "choose another address with --http; port 0 is a free one",
          e);
    }
    try {
      page.serve(doors.server);
      if (settings.tools().page().isPresent()) {
        serveElsewhere(settings, page, settings.tools().page().get());
      }
      doors.keep();
      return doors;
    } catch (AgentException | RuntimeException e) {
      doors.close();
      throw e;
    }
  }

  public int port() {
    return server.port();
  }

  public PageHost page() {
    return page;
  }

  /** Creates a new link to the dashboard; the earlier ones stop working. */
  public void renewPage() {
    page.keyIs(ReaderKey.random(new SecureRandom()));
    keep();
  }

  private void keep() {
    new SavedPageLink(page.key(), port()).write(dataDir);
  }

  /** Browsers of other machines know this node by the key of its broker. */
  private static void serveElsewhere(Settings settings, PageHost host, HostPort address)
      throws AgentException {
    Optional<SSLContext> tls = Optional.empty();
    if (settings.tools().pageTls()) {
      BrokerCertificate certificate = BrokerHost.certificate(new NodeFolders(settings.dataDir()));
      tls = Optional.of(Tls.server(certificate.keyStore(), certificate.password()));
    }
    try {
      host.serve(new InetSocketAddress(address.host(), address.port()), tls);
    } catch (IOException e) {
      throw new AgentException(
          Exit.UNAVAILABLE,
          "cannot show the page on " + address.text() + ": " + FileErrors.of(e),
          "choose another address with --http-page or http.page",
          e);
    }
  }

  /** Reuses the last port if possible, so that open dashboards keep working. */
  private static ApiServer listen(HostPort http, int last, AgentCalls api, ApiToken token)
      throws IOException {
    if (http.port() == 0 && last != 0) {
      try {
        return ApiServer.start(http.host(), last, api, token.hex());
      } catch (BindException e) {
        // Another process has it by now.
      }
    }
    return ApiServer.start(http.host(), http.port(), api, token.hex());
  }

  private static ApiToken token(Path dataDir) throws AgentException {
    try {
      return ApiToken.renew(dataDir, new SecureRandom());
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot write " + ApiToken.file(dataDir) + ": " + FileErrors.of(e),
          FileErrors.advice(dataDir, e) + ", or choose another folder with --data-dir",
          e);
    }
  }

  /** Open dashboards are closed first: their event streams never end. */
  @Override
  public void close() {
    page.close();
    events.close();
    server.close();
  }
}
