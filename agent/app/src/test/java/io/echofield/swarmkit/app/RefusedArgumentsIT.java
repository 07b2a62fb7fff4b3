package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.DeclaredCalls;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A call that refuses an argument says in {@code next} what it expects. */
@Needs.Time
class RefusedArgumentsIT {
  @Test
  void wrongTypesAndUnknownNamesGetAdvice(@TempDir Path folder) throws Exception {
    try (Agent agent = TestAgents.start(folder, "van")) {
      for (Object priority : List.of("high", true, 10, List.of(1))) {
        ApiAnswer answer =
            agent
                .api()
                .call("task.add", Map.of("action", "collect-diagnostics", "priority", priority));
        assertThat(answer.text("next")).startsWith("`priority`: 0 to 9");
      }
      List<ApiAnswer> answers = new ArrayList<>();
      for (CallSignature call :
          ((DeclaredCalls) agent.api()).signatures().filter(CallSignature::isSupported).toList()) {
        answers.add(agent.api().call(call.name(), Map.of("colour", "red")));
        for (CallSignature.Argument argument : call.arguments()) {
          answers.add(agent.api().call(call.name(), Map.of(argument.name(), List.of("x"))));
        }
      }
      assertThat(answers)
          .filteredOn(ApiAnswer::isError)
          .hasSizeGreaterThan(30)
          .allSatisfy(answer -> assertThat(answer.document()).containsKey("next"));
    }
  }
}
