package io.echofield.swarmkit.feature.dashboard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.echofield.swarmkit.api.call.ApiServer;
import io.echofield.swarmkit.api.call.DeclaredCalls;
import io.echofield.swarmkit.web.CallThreads;
import io.echofield.swarmkit.web.HttpPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/** Serves the page and the metrics, on the agent's own port and with TLS to other machines. */
public final class DashboardServer implements AutoCloseable {
  private static final String METRICS = "/metrics";

  private final DashboardHandler room;
  private final boolean metrics;
  private volatile ReaderKey key;
  private final CallThreads threads = new CallThreads("page");
  private Optional<HttpPort> remote = Optional.empty();

  /** {@code metrics}: whether they are served at all. */
  DashboardServer(DeclaredCalls calls, ReaderKey key, boolean metrics, OperatorHandler operators) {
    this.key = key;
    this.metrics = metrics;
    this.room = new DashboardHandler(calls, () -> this.key, operators);
  }

  public ReaderKey key() {
    return key;
  }

  /** Replaces the reader's key: only this one opens the page from now on. */
  public void keyIs(ReaderKey other) {
    key = other;
  }

  /** Serves this machine on the agent's own port. Any local user may read the metrics. */
  public void serve(ApiServer server) {
    server.room("/", room);
    if (metrics) {
      server.room(METRICS, metrics(ApiServer::isLocal));
    }
  }

  /**
   * Serves another address too. There the metrics need the reader's key as well.
   *
   * @param tls empty only on loopback, behind a proxy
   * @throws IOException if it cannot listen there
   */
  public void serve(InetSocketAddress address, Optional<SSLContext> tls) throws IOException {
    HttpPort server = HttpPort.bind(address, tls, threads);
    server.serve("/", room);
    if (metrics) {
      server.serve(METRICS, metrics(room::mayRead));
    }
    server.start();
    remote = Optional.of(server);
  }

  /** Returns the port for other machines; empty if they are not served. */
  public Optional<Integer> remotePort() {
    return remote.map(HttpPort::port);
  }

  private HttpHandler metrics(Predicate<HttpExchange> guard) {
    return exchange -> {
      if (!exchange.getRequestURI().getPath().equals(METRICS)) {
        DashboardHandler.refuse(exchange, 404, "there is nothing at this address", "");
      } else if (!guard.test(exchange)) {
        DashboardHandler.refuse(
            exchange, 401, "the reader's key is missing", "echofield open --print");
      } else {
        room.metrics(exchange);
      }
    };
  }

  @Override
  public void close() {
    room.close();
    remote.ifPresent(HttpPort::close);
    threads.close();
  }
}
