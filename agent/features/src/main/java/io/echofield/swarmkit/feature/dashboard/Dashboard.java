package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.feature.HttpContext;
import io.echofield.swarmkit.machine.FileErrors;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Serves the dashboard and the metrics for one agent, and makes its links. Any thread. */
final class Dashboard {
  private final HttpContext http;
  private final BrowserLogins logins;
  private final AuditLog audit;
  private final DashboardServer host;

  private Dashboard(HttpContext http, BrowserLogins logins) {
    this.http = http;
    this.logins = logins;
    this.audit = new AuditLog(http.dataDir());
    this.host =
        new DashboardServer(
            http.calls(),
            SavedDashboardLink.read(http.dataDir()).key(),
            http.settings().get(DashboardModule.METRICS),
            new OperatorHandler(logins, new OperatorRequests(http.calls(), audit)));
  }

  /** Starts to serve; throws {@link CallRefusal} if the address for other machines is taken. */
  static Dashboard open(HttpContext http, BrowserLogins logins) {
    Dashboard dashboard = new Dashboard(http, logins);
    try {
      dashboard.host.serve(http.server());
      http.remote().ifPresent(dashboard::serve);
      dashboard.saveLink();
      return dashboard;
    } catch (RuntimeException e) {
      dashboard.close();
      throw e;
    }
  }

  private void serve(HttpContext.Remote remote) {
    try {
      host.serve(remote.address(), remote.tls());
    } catch (IOException e) {
      throw new CallRefusal(
          Exit.UNAVAILABLE,
          "cannot show the page on " + remote.text() + ": " + FileErrors.of(e),
          "choose another address with --http-page or http.page",
          e);
    }
  }

  /**
   * Answers {@code page.link}. With {@code renew} the links are new, and earlier ones and all
   * logins stop working.
   *
   * @param url {@code http.url}; may be empty
   */
  Map<String, Object> link(NodeId node, String url, boolean renew) {
    if (renew) {
      host.keyIs(ReaderKey.random(new SecureRandom()));
      saveLink();
      List<Row> unused = end(Optional.empty());
    }
    return links("page.link", node, url, host.key().text());
  }

  /** Answers {@code page.login}: links that log one browser in. */
  Map<String, Object> login(NodeId node, String url, String name) {
    Row row = links("page.login", node, url, "login=" + logins.invite(name));
    return row.with("name", name).with("valid_s", BrowserLogins.CODE_LIFE.toSeconds());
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

  /** Answers {@code page.logins}. */
  Map<String, Object> logins() {
    return Documents.of("page.logins")
        .with("logins", logins.all().stream().map(Dashboard::row).toList())
        .with("requests", audit.newest());
  }

  /** Ends the logins with this ID or name, or all, and returns them. */
  List<Row> end(Optional<String> which) {
    return logins.end(which).stream().map(Dashboard::row).toList();
  }

  private static Row row(BrowserLogins.Login login) {
    return new Row()
        .with("id", login.id())
        .with("name", login.name())
        .with("since", Documents.time(login.since().toEpochMilli()))
        .with("used", Documents.time(login.used().toEpochMilli()));
  }

  Optional<Integer> remotePort() {
    return host.remotePort();
  }

  private void saveLink() {
    new SavedDashboardLink(host.key(), http.server().port()).write(http.dataDir());
  }

  void close() {
    host.close();
  }
}
