package io.echofield.swarmkit.tools.it.releases;

import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Surroundings;

/** Prints the running agents, as the commands of {@code ReleasedClasses} find them. */
public final class ReleasedList {
  private ReleasedList() {}

  public static void main(String[] arguments) {
    RunningAgents.of(Surroundings.ofThisProcess())
        .list()
        .forEach(agent -> System.out.println(agent.node().text()));
  }
}
