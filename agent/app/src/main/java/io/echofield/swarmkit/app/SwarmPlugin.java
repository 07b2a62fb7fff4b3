package io.echofield.swarmkit.app;

import com.google.inject.Module;
import io.echofield.swarmkit.remedy.Action;
import java.util.List;

/**
 * A third-party extension that adds links, checks or handlers; found through {@link
 * java.util.ServiceLoader}.
 *
 * <p>The plugin's module cannot replace the agent's bindings, but may add to these:
 *
 * <ul>
 *   <li>a {@code Multibinder} of {@link io.echofield.swarmkit.link.Link}
 *   <li>a {@code MapBinder} from names to {@link io.echofield.swarmkit.check.HealthCheck}
 *   <li>a {@code MapBinder} from names to {@link io.echofield.swarmkit.remedy.RemediationHandler}
 *   <li>a {@code Multibinder} of {@link io.echofield.swarmkit.remedy.Action}: what tasks may name,
 *       and the handler that carries it out
 * </ul>
 */
public interface SwarmPlugin {
  Module module();

  /**
   * Returns the actions that both tasks and configured rules may use. Declare an action either here
   * or in the module, not in both; rules can use only those in this list.
   */
  default List<Action> actions() {
    return List.of();
  }
}
