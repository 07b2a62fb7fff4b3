package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.settings.shared.ConfigDocument;
import io.echofield.swarmkit.feature.shared.SharedFile;
import io.echofield.swarmkit.feature.shared.SharedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Returns the settings with which a node's agent started, or would start. */
public final class ActiveSettings {
  private ActiveSettings() {}

  /**
   * Returns the settings that the running agent reports; empty if it does not answer, or was
   * configured through the library.
   */
  public static Optional<Map<String, Object>> ofAgent(
      Globals globals, RunningAgent running, boolean effective) {
    try (AgentCalls agent = AgentChoice.calls(running, globals.timeoutMillis())) {
      ApiAnswer answer = agent.call("config.show", Map.of("effective", effective));
      return answer.isError() ? Optional.empty() : Optional.of(answer.document());
    }
  }

  /** Returns the shared settings stored in the node's data folder. */
  public static List<SharedText> storedSharedTexts(SettingsResult.Loaded loaded) {
    return SharedFile.read(loaded.settings().dataDir()).texts();
  }

  /** Returns the settings that an agent would load from the local files. */
  public static Map<String, Object> ofFiles(SettingsResult.Loaded loaded, boolean effective) {
    return ofFiles(loaded, storedSharedTexts(loaded), effective);
  }

  /** Returns the settings of a file, merged with the given shared settings. */
  public static Map<String, Object> ofFiles(
      SettingsResult.Loaded loaded, List<SharedText> shared, boolean effective) {
    try {
      return ConfigDocument.of(loaded, shared, effective);
    } catch (AgentException e) {
      throw new Failure(e);
    }
  }

  /**
   * Returns the chosen agent if it is running. Also empty if several agents match, or if the
   * configuration file that would select one is invalid.
   */
  public static Optional<RunningAgent> findRunningAgent(Globals globals) {
    try {
      return AgentChoice.findRunning(globals);
    } catch (Failure e) {
      if (e.exit() == Exit.CONFIG || e.exit() == Exit.USAGE) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
