package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.task.TaskRequests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Makes the calls of the command line for a login, each request once. Any thread. */
final class OperatorCalls {
  private static final String ADD = "task.add";

  /** No login changes members, keys, settings or other logins. */
  private static final Set<String> CHANGING =
      Set.of(
          ADD,
          "task.approve",
          "task.retry",
          "task.cancel",
          "ack",
          "node.away",
          "node.back",
          "agent.pause",
          "agent.resume",
          "swarm.resume");

  private static final Set<String> READING = Set.of("task.actions", "task.check");

  /** The arguments that say what a request is about. */
  private static final List<String> SUBJECT =
      List.of("action", "id", "on", "about", "service", "until", "params");

  private final AgentCalls calls;
  private final AuditLog audit;

  /** The answers to the latest requests, the oldest first. Guarded by itself. */
  private final Map<String, CompletableFuture<ApiAnswer>> answers = new LinkedHashMap<>();

  OperatorCalls(AgentCalls calls, AuditLog audit) {
    this.calls = calls;
    this.audit = audit;
  }

  /** {@code request}: 32 hex digits that the browser repeats if it got no answer. */
  ApiAnswer call(
      BrowserLogins.Login login, String call, Map<String, Object> arguments, String request) {
    if (READING.contains(call)) {
      return calls.call(call, arguments);
    } else if (!CHANGING.contains(call) || !ButtonRequests.include(call, arguments)) {
      return ApiAnswer.error(
          Exit.DENIED, "the dashboard cannot do that", "use the echofield command");
    } else if (!TaskRequests.isId(request)) {
      return ApiAnswer.error(Exit.USAGE, "the header Idempotency-Key needs 32 hex digits", "");
    }
    CompletableFuture<ApiAnswer> own = new CompletableFuture<>();
    CompletableFuture<ApiAnswer> first;
    synchronized (answers) {
      first = answers.putIfAbsent(request, own);
      if (answers.size() > AuditLog.ROWS_MAX) {
        answers.remove(answers.keySet().iterator().next());
      }
    }
    if (first != null) {
      return first.join();
    }
    ApiAnswer answer = ApiAnswer.error(Exit.FAILED, "the agent failed", "see its log");
    try {
      answer = once(login, call, arguments, request);
      return answer;
    } finally {
      own.complete(answer);
      if (answer.isError()) {
        synchronized (answers) {
          answers.remove(request);
        }
      }
    }
  }

  private ApiAnswer once(
      BrowserLogins.Login login, String call, Map<String, Object> arguments, String request) {
    boolean isNew = audit.begin(request, login.name(), call, subject(arguments));
    Map<String, Object> given = new LinkedHashMap<>(arguments);
    if (call.equals(ADD)) {
      given.put("check", !given.containsKey("unchecked"));
      given.putAll(Map.of("request", request, "repeated", !isNew)); // the ledger knows the rest
    } else if (!isNew) {
      return ApiAnswer.error(
          Exit.FAILED,
          "the node got this request before it restarted, and does not repeat it",
          "look whether it was done");
    }
    ApiAnswer answer = calls.call(call, given);
    if (isNew || !answer.isError()) {
      audit.end(request, answer);
    }
    return answer;
  }

  private static String subject(Map<String, Object> arguments) {
    return SUBJECT.stream()
        .filter(arguments::containsKey)
        .map(name -> name + "=" + arguments.get(name))
        .collect(Collectors.joining(" "));
  }
}
