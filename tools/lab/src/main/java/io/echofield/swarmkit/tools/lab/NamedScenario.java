package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.sim.BuiltInScenarios;
import io.echofield.swarmkit.tools.sim.Scenario;
import io.echofield.swarmkit.tools.sim.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds a scenario by name: a built-in one, or else a file. */
final class NamedScenario {
  private static final int BYTES_MAX = 16 << 20;

  private static final String LIST_HINT = "echofield sim list shows the built-in scenarios";

  private NamedScenario() {}

  /**
   * Reads a scenario.
   *
   * @throws Failure if it does not exist or is invalid
   */
  static Scenario read(String name) {
    return BuiltInScenarios.scenario(name).orElseGet(() -> readFile(name));
  }

  private static Scenario readFile(String name) {
    Path file = Path.of(name);
    if (!Files.isReadable(file)) {
      throw new Failure(Exit.USAGE, "no such scenario or file: " + name, LIST_HINT);
    }
    if (Files.isDirectory(file)) {
      throw new Failure(Exit.USAGE, name + " is a folder, not a scenario", LIST_HINT);
    }
    try {
      return Scenario.of(name, FileText.read(file, BYTES_MAX));
    } catch (ScenarioException e) {
      throw invalidScenario(e);
    } catch (FileText.NoTextException | FileText.TooLongException e) {
      throw new Failure(Exit.USAGE, name + " is not a scenario: " + e.getMessage(), "", e);
    } catch (IOException e) {
      throw new Failure(Exit.FAILED, "cannot read " + name + ": " + e.getMessage(), "", e);
    }
  }

  static Failure invalidScenario(ScenarioException e) {
    return new Failure(
        Exit.USAGE, e.getMessage(), "tools/TESTING.md explains the scenario language", e);
  }
}
