package io.echofield.swarmkit.notice.host;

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
  private static final Duration CONNECT_MAX = Duration.ofMillis(ServerProbe.CONNECT_MILLIS_MAX);

  /**
   * Response timeout; HTTP defines none. It is long because gateways, like mail servers, respond
   * only after sending the message.
   */
  private static final Duration ANSWER_MAX = Duration.ofMinutes(5);

  private static final int WORDS_CHARACTERS_MAX = 110;

  /**
   * Statuses with which a proxy reports that a forwarded request timed out; 524 is Cloudflare's.
   */
  private static final Set<Integer> UNANSWERED = Set.of(504, 524);

  /** Transient errors: request timeout and rate limit. */
  private static final Set<Integer> PASSING = Set.of(408, 425, 429);

  private final Tls tls;
  private final ClientProxies proxies;

  // The clients are created lazily, because each starts its own threads.
  private HttpClient direct;
  private HttpClient proxied;
  private ProxyServer proxy;

  WebClient(Tls tls, ClientProxies proxies) {
    this.tls = tls;
    this.proxies = proxies;
  }

  /**
   * Makes a request, and follows no redirect.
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
              .timeout(ANSWER_MAX)
              .method(
                  method,
                  body.isEmpty()
                      ? HttpRequest.BodyPublishers.noBody()
                      : HttpRequest.BodyPublishers.ofString(body));
      headers.forEach(builder::setHeader);
      closeAfterwards(builder);
      request = builder.build();
    } catch (IllegalArgumentException e) {
      // Omit the cause, because its message contains the URL or a header, which may be secret.
      throw new DeliveryException("the address of " + name + " is invalid", true, null);
    }
    HttpResponse<String> answer;
    try {
      answer = send(request);
    } catch (ProxyException e) {
      throw new DeliveryException(
          "cannot reach " + name + ": " + e.getMessage() + "; " + e.next(), e);
    } catch (IOException e) {
      throw failed(e, service);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw DeliveryException.unknown(name + " did not answer in time", e);
    }
    int status = answer.statusCode();
    Optional<LoginPage> login =
        LoginPage.of(status, answer.headers().firstValue("Location"), target.toString());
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
              + host(answer)
              + "; redirects are not followed, so use the new address",
          true,
          null);
    }
    return judged(answer, service, new SecretRedactor(service, headers.values()));
  }

  /**
   * Disables keep-alive. Routers drop idle connections, and a request on one would wait for the
   * whole timeout.
   */
  private static void closeAfterwards(HttpRequest.Builder request) {
    try {
      request.setHeader("Connection", "close");
    } catch (IllegalArgumentException e) {
      // The header stays restricted if an embedding program used the JDK's client before
      // ClientProxies allowed it.
      return;
    }
  }

  /** Returns the status and a short excerpt of a successful response; throws for any other. */
  private static String judged(HttpResponse<String> answer, Address service, SecretRedactor secrets)
      throws DeliveryException {
    int status = answer.statusCode();
    AnswerBody body = new AnswerBody(answer.body());
    String words = secrets.hide(body.reason(), WORDS_CHARACTERS_MAX);
    String rest = words.isEmpty() ? "" : ": " + words;
    String answered = service.name() + " answered " + status;
    if (UNANSWERED.contains(status) && retryAfter(answer, body).isZero()) {
      throw DeliveryException.unknown(answered + rest, null);
    } else if (status >= 400) {
      throw refused(
          answered + rest, status < 500 && !PASSING.contains(status), retryAfter(answer, body));
    } else if (body.isError()) {
      String code =
          body.code()
              .map(each -> "error " + secrets.hide(each, WORDS_CHARACTERS_MAX))
              .orElse("an error");
      throw refused(answered + " with " + code + rest, !body.isPassing(), retryAfter(answer, body));
    } else if (body.isUptimeKuma()) {
      throw new DeliveryException(
          answered + " with the dashboard of Uptime Kuma; write the URL of a push monitor",
          true,
          null);
    } else if (body.isPage() && service.service() != Address.Service.WEBHOOK) {
      throw new DeliveryException(
          answered + " with a web page; check the host, and whether this network asks for a login",
          null);
    }
    return "answered " + status + rest;
  }

  private static Duration retryAfter(HttpResponse<?> answer, AnswerBody body) {
    return Collections.max(
        List.of(RetryAfter.of(answer.headers(), Instant.now()), body.retryAfter()));
  }

  private static DeliveryException refused(String message, boolean lasting, Duration retryAfter) {
    long seconds = retryAfter.toSeconds();
    String time = seconds < 120 ? seconds + " s" : retryAfter.toMinutes() + " min";
    return retryAfter.isZero()
        ? new DeliveryException(message, lasting, null)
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
    AtomicInteger said = new AtomicInteger();
    try {
      Optional<ProxyServer> by = proxies.find(target);
      if (by.isEmpty()) {
        return direct().send(request, info -> new TruncatedBody());
      }
      HttpRequest.Builder withLogin = HttpRequest.newBuilder(request, (name, value) -> true);
      ClientProxies.login(by.get(), withLogin);
      HttpResponse<String> answer =
          proxied(by.get())
              .send(
                  withLogin.build(),
                  info -> {
                    said.set(info.statusCode());
                    return new TruncatedBody();
                  });
      int status = answer.statusCode();
      Optional<ProxyException> refused = proxies.refusalBy(target, status);
      if (refused.isEmpty()
          || (refused.get().isOnlyWay() && status != ClientProxies.LOGIN_WANTED)) {
        return answer; // The response may contain the service's own explanation.
      }
      refusal = refused.get();
    } catch (ProxyException e) {
      refusal = e;
    } catch (IOException e) {
      refusal =
          proxies
              .refusal(target, e)
              .or(() -> proxies.refusalBy(target, said.get()))
              .orElseThrow(() -> e);
    }
    if (refusal.isOnlyWay()) {
      throw refusal;
    }
    try {
      return direct().send(request, info -> new TruncatedBody());
    } catch (IOException e) {
      throw refusal.orDirectly(e);
    }
  }

  private synchronized HttpClient direct() throws IOException {
    if (direct == null) {
      direct = builder().build();
    }
    return direct;
  }

  private synchronized HttpClient proxied(ProxyServer by) throws IOException {
    if (!by.equals(proxy)) {
      HttpClient.Builder builder = builder();
      ClientProxies.use(by, builder);
      proxied = builder.build();
      proxy = by;
    }
    return proxied;
  }

  private HttpClient.Builder builder() throws IOException {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .followRedirects(HttpClient.Redirect.NEVER)
        .connectTimeout(CONNECT_MAX)
        .sslContext(tls.context());
  }

  /** Returns the origin of a redirect's target. */
  private static String host(HttpResponse<?> answer) {
    try {
      URI target = answer.uri().resolve(answer.headers().firstValue("Location").orElse(""));
      String port = target.getPort() < 0 ? "" : ":" + target.getPort();
      return target.getHost() == null
          ? "nowhere"
          : target.getScheme() + "://" + target.getHost() + port;
    } catch (IllegalArgumentException e) {
      return "nowhere";
    }
  }

  private static DeliveryException failed(IOException e, Address service) {
    String name = service.name();
    if (e instanceof HttpConnectTimeoutException) {
      return new DeliveryException(
          "no connection to " + name + " within " + CONNECT_MAX.toSeconds() + " s", e);
    } else if (e instanceof HttpTimeoutException) {
      return DeliveryException.unknown(
          name + " did not answer within " + ANSWER_MAX.toMinutes() + " min", e);
    }
    String reason = ServerProbe.reason(e, service);
    if (ExceptionCauses.has(e, ConnectException.class)
        || ExceptionCauses.has(e, SSLHandshakeException.class)) {
      return new DeliveryException(reason, e); // The failure occurred before the request was sent.
    }
    return DeliveryException.unknown(reason, e);
  }
}
