package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.membership.keys.Secrets;
import io.echofield.swarmkit.machine.StopHook;
import io.echofield.swarmkit.tools.cli.UnansweredTasks.Request;
import io.echofield.swarmkit.tools.show.JsonText;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Makes {@code task.add} safe to retry. If a call gets no answer, the next identical call reuses
 * its request ID, so the agent adds only one task.
 *
 * <p>Each successful call still creates its own task.
 */
final class TasksAddedOnce implements AgentCalls {
  private static final String CALL = "task.add";
  private static final int ID_BYTES = 16;

  private static final String ADVICE =
      "repeat the command within "
          + UnansweredTasks.AGE_MAX.toMinutes()
          + " minutes: the agent will not add a duplicate task";

  private final AgentCalls calls;
  private final Path dataDir;
  private final UnansweredTasks unanswered;

  /**
   * Creates an instance.
   *
   * @param dataDir the data folder, which identifies the node
   */
  TasksAddedOnce(AgentCalls calls, Path dataDir, UnansweredTasks unanswered) {
    this.calls = calls;
    this.dataDir = dataDir;
    this.unanswered = unanswered;
  }

  @Override
  public ApiAnswer call(String verb, Map<String, Object> arguments) {
    return verb.equals(CALL) ? add(arguments) : calls.call(verb, arguments);
  }

  private ApiAnswer add(Map<String, Object> arguments) {
    String command = dataDir + " " + JsonText.of(arguments);
    Optional<Request> earlier = unanswered.take(command);
    String id =
        earlier
            .map(Request::id)
            .orElseGet(() -> Secrets.random(new SecureRandom(), ID_BYTES).hex());
    Map<String, Object> request = new LinkedHashMap<>(arguments);
    request.put("request", id);
    earlier.ifPresent(e -> request.put("repeated", true));
    // The user may press Ctrl-C before the answer comes.
    StopHook hook = StopHook.of(() -> unanswered.add(command, id));
    ApiAnswer answer;
    try {
      answer = calls.call(CALL, request);
    } finally {
      hook.close();
    }
    if (answer.isUnanswered() || (earlier.isPresent() && answer.isError())) {
      boolean remembered = unanswered.add(command, id);
      return remembered && answer.isUnanswered() ? Answers.with(answer, "next", ADVICE) : answer;
    }
    return earlier.isPresent()
        ? Answers.with(
            answer,
            "unanswered_at",
            earlier.get().endTime().truncatedTo(ChronoUnit.SECONDS).toString())
        : answer;
  }

  @Override
  public void close() {
    calls.close();
  }
}
