package io.echofield.swarmkit.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * An HTTP port of a node. All ports have the same limits, because the JDK reads them once, when the
 * first server of the process is created.
 */
public final class HttpPort {
  /** Maximum number of open connections per port. Further ones are closed immediately. */
  public static final int CONNECTIONS_MAX = 1_024;

  /**
   * Timeout for receiving a complete request. Allows for one frame of full size at 1 kB/s, or a TLS
   * handshake and 4 kB at 1,200 bit/s with losses.
   */
  public static final int CALL_SECONDS_MAX = 120;

  /** How long a connection stays open between two calls. */
  public static final int IDLE_SECONDS_MAX = 600;

  private final HttpServer server;
  private final Optional<Relay> relay;

  private HttpPort(HttpServer server, Optional<Relay> relay) {
    this.server = server;
    this.relay = relay;
  }

  /**
   * Binds a port, which serves nothing before {@link #start}.
   *
   * @param tls empty for plain HTTP
   * @throws IOException if the address cannot be bound
   */
  public static HttpPort bind(
      InetSocketAddress address, Optional<SSLContext> tls, CallThreads threads) throws IOException {
    return bind(address, tls, threads, any -> true);
  }

  /** Binds a port that closes TLS connections from addresses that {@code callers} rejects. */
  public static HttpPort bind(
      InetSocketAddress address,
      Optional<SSLContext> tls,
      CallThreads threads,
      Predicate<InetAddress> callers)
      throws IOException {
    configureJdkServer();
    if (tls.isEmpty()) {
      HttpServer plain = HttpServer.create(address, 0);
      plain.setExecutor(threads);
      return new HttpPort(plain, Optional.empty());
    }
    tls.get().getServerSessionContext().setSessionCacheSize(CONNECTIONS_MAX);
    boolean direct = address.getAddress() != null && address.getAddress().isLoopbackAddress();
    InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    HttpsServer secure = HttpsServer.create(direct ? address : loopback, 0);
    secure.setHttpsConfigurator(new ChaChaFirst(tls.get()));
    secure.setExecutor(threads);
    try {
      return new HttpPort(
          secure,
          direct
              ? Optional.empty()
              : Optional.of(Relay.bind(address, secure.getAddress()).restrictTo(callers)));
    } catch (IOException | RuntimeException e) {
      secure.stop(0);
      throw e;
    }
  }

  /**
   * Prefers ChaCha20-Poly1305. With the JIT compiler that agents use, it takes a fifth of the CPU
   * time of AES-GCM, at both ends.
   */
  private static final class ChaChaFirst extends HttpsConfigurator {
    ChaChaFirst(SSLContext context) {
      super(context);
    }

    @Override
    public void configure(HttpsParameters connection) {
      SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
      String[] suites = parameters.getCipherSuites();
      Arrays.sort(suites, Comparator.comparing(suite -> !isPreferred(suite)));
      parameters.setCipherSuites(suites);
      parameters.setUseCipherSuitesOrder(true);
      connection.setSSLParameters(parameters);
    }

    /** Leaves the slow DHE key exchange behind the suites with ECDHE. */
    private static boolean isPreferred(String suite) {
      return suite.contains("_CHACHA20_") && !suite.startsWith("TLS_DHE_");
    }
  }

  /** Registers a handler for a path and everything below it. */
  public void serve(String path, HttpHandler handler) {
    var _ = server.createContext(path, handler);
  }

  /** Sends a complete response. Omits the body for HEAD requests, to avoid a JDK warning. */
  public static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    if (exchange.getRequestMethod().equalsIgnoreCase("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
    } else {
      // For the JDK, 0 is an unknown length.
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  public void start() {
    server.start();
    relay.ifPresent(Relay::start);
  }

  public int port() {
    return relay.map(Relay::port).orElseGet(() -> server.getAddress().getPort());
  }

  /** Ends all calls immediately, and frees the address. */
  public void close() {
    server.stop(0);
    relay.ifPresent(Relay::close);
  }

  /**
   * Sets the JDK server's limits as system properties. {@link #bind} also does this. Call it before
   * creating a TLS context, because the JDK reads one of the properties at that point.
   */
  public static void configureJdkServer() {
    // With TCP_NODELAY, responses take 1 ms instead of 45: by default the JDK's server waits for
    // delayed acknowledgements.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    Properties properties = System.getProperties();
    properties.putIfAbsent("jdk.httpserver.maxConnections", String.valueOf(CONNECTIONS_MAX));
    properties.putIfAbsent("sun.net.httpserver.maxReqTime", String.valueOf(CALL_SECONDS_MAX));
    properties.putIfAbsent("sun.net.httpserver.idleInterval", String.valueOf(IDLE_SECONDS_MAX));
    // By default a thread wakes every second to look for calls that take too long.
    properties.putIfAbsent("sun.net.httpserver.timerMillis", "10000");
    // Keep TLS sessions in memory. A 1 kB session ticket would double the size of a resumed
    // handshake.
    properties.putIfAbsent("jdk.tls.server.enableSessionTicketExtension", "false");
  }
}
