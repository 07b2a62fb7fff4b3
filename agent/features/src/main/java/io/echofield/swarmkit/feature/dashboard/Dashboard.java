package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.feature.HttpContext;
import io.echofield.swarmkit.machine.FileErrors;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Serves the dashboard and the metrics for one agent, and makes its links. Any thread. */
final class Dashboard {
  private final HttpContext http;
  private final DashboardServer host;

  private Dashboard(HttpContext http) {
    this.http = http;
    this.host =
        new DashboardServer(
            http.calls(),
            SavedDashboardLink.read(http.dataDir()).key(),
            http.settings().get(DashboardModule.METRICS));
  }

  /** Starts to serve; throws {@link CallRefusal} if the address for other machines is taken. */
  static Dashboard open(HttpContext http) {
    Dashboard dashboard = new Dashboard(http);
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
   * Answers {@code page.link}. With {@code renew} the links are new, and earlier ones stop working.
   */
  Map<String, Object> link(NodeId node, boolean renew) {
    if (renew) {
      host.keyIs(ReaderKey.random(new SecureRandom()));
      saveLink();
    }
    String key = "/#" + host.key().text();
    List<String> others =
        remotePort().map(port -> http.remote().orElseThrow().urls().apply(port)).orElse(List.of());
    return Documents.of("page.link")
        .with("node", node.text())
        .with("link", http.url() + key)
        .with("elsewhere", others.stream().map(url -> url + key).toList());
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
