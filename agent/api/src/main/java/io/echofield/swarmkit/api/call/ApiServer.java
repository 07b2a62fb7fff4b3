package io.echofield.swarmkit.api.call;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.driver.NodeStoppedException;
import io.echofield.swarmkit.web.CallThreads;
import io.echofield.swarmkit.web.HttpPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's HTTP port for the command line: {@code POST /v1/<verb>} with a JSON object, answered
 * by a JSON document.
 *
 * <p>Loopback only. Every call needs the token from the data folder; Host must name a loopback
 * address and no browser origin is accepted, so that a web page cannot reach it.
 */
public final class ApiServer implements AutoCloseable {
  /**
   * Maximum size of a request body in bytes; larger requests get status 413. Sized for a membership
   * file with a long roster.
   */
  static final int BODY_BYTES_MAX = 2_097_152;

  /** Name of the response header that holds the exit code. */
  static final String EXIT_HEADER = "Echofield-Exit";

  /**
   * Name of the argument that holds binary data as an ISO 8859-1 string. It is sent as the body,
   * and the other arguments in {@link #ARGUMENTS_HEADER}: Base64 in JSON would take many times its
   * size in heap.
   */
  public static final String RAW_ARGUMENT = "raw";

  static final String ARGUMENTS_HEADER = "Echofield-Arguments";

  /** Has the other fields of an answer whose field {@link #RAW_ARGUMENT} is sent as the body. */
  static final String ANSWER_HEADER = "Echofield-Answer";

  static final String PATH = "/v1/";

  /** Name of the call for {@link LauncherCommands}. */
  private static final String LAUNCHER_CALL = "launcher";

  /**
   * The Host header of a client on this machine. A web page that reaches this port through another
   * name is refused.
   */
  private static final Pattern LOOPBACK =
      Pattern.compile("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1]):[0-9]+");

  private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

  /** Longest wait for unfinished answers on close: a client may never read its answer. */
  private static final long CLOSE_TIMEOUT_MILLIS = 10_000;

  private final HttpPort server;
  private final CallThreads threads;
  private final AgentCalls calls;
  private final byte[] token;
  private final Map<String, Stream> streams = new ConcurrentHashMap<>();
  private volatile Optional<LauncherCommands> commands = Optional.empty();

  /** Handler of a streaming call. It may respond indefinitely, and closes the exchange itself. */
  public interface Stream {
    /**
     * Streams the response. A streaming call takes no arguments; {@code ignored} holds the warning
     * fields about any that were sent.
     */
    void handle(HttpExchange exchange, Map<String, Object> ignored) throws IOException;
  }

  private ApiServer(HttpPort server, CallThreads threads, AgentCalls calls, String token) {
    this.server = server;
    this.threads = threads;
    this.calls = calls;
    this.token = ("Bearer " + token).getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Starts to listen.
   *
   * @throws IOException if the address cannot be bound; the message names it
   */
  public static ApiServer start(String host, int port, AgentCalls calls, String token)
      throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
    if (!address.getAddress().isLoopbackAddress()) {
      throw new IOException("the API listens on loopback only, not on " + host);
    }
    CallThreads threads = new CallThreads("api");
    HttpPort server = HttpPort.bind(address, Optional.empty(), threads);
    ApiServer api = new ApiServer(server, threads, calls, token);
    api.server.serve(PATH, api::handle);
    api.server.start();
    return api;
  }

  public int port() {
    return server.port();
  }

  /** Registers a handler for an additional path prefix. The handler must check access itself. */
  public void addHandler(String path, HttpHandler handler) {
    server.serve(path, handler);
  }

  /** Registers the handler of a streaming call, which also accepts GET. */
  public void addStream(String call, Stream handler) {
    streams.put(call, handler);
  }

  /** Starts to answer the launcher script, which needs the token like any other caller. */
  public void serveCommands(LauncherCommands handler) {
    commands = Optional.of(handler);
  }

  /** Returns whether a request comes from this machine, and not from a web page. */
  public static boolean isLocal(HttpExchange exchange) {
    String host = exchange.getRequestHeaders().getFirst("Host");
    return host != null
        && LOOPBACK.matcher(host).matches()
        && exchange.getRequestHeaders().getFirst("Origin") == null;
  }

  /**
   * Finishes pending responses, then closes all connections. Must not be called from a handler
   * thread, which would wait for itself.
   */
  @Override
  public void close() {
    // Wait on the thread pool instead of the server: HttpServer.stop(0) aborts responses, and with
    // a longer delay even an idle server waits for all of it.
    try {
      if (!threads.finish(CLOSE_TIMEOUT_MILLIS)) {
        LOG.warn(
            "api=stop reason=\"an answer took more than {}\"", Spans.exact(CLOSE_TIMEOUT_MILLIS));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    server.close();
    threads.close();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String call = exchange.getRequestURI().getPath().substring(PATH.length());
    String method = exchange.getRequestMethod();
    Stream stream = streams.get(call);
    if (!isAuthorised(exchange)
        || !(method.equals("POST") || (stream != null && method.equals("GET")))) {
      sendAnswer(
          exchange,
          403,
          isAuthorised(exchange)
              ? ApiAnswer.error(
                  Exit.USAGE,
                  "a call must be a POST request",
                  "send its arguments as a JSON object")
              : ApiAnswer.error(
                  Exit.DENIED,
                  "the agent did not accept the token",
                  "run as the owner of the data folder; the token changes with each start"));
      return;
    }
    byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
    if (body.length > BODY_BYTES_MAX) {
      sendAnswer(
          exchange,
          413,
          ApiAnswer.error(
              Exit.USAGE, "the request body must not exceed " + BODY_BYTES_MAX + " bytes", ""));
    } else if (call.equals(LAUNCHER_CALL)) {
      runCommand(exchange, new String(body, StandardCharsets.UTF_8));
    } else if (stream != null) {
      stream.handle(exchange, ignoredArgumentFields(call, body, exchange.getRequestURI()));
    } else {
      ApiAnswer answer = call(call, body, exchange);
      sendAnswer(exchange, answer.isError() ? 400 : 200, answer);
    }
  }

  private void runCommand(HttpExchange exchange, String request) throws IOException {
    try (exchange) {
      Optional<String> reply =
          CallThreads.runUninterrupted(() -> commands.flatMap(handler -> handler.run(request)));
      if (reply.isPresent()) {
        HttpPort.send(exchange, 200, reply.get().getBytes(StandardCharsets.UTF_8));
      } else {
        exchange.sendResponseHeaders(204, -1);
      }
    }
  }

  private static Map<String, Object> ignoredArgumentFields(String call, byte[] body, URI uri) {
    try {
      return CheckedCall.ignoreAll(call, CallBody.arguments(body, uri));
    } catch (CallRefusal e) {
      return Map.of("warning", e.getMessage());
    }
  }

  private ApiAnswer call(String call, byte[] body, HttpExchange exchange) {
    try {
      String header = exchange.getRequestHeaders().getFirst(ARGUMENTS_HEADER);
      byte[] json = header == null ? body : header.getBytes(StandardCharsets.ISO_8859_1);
      Map<String, Object> arguments = CallBody.arguments(json, exchange.getRequestURI());
      if (header != null) {
        arguments.put(RAW_ARGUMENT, new String(body, StandardCharsets.ISO_8859_1));
      }
      return CallThreads.runUninterrupted(() -> calls.call(call, arguments));
    } catch (CallRefusal e) {
      return e.answer();
    } catch (RuntimeException e) {
      if (e instanceof NodeStoppedException || e.getCause() instanceof NodeStoppedException) {
        return ApiAnswer.error(Exit.UNAVAILABLE, "the agent is stopping", "start it again");
      }
      LOG.error("api={} state=failed reason=\"{}\"", call, e.getMessage(), e);
      return ApiAnswer.error(Exit.FAILED, "the agent failed: " + e.getMessage(), "see its log");
    }
  }

  private boolean isAuthorised(HttpExchange exchange) {
    String given = exchange.getRequestHeaders().getFirst("Authorization");
    return isLocal(exchange)
        && given != null
        && MessageDigest.isEqual(token, given.getBytes(StandardCharsets.US_ASCII));
  }

  /** Sends an answer, and ends the exchange. */
  public static void sendAnswer(HttpExchange exchange, int status, ApiAnswer answer)
      throws IOException {
    try (exchange) {
      Map<String, Object> fields = new LinkedHashMap<>(answer.document());
      Object raw = fields.remove(RAW_ARGUMENT);
      byte[] body = JSON.std.asBytes(fields);
      Headers headers = exchange.getResponseHeaders();
      headers.set("Content-Type", raw == null ? "application/json" : "application/octet-stream");
      headers.set(EXIT_HEADER, Integer.toString(answer.exit()));
      if (raw != null) {
        headers.set(ANSWER_HEADER, new String(body, StandardCharsets.ISO_8859_1));
        body = raw.toString().getBytes(StandardCharsets.ISO_8859_1);
      }
      HttpPort.send(exchange, status, body);
    }
  }
}
