package io.echofield.swarmkit.tools.it.releases;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import java.util.Locale;
import java.util.Map;

/** Adds tasks to ledgers, started with the classes of an earlier release. */
public final class ReleasedLedger {
  private ReleasedLedger() {}

  /** Arguments: a data folder, then a language for each start; repeated after the word "next". */
  public static void main(String[] arguments) throws Exception {
    for (int i = 0; i < arguments.length; i++) {
      String folder = arguments[i];
      for (int start = 1; ++i < arguments.length && !arguments[i].equals("next"); start++) {
        Locale.setDefault(Locale.forLanguageTag(arguments[i]));
        add(folder, "start " + start);
      }
    }
  }

  static Settings settings(String folder) {
    AgentFlags flags = AgentFlags.none().with(Flag.NODE_ID, "field").with(Flag.DATA_DIR, folder);
    SettingsResult result = new SettingsLoader(Surroundings.ofThisProcess()).load(flags);
    return ((SettingsResult.Loaded) result).settings();
  }

  private static void add(String folder, String text) throws Exception {
    try (Agent node = Agent.offline(settings(folder))) {
      Map<String, Object> task = Map.of("action", "notify", "params", Map.of("text", text));
      for (int count = 0; count < 2; count++) {
        ApiAnswer answer = node.api().call("task.add", task);
        if (answer.isError()) {
          throw new IllegalStateException(answer.toString());
        }
      }
    }
  }
}
