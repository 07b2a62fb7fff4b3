package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.tools.show.Plural;
import io.echofield.swarmkit.tools.sim.air.AirUse;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs scenarios, each in its own simulation, until the first violation or the end. Any exception
 * counts as a violation too. Thread-safe; each run stays on one thread.
 */
public final class SimRun {
  /** Name of the violation if anything but the core threw an exception. */
  static final String UNCAUGHT_EXCEPTION = "RunFellOver";

  private final Supplier<List<Checker>> checkers;
  private final Tamper tamper;
  private final Function<Long, VirtualSettings> settings;

  /**
   * Creates an instance.
   *
   * @param checkers creates the checkers of a simulation
   * @param tamper faults to inject; none in normal use
   * @param settings returns keys and times for a seed
   */
  public SimRun(
      Supplier<List<Checker>> checkers, Tamper tamper, Function<Long, VirtualSettings> settings) {
    this.checkers = checkers;
    this.tamper = tamper;
    this.settings = settings;
  }

  /** Returns a runner that uses real keys and injects no faults into the code. */
  public static SimRun withRealKeys(Supplier<List<Checker>> checkers) {
    return new SimRun(checkers, Tamper.NONE, VirtualSettings::withRealKeys);
  }

  /**
   * The result of a run; except for the violations, its state before {@link Checker#afterSuccess}.
   *
   * @param violations oldest first; empty if every invariant held
   * @param frames the number of frames passed to links
   * @param bytes the total size of those frames
   * @param virtualMillis virtual duration
   * @param trace hash over all deliveries
   * @param air the worst figures of the Meshtastic channels
   */
  public record Result(
      List<Violation> violations,
      int statements,
      long frames,
      long bytes,
      long virtualMillis,
      String trace,
      Optional<AirUse> air) {
    public Result {
      violations = List.copyOf(violations);
    }

    private Result withViolations(List<Violation> others) {
      return new Result(others, statements, frames, bytes, virtualMillis, trace, air);
    }

    public boolean passed() {
      return violations.isEmpty();
    }

    /** Formats the cost as one line. */
    String line() {
      return String.join(
          ", ",
          Plural.of(statements, "statement"),
          Plural.of(frames, "frame"),
          Plural.of(bytes, "byte"),
          Times.seconds(virtualMillis) + " of virtual time");
    }
  }

  /** Observes a run and changes nothing. */
  @FunctionalInterface
  interface RunListener {
    /** Called before the first statement, while the simulation is still empty. */
    void onStart(Simulation simulation);

    /** Called before each statement is executed. */
    default void beforeStatement(Statement statement) {}

    /** Called after the result is recorded and before {@link Checker#afterSuccess}. */
    default void onEnd() {}
  }

  public Result run(Scenario scenario) {
    return run(scenario, simulation -> {});
  }

  /** Runs a scenario with an observer. */
  Result run(Scenario scenario, RunListener listener) {
    Simulation simulation = new Simulation(settings.apply(scenario.seed()), checkers.get(), tamper);
    listener.onStart(simulation);
    ScenarioInterpreter interpreter =
        new ScenarioInterpreter(simulation, listener::beforeStatement);
    List<Statement> statements = scenario.all();
    int done = 0;
    while (done < statements.size() && simulation.violations().isEmpty()) {
      Statement statement = statements.get(done);
      String location = scenario.location(done);
      runGuarded(simulation, location, () -> interpreter.perform(statement));
      done++;
    }
    if (simulation.violations().isEmpty()
        && simulation.fullyHealed()
        && !simulation.hasReachedQuiescence()
        && simulation.swarm().converged()) {
      simulation.notifyQuiescence();
    }
    if (simulation.violations().isEmpty()) {
      runGuarded(simulation, "", () -> simulation.checkers().forEach(Checker::onEnd));
    }
    Result result = result(simulation, done);
    listener.onEnd();
    if (result.passed()) {
      runGuarded(simulation, "", () -> simulation.checkers().forEach(Checker::afterSuccess));
    }
    return result.withViolations(simulation.violations());
  }

  /**
   * Runs a step; reports an exception as a violation, so that the seed is known.
   *
   * @param location the position in the scenario, or empty
   */
  private static void runGuarded(Simulation simulation, String location, Runnable step) {
    try {
      step.run();
    } catch (ScenarioException e) {
      throw e.withLocation(location);
    } catch (RuntimeException e) {
      simulation.report(
          new Violation(0, UNCAUGHT_EXCEPTION, simulation.swarm().nowMillis(), "", text(e)));
    }
  }

  private static String text(RuntimeException e) {
    StackTraceElement[] stack = e.getStackTrace();
    return stack.length > 0 ? e + " in " + stack[0] : e.toString();
  }

  private static Result result(Simulation simulation, int done) {
    VirtualSwarm swarm = simulation.swarm();
    long frames = 0;
    long bytes = 0;
    for (VirtualCell cell : swarm.cells()) {
      frames += cell.framesTotal();
      bytes += cell.bytes;
    }
    return new Result(
        simulation.violations(),
        done,
        frames,
        bytes,
        swarm.nowMillis(),
        swarm.trace(),
        simulation.airUse());
  }
}
