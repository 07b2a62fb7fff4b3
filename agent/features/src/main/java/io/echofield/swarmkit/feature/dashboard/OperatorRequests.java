package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.DeclaredCalls;
import io.echofield.swarmkit.core.id.BoundedMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Executes API calls for a logged-in browser, each request at most once. Thread-safe. */
final class OperatorRequests {
  private static final String TASK_ADD = "task.add";

  /** The arguments that describe a request in the audit log. */
  private static final List<String> SUBJECT_ARGUMENTS =
      List.of("action", "id", "on", "about", "service", "until", "params");

  private final DeclaredCalls calls;
  private final AuditLog audit;

  /** The answers to the latest requests, the oldest first. Guarded by itself. */
  private final Map<String, CompletableFuture<ApiAnswer>> answerByRequest =
      BoundedMap.fifo(AuditLog.ROWS_MAX);

  OperatorRequests(DeclaredCalls calls, AuditLog audit) {
    this.calls = calls;
    this.audit = audit;
  }

  /**
   * Executes a call. {@code request} is the idempotency key: 32 hex digits that the browser resends
   * if it got no response.
   */
  ApiAnswer call(
      BrowserLogins.Login login, String call, Map<String, Object> arguments, String request) {
    Optional<CallSignature> allowed =
        calls.signature(call).filter(one -> one.caller() == CallSignature.Caller.LOGIN);
    if (allowed.isPresent() && allowed.get().change().isEmpty()) {
      return calls.call(call, arguments);
    } else if (allowed.isEmpty() || !ButtonRequests.isAllowed(call, arguments)) {
      return ApiAnswer.error(
          Exit.DENIED, "the dashboard cannot do that", "use the echofield command");
    } else if (!Arguments.isRequestId(request)) {
      return ApiAnswer.error(Exit.USAGE, "the Idempotency-Key header must be 32 hex digits", "");
    }
    CompletableFuture<ApiAnswer> own = new CompletableFuture<>();
    CompletableFuture<ApiAnswer> first;
    synchronized (answerByRequest) {
      first = answerByRequest.putIfAbsent(request, own);
    }
    if (first != null) {
      return first.join();
    }
    ApiAnswer answer = ApiAnswer.error(Exit.FAILED, "the agent failed", "see its log");
    try {
      answer = executeOnce(login, call, arguments, request);
      return answer;
    } finally {
      own.complete(answer);
      if (answer.isError()) {
        synchronized (answerByRequest) {
          answerByRequest.remove(request);
        }
      }
    }
  }

  private ApiAnswer executeOnce(
      BrowserLogins.Login login, String call, Map<String, Object> arguments, String request) {
    boolean isNew = audit.begin(request, login.name(), call, subject(arguments));
    Map<String, Object> given = new LinkedHashMap<>(arguments);
    if (call.equals(TASK_ADD)) {
      given.put("check", !given.containsKey("unchecked"));
      // The ledger detects whether the task was already added.
      given.putAll(Map.of("request", request, "repeated", !isNew));
    } else if (!isNew) {
      return ApiAnswer.error(
          Exit.FAILED,
          "the node got this request before it restarted, and does not repeat it",
          "check whether it took effect");
    }
    ApiAnswer answer = calls.call(call, given);
    if (isNew || !answer.isError()) {
      audit.end(request, answer);
    }
    return answer;
  }

  private static String subject(Map<String, Object> arguments) {
    return SUBJECT_ARGUMENTS.stream()
        .filter(arguments::containsKey)
        .map(name -> name + "=" + arguments.get(name))
        .collect(Collectors.joining(" "));
  }
}
