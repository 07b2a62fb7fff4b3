package io.echofield.swarmkit.core.heal;

import java.util.List;
import java.util.Optional;

/**
 * The precautions for an action that a rule starts.
 *
 * @param makesChanges whether the action changes anything; if not, there is nothing to verify or to
 *     limit
 * @param disruptive whether the action disrupts other nodes. Only one node at a time may run it,
 *     and none while most nodes are unhealthy.
 * @param activityReading a reading that is 0 while nothing runs that the action could disturb
 * @param restartsMachine whether it restarts the machine, and with it this process
 * @param limits how often rules may run it
 */
public record Precautions(
    boolean makesChanges,
    boolean disruptive,
    Optional<String> activityReading,
    boolean restartsMachine,
    List<Allowance> limits) {
  private static final long HOUR = 3_600_000;

  /** Precautions for actions that only observe or notify. */
  public static final Precautions NONE =
      new Precautions(false, false, Optional.empty(), false, List.of());

  /** Default rate limits of an action. */
  public static final List<Allowance> DEFAULT_LIMITS =
      List.of(new Allowance(3, HOUR / 6), new Allowance(5, HOUR), new Allowance(10, 24 * HOUR));

  /** Rate limits for restarting the machine. */
  public static final List<Allowance> RESTART_LIMITS =
      List.of(new Allowance(1, 6 * HOUR), new Allowance(2, 24 * HOUR));

  /** Precautions for a repair that does not disrupt other nodes. */
  public static final Precautions REPAIR =
      new Precautions(true, false, Optional.empty(), false, DEFAULT_LIMITS);

  public Precautions {
    limits = List.copyOf(limits);
  }
}
