package io.echofield.swarmkit.link.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.http.HttpFault.CallException;
import io.echofield.swarmkit.link.http.HttpFrame.MalformedException;
import io.echofield.swarmkit.link.http.HttpWire.Code;
import io.echofield.swarmkit.link.proxy.ClientProxies;
import io.echofield.swarmkit.link.proxy.ProxyException;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import io.echofield.swarmkit.machine.network.Sockets;
import io.echofield.swarmkit.web.HttpText;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Makes the HTTP calls of one link. Thread-safe. */
final class HttpClientCalls {
  /** The timeout for a connection and its TLS handshake on a fast link. */
  private static final Duration DEFAULT_DIAL_TIMEOUT = Duration.ofSeconds(5);

  /** Time allowed per response byte on a slow link, which corresponds to 800 bit/s. */
  private static final long SLOW_MILLIS_PER_BYTE = 10;

  /**
   * Idle timeout of pooled connections. It is shorter than the hub's, so that the hub does not
   * close a connection just as it is reused.
   */
  private static final int IDLE_SECONDS_MAX = HubHttpHandler.IDLE_SECONDS_MAX - 30;

  private static final int OK = 200;
  private static final String CONTENT_TYPE = "application/octet-stream";

  /** Maximum number of bytes read from a response that does not come from a hub. */
  private static final int ERROR_BODY_BYTES_MAX = 4_096;

  static {
    // A metered link alternates between two connections, each idle for minutes. Newer JDKs would
    // close them after 30 s.
    System.getProperties()
        .putIfAbsent("jdk.httpclient.keepalive.timeout", String.valueOf(IDLE_SECONDS_MAX));
  }

  private final HttpLinkSettings settings;
  private final URI target;
  private final CallMeter meter;
  private final LineSpeed speed;
  private final ClientProxies proxies;

  // Each client starts threads, so clients are replaced only when one of these fields changes.
  private Optional<SSLContext> sslContext = Optional.empty();
  private volatile Optional<ProxyServer> proxy = Optional.empty();

  @GuardedBy("this")
  private final Map<Duration, HttpClient> clientsByDialTimeout = new HashMap<>();

  @GuardedBy("this")
  private Duration dialTimeout = DEFAULT_DIAL_TIMEOUT;

  private volatile Socket probeSocket;

  /**
   * Whether short calls are sent in a header, which the hub must support and proxies must forward.
   */
  private volatile HeaderSupport headerSupport = HeaderSupport.UNKNOWN;

  private enum HeaderSupport {
    UNKNOWN,
    USED,
    REMOVED
  }

  HttpClientCalls(HttpLinkSettings settings, Traffic traffic, LineSpeed speed) {
    this.speed = speed;
    this.settings = settings;
    this.meter = new CallMeter(traffic, settings.tls().isPresent());
    this.target = URI.create(settings.address() + HttpHub.PATH);
    this.proxies = new ClientProxies(settings.proxies());
  }

  /**
   * Replaces the client if the trusted certificates or the proxy have changed. Called before each
   * connection.
   */
  synchronized void refreshClients() throws CallException {
    try {
      Optional<ProxyServer> currentProxy = findProxy();
      Optional<SSLContext> now = Optional.empty();
      if (settings.tls().isPresent()) {
        now = Optional.of(settings.tls().get().context());
      }
      if (!now.equals(sslContext) || !currentProxy.equals(proxy)) {
        clientsByDialTimeout.clear();
        sslContext = now;
        proxy = currentProxy;
      }
    } catch (ProxyException e) {
      throw new CallException(fault(e), 0);
    } catch (IOException e) {
      throw new CallException(HttpFault.ofCall(e, settings.address().toString(), ""), 0);
    }
  }

  private HttpClient newClient(Duration connectTimeout) {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(connectTimeout)
            .proxy(HttpClient.Builder.NO_PROXY);
    proxy.ifPresent(any -> ClientProxies.configure(any, builder));
    sslContext.map(meter::countingContext).ifPresent(builder::sslContext);
    return builder.build();
  }

  /** Sets whether new connections may take longer than {@link #DEFAULT_DIAL_TIMEOUT}. */
  synchronized void allowSlowDial(boolean allowed) {
    dialTimeout = allowed ? Duration.ofMillis(LineSpeed.LOGIN_MILLIS_MAX) : DEFAULT_DIAL_TIMEOUT;
  }

  /**
   * Sets the connect timeout to twice the duration of the first connect, but at least {@link
   * #DEFAULT_DIAL_TIMEOUT}.
   */
  synchronized void adaptDialTimeout(long firstMillis) {
    // Round up coarsely, because each distinct timeout needs its own client.
    dialTimeout =
        DEFAULT_DIAL_TIMEOUT.multipliedBy(1 + 2 * firstMillis / DEFAULT_DIAL_TIMEOUT.toMillis());
  }

  /**
   * Times a bare TCP connection to the hub or its proxy, which the JDK's client cannot report. This
   * lets the link use long timeouts only for a reachable server.
   *
   * @return whether the connection succeeded
   */
  boolean probe() {
    int defaultPort = settings.tls().isPresent() ? 443 : 80;
    InetSocketAddress address =
        new InetSocketAddress(
            proxy.map(ProxyServer::host).orElse(target.getHost()),
            proxy
                .map(ProxyServer::port)
                .orElse(target.getPort() < 0 ? defaultPort : target.getPort()));
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      probeSocket = socket;
      long startMillis = LinkThread.monoMillis();
      socket.connect(address, speed.dialTimeoutMillis(DEFAULT_DIAL_TIMEOUT.toMillis()));
      speed.onDialFinished(LinkThread.monoMillis() - startMillis);
      return true;
    } catch (IOException e) {
      return false; // The HTTP call that follows reports the reason.
    }
  }

  /** Aborts a running {@link #probe}. */
  void abortProbe() {
    Sockets.close(probeSocket);
  }

  /** Enables sending short messages in an HTTP header, which saves one packet per call. */
  void enableHeaderCalls() {
    headerSupport = headerSupport == HeaderSupport.UNKNOWN ? HeaderSupport.USED : headerSupport;
  }

  /**
   * Calls the hub.
   *
   * @param answerBytesMax maximum size of the response; a longer one is an error
   * @return a cancellable call that yields the response after its result code, or fails with a
   *     {@link CallException}
   */
  PendingCall call(byte[] body, Duration timeout, int answerBytesMax) {
    boolean inHeader =
        headerSupport == HeaderSupport.USED && body.length <= HttpWire.HEADER_BYTES_MAX;
    HttpRequest.Builder request = HttpRequest.newBuilder(target).timeout(timeout);
    if (inHeader) {
      request
          .header(HttpWire.HEADER, HttpWire.toHeader(out -> out.write(body)))
          .POST(HttpRequest.BodyPublishers.noBody());
    } else {
      request
          .header("Content-Type", CONTENT_TYPE)
          .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    }
    return send(request, inHeader ? 0 : body.length, timeout, answerBytesMax);
  }

  /**
   * Like {@link #call}, but encodes each frame only when the connection is ready for it. Copies of
   * a whole large body would outlive the young generation, and cause full collections.
   */
  PendingCall stream(
      byte[] head, OutboundFrames.Batch batch, Duration timeout, int answerBytesMax) {
    int bytes = head.length + batch.size();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(target)
            .timeout(timeout)
            .header("Content-Type", CONTENT_TYPE)
            .POST(
                HttpRequest.BodyPublishers.fromPublisher(
                    HttpRequest.BodyPublishers.ofByteArrays(() ->
                        Stream.concat(
                                Stream.of(head), batch.frames().stream().map(HttpWire::encode))
                            .iterator()),
                    bytes));
    return send(request, bytes, timeout, answerBytesMax);
  }

  /** Sends a request; {@code bodyBytes} is 0 if its message is in a header. */
  private PendingCall send(
      HttpRequest.Builder request, int bodyBytes, Duration timeout, int answerBytesMax) {
    if (settings.tariff().isPresent() || speed.isSlow()) {
      // This saves bytes over the JDK's default User-Agent.
      request.header("User-Agent", "echofield");
    }
    settings
        .account()
        .ifPresent(account -> request.header("Authorization", basicAuthorization(account)));
    proxy.ifPresent(any -> ClientProxies.addCredentials(any, request));
    CompletableFuture<HttpResponse<InputStream>> responseFuture;
    AtomicLong headNanos = new AtomicLong();
    AtomicInteger status = new AtomicInteger();
    HttpRequest built = request.build();
    meter.onRequest(built, bodyBytes);
    synchronized (this) {
      responseFuture =
          clientsByDialTimeout
              .computeIfAbsent(dialTimeout, this::newClient)
              .sendAsync(
                  built,
                  head -> {
                    meter.onResponse(head);
                    status.set(head.statusCode());
                    headNanos.set(System.nanoTime());
                    return new LimitedBody(
                        head.statusCode() == OK ? answerBytesMax : ERROR_BODY_BYTES_MAX,
                        meter.traffic(),
                        () -> headNanos.set(System.nanoTime()));
                  });
    }
    long bodyMillis =
        speed.isSlow() ? SLOW_MILLIS_PER_BYTE * Math.min(answerBytesMax, HttpFrame.BYTES_MAX) : 0;
    CompletableFuture<DataInputStream> answer =
        responseFuture
            .orTimeout(timeout.toMillis() + 1_000 + bodyMillis, TimeUnit.MILLISECONDS)
            .handle((response, failure) -> {
              meter.onCallEnd(failure == null);
              if (failure != null) {
                var _ = responseFuture.cancel(true);
                throw new CompletionException(toCallException(failure, status.get()));
              }
              headNanos.set(System.nanoTime() - headNanos.get());
              return read(response, bodyBytes == 0);
            });
    return new PendingCall(responseFuture, answer, headNanos);
  }

  /**
   * An HTTP call in progress.
   *
   * @param bodyNanos time between the first and the last byte of the answer, once it is complete
   */
  record PendingCall(
      CompletableFuture<HttpResponse<InputStream>> responseFuture,
      CompletableFuture<DataInputStream> answer,
      AtomicLong bodyNanos) {
    boolean isDone() {
      return answer.isDone();
    }

    /** Returns the answer of a completed call. It is in memory, and can be read once. */
    DataInputStream result() throws CallException {
      try {
        return answer.join();
      } catch (CompletionException e) {
        if (e.getCause() instanceof CallException known) {
          throw known;
        }
        throw new CallException(HttpFault.temporary("the call failed: " + e.getCause(), ""), 0);
      }
    }

    void cancel() {
      var _ = responseFuture.cancel(true);
    }
  }

  private DataInputStream read(HttpResponse<InputStream> response, boolean inHeader) {
    String address = settings.address().toString();
    int status = response.statusCode();
    if (status != OK) {
      throw new CompletionException(
          new CallException(
              proxies
                  .refusalForStatus(target, status)
                  .map(HttpClientCalls::fault)
                  .orElseGet(() ->
                      HttpFault.ofStatus(
                          status, response.headers().firstValue("Location"), address)),
              status));
    }
    Optional<String> header = response.headers().firstValue(HttpWire.HEADER);
    try {
      DataInputStream in =
          header.isPresent()
              ? HttpWire.ofHeader(header.get())
              : new DataInputStream(response.body());
      Code code = HttpWire.code(in);
      if (code == Code.MALFORMED && inHeader) {
        throw new MalformedException("the header is missing");
      }
      if (code != Code.DONE) {
        throw new CompletionException(new CallException(HttpFault.ofCode(code, address), OK));
      }
      return in;
    } catch (IOException e) {
      if (inHeader) {
        headerSupport =
            HeaderSupport.REMOVED; // A proxy stripped the header, or the hub was downgraded.
        throw new CompletionException(new CallException(HttpFault.ofCall(e, address, ""), 0, e));
      }
      throw new CompletionException(
          new CallException(
              HttpFault.ofCall(new MalformedException("is it a web page?"), address, ""), OK));
    }
  }

  /**
   * Converts a failure to a CallException; {@code status} is that of a partly received response, or
   * 0.
   */
  private CallException toCallException(Throwable failure, int status) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return new CallException(
        proxies
            .refusal(target, cause)
            .or(() -> proxies.refusalForStatus(target, status))
            .map(HttpClientCalls::fault)
            .orElseGet(
                () -> HttpFault.ofCall(cause, settings.address().toString(), proxyAddress())),
        0,
        cause);
  }

  /**
   * Returns the proxy to use. An unusable proxy from the environment is ignored, because earlier
   * releases connected directly in that case and links may depend on it.
   */
  private Optional<ProxyServer> findProxy() throws ProxyException {
    try {
      return proxies.find(target);
    } catch (ProxyException e) {
      if (e.isProxyRequired()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns the proxy in use; empty if there is none. */
  private String proxyAddress() {
    try {
      return proxies.find(target).map(ProxyServer::address).orElse("");
    } catch (ProxyException e) {
      return "";
    }
  }

  private static HttpFault fault(ProxyException e) {
    return new HttpFault(e.getMessage(), e.advice(), e.isPermanent());
  }

  private static String basicAuthorization(HttpLinkSettings.Account account) {
    return HttpText.basicAuth(account.userName(), new String(account.password().get()));
  }
}
