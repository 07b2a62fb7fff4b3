package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Precautions;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which precautions apply to an action, from its handler, its risk class and the configured
 * limits.
 */
public final class PrecautionPolicy {
  static final String RESTART = "restart";

  /** Suffix of the reading that counts the running processes of a service. */
  static final String PROCESS_COUNT_SUFFIX = "_procs";

  private static final List<String> SHUTDOWN_HANDLERS = List.of("reboot", "poweroff");

  private final SortedMap<String, List<Allowance>> limitsByName;

  /**
   * Creates a policy with the configured rate limits.
   *
   * @param limitsByName rate limits by action or handler name, which replace the defaults
   */
  public PrecautionPolicy(SortedMap<String, List<Allowance>> limitsByName) {
    this.limitsByName = new TreeMap<>(limitsByName);
  }

  public Precautions precautions(Action action) {
    if (action.risk() == RiskClass.R0) {
      return Precautions.NONE;
    }
    boolean stopsMachine = SHUTDOWN_HANDLERS.contains(action.handler());
    List<Allowance> defaults =
        stopsMachine ? Precautions.RESTART_LIMITS : Precautions.DEFAULT_LIMITS;
    List<Allowance> allowed =
        limitsByName.getOrDefault(
            action.name().text(), limitsByName.getOrDefault(action.handler(), defaults));
    return new Precautions(
        true, action.risk().needsOperator(), idleReading(action), stopsMachine, allowed);
  }

  /**
   * Returns the name of the process-count reading of the service that an action restarts. If that
   * reading is 0, the restart disrupts nothing.
   */
  private static Optional<String> idleReading(Action action) {
    return action.handler().equals(RESTART)
        ? Optional.ofNullable(action.fixed().get("service"))
            .map(service -> service.replace('-', '_') + PROCESS_COUNT_SUFFIX)
        : Optional.empty();
  }
}
