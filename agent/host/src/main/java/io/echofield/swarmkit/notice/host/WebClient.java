package io.echofield.swarmkit.notice.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.link.proxy.ClientProxies;
import io.echofield.swarmkit.link.proxy.ProxyException;
import io.echofield.swarmkit.link.proxy.ProxyServer;
import io.echofield.swarmkit.link.tls.Tls;
import io.echofield.swarmkit.machine.ExceptionCauses;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.web.LoginPage;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLHandshakeException;

/** Calls web services. Thread-safe. */
final class WebClient {
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(ServerProbe.CONNECT_MILLIS_MAX);

  /**
   * Response timeout; HTTP defines none. It is long because gateways, like mail servers, respond
   * only after sending the message.
   */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(5);

  private static final int EXCERPT_CHARACTERS_MAX = 110;

  /**
   * Statuses with which a proxy reports that a forwarded request timed out; 524 is Cloudflare's.
   */
  private static final Set<Integer> GATEWAY_TIMEOUT_STATUSES = Set.of(504, 524);

  /** Transient errors: request timeout and rate limit. */
  private static final Set<Integer> TRANSIENT_STATUSES = Set.of(408, 425, 429);

  private final Tls tls;
  private final ClientProxies proxies;

  // The clients are created lazily, because each starts its own threads.
  @GuardedBy("this")
  private HttpClient directClient;

  @GuardedBy("this")
  private HttpClient proxiedClient;

  @GuardedBy("this")
  private ProxyServer proxy;

  WebClient(Tls tls, ClientProxies proxies) {
    this.tls = tls;
    this.proxies = proxies;
  }

  /**
   * Sends a request without following redirects.
   *
   * @param service the service, whose name is used in all messages
   * @param body the request body, or empty for none
   * @return the status and a short excerpt of the response
   * @throws DeliveryException if the request fails or the response reports an error
   */
  String call(Address service, URI target, String method, Map<String, String> headers, String body)
      throws DeliveryException {
    String name = service.name();
    HttpRequest request;
    try {
      HttpRequest.Builder builder =
          HttpRequest.newBuilder(target)
              .timeout(RESPONSE_TIMEOUT)
              .method(
                  method,
                  body.isEmpty()
                      ? HttpRequest.BodyPublishers.noBody()
                      : HttpRequest.BodyPublishers.ofString(body));
      headers.forEach(builder::setHeader);
      disableKeepAlive(builder);
      request = builder.build();
    } catch (IllegalArgumentException e) {
      // Omit the cause, because its message contains the URL or a header, which may be secret.
      throw new DeliveryException("the address of " + name + " is invalid", true, null);
    }
    HttpResponse<String> response;
    try {
      response = send(request);
    } catch (ProxyException e) {
      throw new DeliveryException(
          "cannot reach " + name + ": " + e.getMessage() + "; " + e.advice(), e);
    } catch (IOException e) {
      throw toDeliveryException(e, service);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DeliveryException.unknown(name + " did not answer in time", e);
    }
    int status = response.statusCode();
    Optional<LoginPage> login =
        LoginPage.of(status, response.headers().firstValue("Location"), target.toString());
    if (login.isPresent()) {
      // A captive portal is a temporary failure. Show only its site, because the path may contain
      // secrets.
      throw new DeliveryException(
          LoginPage.REASON
              + " and does not let this node through to "
              + name
              + "; open "
              + login.get().site()
              + " in a browser",
          null);
    } else if (status >= 300 && status < 400) {
      throw new DeliveryException(
          name
              + " redirects to "
              + redirectOrigin(response)
              + "; redirects are not followed, so use the new address",
          true,
          null);
    }
    return checkResponse(response, service, new SecretRedactor(service, headers.values()));
  }

  /**
   * Disables keep-alive. Routers drop idle connections, and a request on one would wait for the
   * whole timeout.
   */
  private static void disableKeepAlive(HttpRequest.Builder request) {
    try {
      request.setHeader("Connection", "close");
    } catch (IllegalArgumentException e) {
      // The header stays restricted if an embedding program used the JDK's client before
      // ClientProxies allowed it.
      return;
    }
  }

  /** Returns the status and a short excerpt of a successful response; throws for any other. */
  private static String checkResponse(
      HttpResponse<String> response, Address service, SecretRedactor secrets)
      throws DeliveryException {
    int status = response.statusCode();
    AnswerBody body = new AnswerBody(response.body());
    String excerpt = secrets.redact(body.reason(), EXCERPT_CHARACTERS_MAX);
    String rest = excerpt.isEmpty() ? "" : ": " + excerpt;
    String answered = service.name() + " answered " + status;
    if (GATEWAY_TIMEOUT_STATUSES.contains(status) && retryAfter(response, body).isZero()) {
      throw DeliveryException.unknown(answered + rest, null);
    } else if (status >= 400) {
      throw rejection(
          answered + rest,
          status < 500 && !TRANSIENT_STATUSES.contains(status),
          retryAfter(response, body));
    } else if (body.isError()) {
      String code =
          body.code()
              .map(each -> "error " + secrets.redact(each, EXCERPT_CHARACTERS_MAX))
              .orElse("an error");
      throw rejection(
          answered + " with " + code + rest, !body.isTransient(), retryAfter(response, body));
    } else if (body.isUptimeKuma()) {
      throw new DeliveryException(
          answered + " with the dashboard of Uptime Kuma; write the URL of a push monitor",
          true,
          null);
    } else if (body.isHtml() && service.service() != Address.Service.WEBHOOK) {
      throw new DeliveryException(
          answered + " with a web page; check the host, and whether this network asks for a login",
          null);
    }
    return "answered " + status + rest;
  }

  private static Duration retryAfter(HttpResponse<?> response, AnswerBody body) {
    return Collections.max(
        List.of(RetryAfter.of(response.headers(), Instant.now()), body.retryAfter()));
  }

  private static DeliveryException rejection(
      String message, boolean permanent, Duration retryAfter) {
    long seconds = retryAfter.toSeconds();
    String time = seconds < 120 ? seconds + " s" : retryAfter.toMinutes() + " min";
    return retryAfter.isZero()
        ? new DeliveryException(message, permanent, null)
        : DeliveryException.busy(message + "; it asked to wait " + time, retryAfter);
  }

  /**
   * Sends a request through the proxy, if any. Falls back to a direct connection if a proxy from
   * the environment fails.
   */
  private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
    URI target = request.uri();
    ProxyException refusal;
    // Keeps the status even if the rest of the response is lost.
    AtomicInteger receivedStatus = new AtomicInteger();
    try {
      Optional<ProxyServer> selectedProxy = proxies.find(target);
      if (selectedProxy.isEmpty()) {
        return directClient().send(request, info -> new TruncatedBody());
      }
      HttpRequest.Builder withLogin = HttpRequest.newBuilder(request, (name, value) -> true);
      ClientProxies.addCredentials(selectedProxy.get(), withLogin);
      HttpResponse<String> response =
          proxiedClient(selectedProxy.get())
              .send(
                  withLogin.build(),
                  info -> {
                    receivedStatus.set(info.statusCode());
                    return new TruncatedBody();
                  });
      int status = response.statusCode();
      Optional<ProxyException> refused = proxies.refusalForStatus(target, status);
      if (refused.isEmpty()
          || (refused.get().isProxyRequired() && status != ClientProxies.PROXY_AUTH_REQUIRED)) {
        return response; // The response may contain the service's own explanation.
      }
      refusal = refused.get();
    } catch (ProxyException e) {
      refusal = e;
    } catch (IOException e) {
      refusal =
          proxies
              .refusal(target, e)
              .or(() -> proxies.refusalForStatus(target, receivedStatus.get()))
              .orElseThrow(() -> e);
    }
    if (refusal.isProxyRequired()) {
      throw refusal;
    }
    try {
      return directClient().send(request, info -> new TruncatedBody());
    } catch (IOException e) {
      throw refusal.afterDirectFailure(e);
    }
  }

  private synchronized HttpClient directClient() throws IOException {
    if (directClient == null) {
      directClient = builder().build();
    }
    return directClient;
  }

  private synchronized HttpClient proxiedClient(ProxyServer selectedProxy) throws IOException {
    if (!selectedProxy.equals(proxy)) {
      HttpClient.Builder builder = builder();
      ClientProxies.configure(selectedProxy, builder);
      proxiedClient = builder.build();
      proxy = selectedProxy;
    }
    return proxiedClient;
  }

  private HttpClient.Builder builder() throws IOException {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .followRedirects(HttpClient.Redirect.NEVER)
        .connectTimeout(CONNECT_TIMEOUT)
        .sslContext(tls.context());
  }

  /** Returns the origin of a redirect's target. */
  private static String redirectOrigin(HttpResponse<?> response) {
    try {
      URI target = response.uri().resolve(response.headers().firstValue("Location").orElse(""));
      String port = target.getPort() < 0 ? "" : ":" + target.getPort();
      return target.getHost() == null
          ? "nowhere"
          : target.getScheme() + "://" + target.getHost() + port;
    } catch (IllegalArgumentException e) {
      return "nowhere";
    }
  }

  private static DeliveryException toDeliveryException(IOException e, Address service) {
    String name = service.name();
    if (e instanceof HttpConnectTimeoutException) {
      return new DeliveryException(
          "no connection to " + name + " within " + CONNECT_TIMEOUT.toSeconds() + " s", e);
    } else if (e instanceof HttpTimeoutException) {
      return DeliveryException.unknown(
          name + " did not answer within " + RESPONSE_TIMEOUT.toMinutes() + " min", e);
    }
    String reason = ServerProbe.reason(e, service);
    if (ExceptionCauses.has(e, ConnectException.class)
        || ExceptionCauses.has(e, SSLHandshakeException.class)) {
      return new DeliveryException(reason, e); // The failure occurred before the request was sent.
    }
    return DeliveryException.unknown(reason, e);
  }
}
