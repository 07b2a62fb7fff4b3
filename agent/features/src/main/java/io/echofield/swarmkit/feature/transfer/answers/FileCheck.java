package io.echofield.swarmkit.feature.transfer.answers;

import io.echofield.swarmkit.api.task.AbsentStation;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code file.check}: the machines that a transfer would involve.
 *
 * @param leavesOutSelf this node's name, if it matches but does not accept the path
 * @param same the ID of an equal transfer that is still open
 */
public record FileCheck(
    List<Machine> machines,
    Optional<String> leavesOutSelf,
    Optional<String> same,
    Optional<String> notice,
    Optional<Via> via) {
  /** The van that a put names; {@code carries} is empty if its consent is unknown. */
  public record Via(String node, Optional<Boolean> carries) {}

  /**
   * One machine of the transfer.
   *
   * @param acceptsOnly the folders that the machine accepts, if none of them contains the path
   * @param slowLine whether the route is known to include a slow line
   * @param station present if the machine gets the transfer only at its next visit
   * @param noCarrier why no van or drive may take a file there, with the next step
   */
  public record Machine(
      String node,
      Optional<String> version,
      Optional<List<String>> acceptsOnly,
      TransferRoute way,
      Optional<Boolean> slowLine,
      Optional<AbsentStation> station,
      Optional<String> noCarrier) {
    /** Whether each request to the machine probably takes a journey. */
    public boolean needsJourney() {
      return station.isPresent()
          || way == TransferRoute.NARROW
          || (way == TransferRoute.AWAY && version.isEmpty());
    }
  }

  /** Returns the names of all machines. */
  public List<String> names() {
    return machines.stream().map(Machine::node).toList();
  }

  /** Returns the names of the machines that are known to be behind a slow line. */
  public List<String> namesOnSlowLines() {
    return machines.stream()
        .filter(machine -> machine.slowLine().orElse(false))
        .map(Machine::node)
        .toList();
  }

  /** Returns the names of the machines with the given route type. */
  public List<String> names(TransferRoute way) {
    return machines.stream().filter(machine -> machine.way() == way).map(Machine::node).toList();
  }
}
