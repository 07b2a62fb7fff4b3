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
  static final String PROCESSES = "_procs";

  private static final List<String> MACHINE = List.of("reboot", "poweroff");

  private final SortedMap<String, List<Allowance>> limits;

  /**
   * Creates a policy with the configured rate limits.
   *
   * @param limits rate limits by action or handler name, which replace the defaults
   */
  public PrecautionPolicy(SortedMap<String, List<Allowance>> limits) {
    this.limits = new TreeMap<>(limits);
  }

  public Precautions precautions(Action action) {
    if (action.risk() == RiskClass.R0) {
      return Precautions.NONE;
    }
    boolean machine = MACHINE.contains(action.handler());
    List<Allowance> usual = machine ? Precautions.RESTART_LIMITS : Precautions.DEFAULT_LIMITS;
    List<Allowance> allowed =
        limits.getOrDefault(action.name().text(), limits.getOrDefault(action.handler(), usual));
    return new Precautions(true, action.risk().needsOperator(), calm(action), machine, allowed);
  }

  /**
   * Returns the reading that is 0 when the action cannot disturb anything: a service without
   * processes.
   */
  private static Optional<String> calm(Action action) {
    return action.handler().equals(RESTART)
        ? Optional.ofNullable(action.fixed().get("service"))
            .map(service -> service.replace('-', '_') + PROCESSES)
        : Optional.empty();
  }
}
