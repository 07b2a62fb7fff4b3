package io.echofield.swarmkit.feature.dashboard;

import com.sun.net.httpserver.HttpExchange;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.CallBody;
import io.echofield.swarmkit.web.CallThreads;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles {@code POST /act/CALL}: logs browsers in and out, and makes their calls. */
final class OperatorHandler {
  private static final Logger LOG = LoggerFactory.getLogger(OperatorHandler.class);

  static final String PATH = "/act/";

  private static final int BODY_BYTES_MAX = 65_536;
  private static final String LOGIN_COMMAND = "echofield open --operator";

  private final BrowserLogins logins;
  private final Supplier<ReaderKey> key;
  private final OperatorRequests calls;

  OperatorHandler(BrowserLogins logins, Supplier<ReaderKey> key, OperatorRequests calls) {
    this.logins = logins;
    this.key = key;
    this.calls = calls;
  }

  Optional<BrowserLogins.Login> loginOf(HttpExchange exchange) {
    return BrowserSecrets.fromHeaders(exchange).flatMap(logins::findByToken);
  }

  void handle(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    String call = exchange.getRequestURI().getPath().substring(PATH.length());
    Optional<String> fault = RequestOrigin.refusalReason(exchange);
    Optional<BrowserLogins.Login> login = CallThreads.runUninterrupted(() -> loginOf(exchange));
    if (fault.isPresent()) {
      DashboardHandler.refuse(exchange, 403, fault.get(), "");
    } else if (call.equals("remember")) {
      DashboardHandler.respond(exchange, call, () -> remember(exchange));
    } else if (login.isEmpty() && !call.equals("login")) {
      DashboardHandler.refuse(exchange, 401, "this browser is not logged in", LOGIN_COMMAND);
    } else {
      byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
      if (body.length > BODY_BYTES_MAX) {
        DashboardHandler.refuse(exchange, 413, "the request is too long", "");
        return;
      }
      String request = String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
      DashboardHandler.respond(exchange, call, () -> dispatch(call, login, body, request));
    }
  }

  /** Keeps a browser's key and login in cookies, and returns them. */
  private ApiAnswer remember(HttpExchange exchange) {
    Optional<String> token =
        BrowserSecrets.renewCookie(exchange, "login", text -> logins.findByToken(text).isPresent());
    return Documents.of("page.remember")
        .with("key", BrowserSecrets.renewCookie(exchange, "key", key.get()::matches))
        .with("name", token.flatMap(logins::findByToken).map(BrowserLogins.Login::name))
        .with("token", token)
        .ok();
  }

  private ApiAnswer dispatch(
      String call, Optional<BrowserLogins.Login> login, byte[] body, String request) {
    Map<String, Object> arguments = CallBody.parseObject(body);
    if (call.equals("login")) {
      return logIn(String.valueOf(arguments.get("code")), login);
    } else if (call.equals("logout")) {
      revoke(login.orElseThrow());
      return Documents.of("page.logout").ok();
    }
    return calls.call(login.orElseThrow(), call, arguments, request);
  }

  /**
   * Logs a browser in and revokes {@code previousLogin}, whose token the browser is about to
   * discard.
   */
  private ApiAnswer logIn(String code, Optional<BrowserLogins.Login> previousLogin) {
    Optional<BrowserLogins.Grant> granted = logins.logIn(code);
    if (granted.isEmpty()) {
      return ApiAnswer.error(
          Exit.DENIED, "this login link was used, or has expired", LOGIN_COMMAND);
    }
    previousLogin.ifPresent(this::revoke);
    BrowserLogins.Login login = granted.get().login();
    LOG.info("page=login login=\"{}\" id={}", login.name(), login.id());
    return Documents.of("page.login")
        .with("name", login.name())
        .with("token", granted.get().token())
        .ok();
  }

  private void revoke(BrowserLogins.Login login) {
    var _ = logins.revoke(Optional.of(login.id()));
    LOG.info("page=logout login=\"{}\" id={}", login.name(), login.id());
  }
}
