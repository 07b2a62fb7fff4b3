package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.measure.BenchTarget;
import io.echofield.swarmkit.tools.measure.Plan;
import io.echofield.swarmkit.tools.measure.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A fleet of EchoField agents, and an equally large Serf fleet if Serf is installed. Both run
 * through all rounds, because starting them takes longer than the measurement.
 */
final class Fleets {
  private final Map<String, Fleet> bySide;

  /**
   * Creates an instance.
   *
   * @param bySide the fleets by name, EchoField first
   */
  Fleets(Map<String, Fleet> bySide) {
    this.bySide = bySide;
  }

  Map<String, Fleet> bySide() {
    return bySide;
  }

  /**
   * Starts the agents.
   *
   * @param names the names of the agents to start now
   * @param all names that may ever be used
   */
  static Fleets start(Path folder, List<String> names, List<String> all, boolean serf)
      throws IOException, InterruptedException {
    Fleets fleets = new Fleets(new LinkedHashMap<>());
    boolean started = false;
    try {
      fleets.bySide.put(Trial.OURS, EchoFleet.create(folder, all));
      if (serf) {
        fleets.bySide.put(SerfFleet.SIDE, new SerfFleet(folder));
      }
      for (Fleet fleet : fleets.bySide.values()) {
        fleet.startAll(names);
      }
      started = true;
      return fleets;
    } finally {
      if (!started) {
        fleets.bySide.values().forEach(Fleet::close);
      }
    }
  }

  /**
   * Returns a plan that stops the fleets after the last round, and notes whether Serf is missing.
   */
  Plan plan(List<Trial> trials, List<BenchTarget> targets) {
    Map<String, String> missing = bySide.containsKey(SerfFleet.SIDE) ? Map.of() : SerfFleet.MISSING;
    return new Plan(0, trials, targets, Map.of(), missing, List.copyOf(bySide.values()));
  }
}
