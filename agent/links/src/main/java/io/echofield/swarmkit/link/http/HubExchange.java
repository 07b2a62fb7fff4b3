package io.echofield.swarmkit.link.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.net.httpserver.HttpExchange;
import io.echofield.swarmkit.link.http.HttpWire.Content;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** Reads one call to a hub and writes its answer. Thread-safe. */
final class HubExchange {
  static final int BUFFER_BYTES = 16_384;
  private static final int OK = 200;

  // Set at construction.
  private final HttpExchange exchange;
  private final Optional<String> header;

  @GuardedBy("this")
  private boolean headersSent;

  @GuardedBy("this")
  private boolean closed;

  HubExchange(HttpExchange exchange) {
    this.exchange = exchange;
    this.header = Optional.ofNullable(exchange.getRequestHeaders().getFirst(HttpWire.HEADER));
  }

  /**
   * Returns the request, from the header if the caller sent it there to save traffic, otherwise
   * from the body.
   */
  DataInputStream requestStream() throws IOException {
    return header.isPresent()
        ? HttpWire.ofHeader(header.get())
        : new DataInputStream(new BufferedInputStream(exchange.getRequestBody(), BUFFER_BYTES));
  }

  /**
   * Sends a zero byte, which callers skip before the answer. It shows proxies on the way that the
   * connection is alive.
   */
  synchronized void sendKeepAlive() {
    if (closed) {
      return;
    }
    try {
      if (!headersSent) {
        headersSent = true;
        exchange.sendResponseHeaders(OK, 0); // Length 0 selects chunked encoding.
      }
      OutputStream body = exchange.getResponseBody();
      body.write(0);
      body.flush();
    } catch (IOException e) {
      closed = true; // The caller has disconnected and will retry.
      exchange.close();
    }
  }

  /** Sends a response of the given size and closes the exchange. */
  synchronized void send(int size, Content answer) throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try {
      if (!headersSent && header.isPresent() && size <= HttpWire.HEADER_BYTES_MAX) {
        exchange.getResponseHeaders().set(HttpWire.HEADER, HttpWire.toHeader(answer));
        exchange.sendResponseHeaders(OK, -1); // Length -1 means that there is no body.
        return;
      }
      if (!headersSent) {
        exchange.sendResponseHeaders(OK, size);
      }
      DataOutputStream out =
          new DataOutputStream(new BufferedOutputStream(exchange.getResponseBody(), BUFFER_BYTES));
      answer.write(out);
      out.flush();
    } finally {
      exchange.close();
    }
  }

  void send(byte[] answer) throws IOException {
    send(answer.length, out -> out.write(answer));
  }

  /** Ends the call, even while its answer is being sent. */
  void close() {
    exchange.close();
  }
}
