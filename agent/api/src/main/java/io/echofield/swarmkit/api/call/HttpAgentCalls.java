package io.echofield.swarmkit.api.call;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.time.Spans;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Calls a running agent over loopback HTTP. Thread-safe. */
public final class HttpAgentCalls implements AgentCalls {
  /** Host and port as in a URL. */
  private final String hostAndPort;

  private final String token;
  private final int timeoutMillis;
  private final Predicate<String> isRepeatable;

  /**
   * Creates a client. {@code isRepeatable} decides by its name whether an unanswered call is safe
   * to repeat.
   */
  public HttpAgentCalls(
      String host, int port, String token, int timeoutMillis, Predicate<String> isRepeatable) {
    this.isRepeatable = isRepeatable;
    this.hostAndPort = (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    this.token = token;
    this.timeoutMillis = timeoutMillis;
  }

  @Override
  public ApiAnswer call(String call, Map<String, Object> arguments) {
    HttpURLConnection connection;
    try {
      connection = send(call, new LinkedHashMap<>(arguments));
    } catch (ConnectException e) {
      return ApiAnswer.error(
          Exit.UNAVAILABLE, "no agent answers on " + hostAndPort, "see why: echofield doctor");
    } catch (IOException e) {
      return ApiAnswer.error(Exit.UNAVAILABLE, reason(e), nextStep(e));
    }
    try {
      return receive(connection);
    } catch (IOException e) {
      return Boolean.TRUE.equals(arguments.get("dry_run")) || isRepeatable.test(call)
          ? ApiAnswer.error(Exit.UNAVAILABLE, reason(e), nextStep(e))
          : unansweredError(call, reason(e));
    }
  }

  private String reason(IOException e) {
    return e instanceof SocketTimeoutException
        ? "the agent did not answer within " + Spans.exact(timeoutMillis)
        : "the call to the agent failed: " + e.getMessage();
  }

  private static String nextStep(IOException e) {
    return e instanceof SocketTimeoutException
        ? "use a longer --timeout, or check its log"
        : "check its log";
  }

  @Override
  public void close() {
    // Nothing to close: every call has its own connection.
  }

  /** Sends the complete request. Once this returns, the agent may execute it. */
  private HttpURLConnection send(String call, Map<String, Object> arguments) throws IOException {
    URI uri = URI.create("http://" + hostAndPort + ApiServer.PATH + call);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setConnectTimeout(timeoutMillis);
    connection.setReadTimeout(timeoutMillis);
    connection.setRequestMethod("POST");
    connection.setRequestProperty("Authorization", "Bearer " + token);
    connection.setRequestProperty("Content-Type", "application/json");
    Object raw = arguments.remove(ApiServer.RAW_ARGUMENT);
    byte[] body = JSON.std.asBytes(arguments);
    if (raw != null) {
      connection.setRequestProperty(ApiServer.ARGUMENTS_HEADER, new String(body, ISO_8859_1));
      body = raw.toString().getBytes(ISO_8859_1);
    }
    connection.setDoOutput(true);
    connection.setFixedLengthStreamingMode(body.length);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(body);
    }
    return connection;
  }

  private static ApiAnswer receive(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    int exit = connection.getHeaderFieldInt(ApiServer.EXIT_HEADER, Exit.FAILED);
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      String fields = connection.getHeaderField(ApiServer.ANSWER_HEADER);
      if (fields == null) {
        return new ApiAnswer(exit, JSON.std.mapFrom(in));
      }
      byte[] body = in.readAllBytes();
      // Unlike a part of JSON, a part of such a body looks complete.
      if (body.length != connection.getContentLengthLong()) {
        throw new EOFException("its answer is incomplete");
      }
      Map<String, Object> document = JSON.std.mapFrom(fields.getBytes(ISO_8859_1));
      document.put(ApiServer.RAW_ARGUMENT, new String(body, ISO_8859_1));
      return new ApiAnswer(exit, document);
    }
  }

  /**
   * Returns the error for a state-changing call that was sent but got no response.
   *
   * @param reason why there is no answer
   */
  private static ApiAnswer unansweredError(String call, String reason) {
    boolean addsTask = call.equals("task.add");
    ApiAnswer answer =
        ApiAnswer.error(
            Exit.UNAVAILABLE,
            reason
                + (addsTask
                    ? ", but the task may have been added"
                    : ", but the change may have been made"),
            addsTask
                ? "check before you add it again: echofield task list"
                : "check before you repeat the command");
    answer.document().put(Documents.UNANSWERED, true);
    return answer;
  }
}
