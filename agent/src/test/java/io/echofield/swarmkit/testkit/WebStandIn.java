package io.echofield.swarmkit.testkit;

import com.fasterxml.jackson.jr.ob.JSON;
import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;

/** A web service on this machine that keeps what it is sent. */
public final class WebStandIn implements AutoCloseable {
  private static final byte[] MUCH = "a".repeat(8_192).getBytes(StandardCharsets.UTF_8);

  /**
   * What a service got.
   *
   * @param line method and path with options
   * @param headers by names in lower case
   */
  public record Request(String line, Map<String, String> headers, String body) {
    public String header(String name) {
      return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
    }

    public Map<String, Object> json() throws IOException {
      return JSON.std.mapFrom(body);
    }
  }

  /** Answers a request. */
  private interface Answer {
    void to(HttpExchange exchange) throws IOException;
  }

  private final HttpServer server;
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private volatile Answer answer = exchange -> exchange.sendResponseHeaders(200, -1);

  private WebStandIn(HttpServer server) {
    this.server = server;
  }

  public static WebStandIn start() throws IOException {
    return start(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
  }

  /** One that speaks TLS. */
  public static WebStandIn start(SSLContext tls) throws IOException {
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    return start(server);
  }

  private static WebStandIn start(HttpServer server) {
    WebStandIn service = new WebStandIn(server);
    server.createContext("/", service::handle);
    server.start();
    return service;
  }

  private void handle(HttpExchange exchange) throws IOException {
    Map<String, String> headers = new TreeMap<>();
    exchange
        .getRequestHeaders()
        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
    requests.add(
        new Request(
            exchange.getRequestMethod() + " " + exchange.getRequestURI(),
            headers,
            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
    try (exchange) {
      answer.to(exchange);
    }
  }

  public String hostPort() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** From now on, every request gets this answer. */
  public void answer(int status, String body) {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    answer =
        exchange -> {
          exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
          exchange.getResponseBody().write(bytes);
        };
  }

  public void redirect(String location) {
    answer =
        exchange -> {
          exchange.getResponseHeaders().set("Location", location);
          exchange.sendResponseHeaders(302, -1);
        };
  }

  /** From now on, every request is refused with this {@code Retry-After}. */
  public void busy(int status, String retryAfter) {
    answer =
        exchange -> {
          exchange.getResponseHeaders().set("Retry-After", retryAfter);
          exchange.sendResponseHeaders(status, -1);
        };
  }

  /** From now on, connections end without an answer. */
  public void hangUp() {
    answer = exchange -> {};
  }

  /** Answers only when the latch is counted down, which must happen before {@link #close}. */
  public CountDownLatch hold() {
    CountDownLatch latch = new CountDownLatch(1);
    answer =
        exchange -> {
          Uninterruptibles.awaitUninterruptibly(latch);
          exchange.sendResponseHeaders(200, -1);
        };
    return latch;
  }

  public void answerForever() {
    answer =
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          OutputStream body = exchange.getResponseBody();
          while (true) {
            body.write(MUCH); // ends when the client closes the connection
          }
        };
  }

  public List<Request> requests() {
    return requests;
  }

  /** The one request since the last call. */
  public Request only() {
    if (requests.size() != 1) {
      throw new AssertionError("not one request: " + requests);
    }
    return requests.remove(0);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
