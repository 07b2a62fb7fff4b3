package io.echofield.swarmkit.feature.dashboard;

import com.sun.net.httpserver.HttpExchange;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.CallBody;
import io.echofield.swarmkit.web.CallThreads;
import java.io.IOException;
import java.util.List;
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
  private static final String LOG_IN = "echofield open --operator";

  private final BrowserLogins logins;
  private final Supplier<ReaderKey> key;
  private final OperatorRequests calls;

  OperatorHandler(BrowserLogins logins, Supplier<ReaderKey> key, OperatorRequests calls) {
    this.logins = logins;
    this.key = key;
    this.calls = calls;
  }

  Optional<BrowserLogins.Login> loginOf(HttpExchange exchange) {
    return BrowserSecrets.sent(exchange).flatMap(logins::of);
  }

  void handle(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    String call = exchange.getRequestURI().getPath().substring(PATH.length());
    Optional<String> fault = RequestOrigin.fault(exchange);
    Optional<BrowserLogins.Login> login = CallThreads.work(() -> loginOf(exchange));
    if (fault.isPresent()) {
      DashboardHandler.refuse(exchange, 403, fault.get(), "");
    } else if (call.equals("remember")) {
      DashboardHandler.respond(exchange, call, () -> remember(exchange));
    } else if (login.isEmpty() && !call.equals("login")) {
      DashboardHandler.refuse(exchange, 401, "this browser is not logged in", LOG_IN);
    } else {
      byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
      if (body.length > BODY_BYTES_MAX) {
        DashboardHandler.refuse(exchange, 413, "the request is too long", "");
        return;
      }
      String request = String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
      DashboardHandler.respond(exchange, call, () -> answer(call, login, body, request));
    }
  }

  /** Keeps a browser's key and login in cookies, and returns them. */
  private ApiAnswer remember(HttpExchange exchange) {
    Optional<String> token =
        BrowserSecrets.keep(exchange, "login", text -> logins.of(text).isPresent());
    return Documents.of("page.remember")
        .with("key", BrowserSecrets.keep(exchange, "key", key.get()::matches))
        .with("name", token.flatMap(logins::of).map(BrowserLogins.Login::name))
        .with("token", token)
        .ok();
  }

  private ApiAnswer answer(
      String call, Optional<BrowserLogins.Login> login, byte[] body, String request) {
    Map<String, Object> arguments = CallBody.parseObject(body);
    if (call.equals("login")) {
      return logIn(String.valueOf(arguments.get("code")), login);
    } else if (call.equals("logout")) {
      end(login.orElseThrow());
      return Documents.of("page.logout").ok();
    }
    return calls.call(login.orElseThrow(), call, arguments, request);
  }

  /**
   * Logs a browser in. Revokes {@code before}, its previous login, whose token it is about to
   * discard.
   */
  private ApiAnswer logIn(String code, Optional<BrowserLogins.Login> before) {
    Optional<BrowserLogins.Granted> granted = logins.logIn(code);
    if (granted.isEmpty()) {
      return ApiAnswer.error(Exit.DENIED, "this login link was used, or has expired", LOG_IN);
    }
    before.ifPresent(this::end);
    BrowserLogins.Login login = granted.get().login();
    LOG.info("page=login login=\"{}\" id={}", login.name(), login.id());
    return Documents.of("page.login")
        .with("name", login.name())
        .with("token", granted.get().token())
        .ok();
  }

  private void end(BrowserLogins.Login login) {
    List<BrowserLogins.Login> unused = logins.end(Optional.of(login.id()));
    LOG.info("page=logout login=\"{}\" id={}", login.name(), login.id());
  }
}
