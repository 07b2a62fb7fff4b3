package io.echofield.swarmkit.feature.dashboard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.call.ApiServer;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.feature.HttpContext;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.web.CallThreads;
import io.echofield.swarmkit.web.HttpPort;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves the dashboard and the metrics for one agent, and makes its links. Thread-safe. */
final class Dashboard {
  private static final String METRICS = "/metrics";

  private final HttpContext http;
  private final BrowserLogins logins;
  private final AuditLog audit;
  private final DashboardHandler handler;
  private final CallThreads threads = new CallThreads("page");

  /** The key that grants read access to the dashboard. */
  private volatile ReaderKey key;

  private Optional<HttpPort> remote = Optional.empty();

  private Dashboard(HttpContext http, BrowserLogins logins) {
    this.http = http;
    this.logins = logins;
    this.audit = new AuditLog(http.dataDir());
    this.key = SavedDashboardLink.read(http.dataDir()).key();
    OperatorHandler operators =
        new OperatorHandler(logins, () -> key, new OperatorRequests(http.calls(), audit));
    this.handler = new DashboardHandler(http.calls(), () -> key, operators);
  }

  /** Starts to serve; throws {@link CallRefusal} if the address for other machines is taken. */
  static Dashboard open(HttpContext http, BrowserLogins logins) {
    Dashboard dashboard = new Dashboard(http, logins);
    try {
      dashboard.serve(http.server());
      http.remote().ifPresent(dashboard::serve);
      dashboard.saveLink();
      return dashboard;
    } catch (RuntimeException e) {
      dashboard.close();
      throw e;
    }
  }

  /** Serves this machine on the agent's own port. Any local user may read the metrics. */
  private void serve(ApiServer server) {
    server.addHandler("/", handler);
    if (http.settings().get(DashboardModule.METRICS)) {
      server.addHandler(METRICS, metrics(ApiServer::isLocal));
    }
  }

  /**
   * Also serves the dashboard on an address for other machines, where the metrics require the
   * reader's key.
   */
  private void serve(HttpContext.Remote other) {
    try {
      HttpPort server = HttpPort.bind(other.address(), other.tls(), threads);
      server.serve("/", handler);
      if (http.settings().get(DashboardModule.METRICS)) {
        server.serve(METRICS, metrics(handler::mayRead));
      }
      server.start();
      remote = Optional.of(server);
    } catch (IOException e) {
      throw new CallRefusal(
          Exit.UNAVAILABLE,
          "cannot serve the dashboard on " + other.text() + ": " + FileErrors.of(e),
          "choose another address with --http-page or http.page",
          e);
    }
  }

  private HttpHandler metrics(Predicate<HttpExchange> guard) {
    return exchange -> {
      if (!exchange.getRequestURI().getPath().equals(METRICS)) {
        DashboardHandler.refuse(exchange, 404, "there is nothing at this address", "");
      } else if (!guard.test(exchange)) {
        DashboardHandler.refuse(
            exchange, 401, "the reader's key is missing", "echofield open --print");
      } else {
        handler.serveMetrics(exchange);
      }
    };
  }

  /**
   * Handles {@code page.link}. If {@code renew} is set, creates new links and invalidates all
   * earlier links and logins.
   *
   * @param url {@code http.url}; may be empty
   */
  Map<String, Object> link(NodeId node, String url, boolean renew) {
    if (renew) {
      key = ReaderKey.random();
      saveLink();
      var _ = revokeLogins(Optional.empty());
    }
    return links("page.link", node, url, key.text());
  }

  /** Handles {@code page.login}: links that log one browser in. */
  Map<String, Object> login(NodeId node, String url, String name) {
    Row row = links("page.login", node, url, "login=" + logins.createCode(name));
    return row.with("name", name).with("valid_s", BrowserLogins.CODE_LIFETIME.toSeconds());
  }

  private Row links(String call, NodeId node, String url, String fragment) {
    List<String> own =
        remotePort().map(port -> http.remote().orElseThrow().urls().apply(port)).orElse(List.of());
    Stream<String> others =
        Stream.concat(Stream.of(url), own.stream()).filter(one -> !one.isEmpty());
    return Documents.of(call)
        .with("node", node.text())
        .with("link", http.url() + "/#" + fragment)
        .with("elsewhere", others.distinct().map(one -> one + "/#" + fragment).toList());
  }

  /** Handles {@code page.logins}. */
  Map<String, Object> logins() {
    return Documents.of("page.logins")
        .with("logins", logins.all().stream().map(Dashboard::row).toList())
        .with("requests", audit.newestFirst());
  }

  /** Revokes the logins with this ID or name, or all, and returns them. */
  List<Row> revokeLogins(Optional<String> idOrName) {
    return logins.revoke(idOrName).stream().map(Dashboard::row).toList();
  }

  private static Row row(BrowserLogins.Login login) {
    return new Row()
        .with("id", login.id())
        .with("name", login.name())
        .with("since", Documents.time(login.createdAt().toEpochMilli()))
        .with("used", Documents.time(login.lastUsed().toEpochMilli()));
  }

  /** Returns the port for remote access; empty if remote access is disabled. */
  Optional<Integer> remotePort() {
    return remote.map(HttpPort::port);
  }

  private void saveLink() {
    new SavedDashboardLink(key, http.server().port()).write(http.dataDir());
  }

  void close() {
    handler.close();
    remote.ifPresent(HttpPort::close);
    threads.close();
  }
}
