package io.echofield.swarmkit.link.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.link.Traffic;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.ResponseInfo;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Counts the bytes of HTTP calls. The JDK's client hides its connections, so header sizes are
 * computed from their strings. Thread-safe.
 */
final class CallMeter {
  /** Size of {@code HTTP/1.1 200 OK} and the empty line after the headers. */
  private static final int RESPONSE_OVERHEAD_BYTES = 19;

  /** Fixed size of a request line, its line breaks and the headers that the client adds. */
  private static final int REQUEST_OVERHEAD_BYTES =
      "POST  HTTP/1.1Host: Content-Length: 0".length() + 8;

  private final Traffic traffic;
  private final boolean tls;

  // Guarded by this. Used to estimate the number of connections without TLS.
  @GuardedBy("this")
  private int connections;

  @GuardedBy("this")
  private int activeCalls;

  CallMeter(Traffic traffic, boolean tls) {
    this.traffic = traffic;
    this.tls = tls;
  }

  Traffic traffic() {
    return traffic;
  }

  void onRequest(HttpRequest request, int bodyBytes) {
    synchronized (this) {
      if (++activeCalls > connections) {
        connections = activeCalls;
        if (!tls) {
          traffic.recordConnection(false);
        }
      }
    }
    String path = request.uri().getRawPath();
    String host = request.uri().getRawAuthority();
    traffic.recordWrite(
        REQUEST_OVERHEAD_BYTES + path.length() + host.length() + bytes(request.headers()));
    if (bodyBytes > 0) {
      traffic.recordWrite(bodyBytes);
    }
  }

  void onResponse(ResponseInfo head) {
    traffic.recordRead(RESPONSE_OVERHEAD_BYTES + bytes(head.headers()));
  }

  /** Records the end of a call; {@code reusable} is whether the connection can be reused. */
  synchronized void onCallEnd(boolean reusable) {
    activeCalls--;
    connections -= reusable ? 0 : 1;
  }

  private static int bytes(HttpHeaders headers) {
    return headers.map().entrySet().stream()
        .flatMap(header ->
            header.getValue().stream().map(value -> header.getKey().length() + value.length()))
        .mapToInt(length -> length + 4)
        .sum();
  }

  /** Wraps an SSL context so that it counts new connections. */
  SSLContext countingContext(SSLContext context) {
    return new SSLContext(
        new CountingContextSpi(context), context.getProvider(), context.getProtocol()) {};
  }

  private final class CountingContextSpi extends SSLContextSpi {
    private final SSLContext context;

    CountingContextSpi(SSLContext context) {
      this.context = context;
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      traffic.recordConnection(true);
      return context.createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      traffic.recordConnection(true);
      return context.createSSLEngine(host, port);
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
      throw new IllegalStateException("the context is in use");
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      return context.getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
      return context.getSupportedSSLParameters();
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return context.getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return context.getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return context.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return context.getClientSessionContext();
    }
  }
}
