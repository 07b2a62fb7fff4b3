package io.echofield.swarmkit.app;

import com.google.inject.Module;
import io.echofield.swarmkit.remedy.Action;
import java.util.List;

/**
 * A jar of others that adds links, checks or handlers; found through {@link
 * java.util.ServiceLoader}.
 *
 * <p>Its module adds to what the agent declares; it cannot replace what is bound there:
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
   * Actions that tasks may name, and rules of the configuration file too. An action is declared
   * here or by the module, not by both: rules know only those of this list.
   */
  default List<Action> actions() {
    return List.of();
  }
}
