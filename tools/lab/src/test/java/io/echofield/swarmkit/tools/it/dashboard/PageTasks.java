package io.echofield.swarmkit.tools.it.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * A node in this process that gets many tasks before the node under test takes over its data
 * folder. Calls need no connection here, so many of them share each write to the disk.
 */
final class PageTasks implements AutoCloseable {
  private static final int CALLERS = 128;

  private final Agent agent;

  PageTasks(Path folder, Path data, Path drop) throws AgentException {
    Surroundings here =
        new Surroundings(
            Map.of("XDG_RUNTIME_DIR", folder.toString()),
            folder,
            folder.resolve("home"),
            "host",
            folder.resolve("none.yaml"));
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.NODE_ID, data.getFileName().toString())
            .with(Flag.DATA_DIR, data.toString())
            .with(Flag.SYNC_PATH, drop.toString())
            .with(Flag.SYNC_INTERVAL, "1s");
    SettingsResult.Loaded loaded = (SettingsResult.Loaded) new SettingsLoader(here).load(flags);
    agent = Agent.start(loaded.settings(), RunningAgents.of(here), Optional.empty());
  }

  AnswerFields ask(String command, Map<String, Object> arguments) {
    ApiAnswer answer = agent.api().call(command, arguments);
    assertThat(answer.exit()).as("%s", answer).isEqualTo(Exit.OK);
    return new AnswerFields(answer.document());
  }

  /** Adds tasks by the arguments of {@code task.add}. */
  void add(List<Map<String, Object>> tasks) throws Exception {
    ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
    try {
      List<Callable<AnswerFields>> calls = new ArrayList<>();
      tasks.forEach(task -> calls.add(() -> ask("task.add", task)));
      for (Future<AnswerFields> call : callers.invokeAll(calls)) {
        call.get();
      }
    } finally {
      callers.shutdownNow();
    }
  }

  @Override
  public void close() {
    agent.close();
  }
}
