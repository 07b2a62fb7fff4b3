package io.echofield.swarmkit.tools.sim;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The scenarios that come with the program: typical failures that users should know. */
public final class BuiltInScenarios {
  /** The scenario names, in the order of {@code sim list}. */
  public static final List<String> NAMES =
      List.of(
          "partition",
          "late-joiner",
          "clock-2099",
          "restored-backup",
          "twin",
          "broker-forgets",
          "broker-puts-back",
          "full-disk",
          "gateway",
          "months-away",
          "any-taker",
          "radio",
          "meshtastic-2",
          "meshtastic-5",
          "meshtastic-10",
          "meshtastic-backlog");

  private BuiltInScenarios() {}

  /** Returns the text of a scenario. */
  static Optional<String> text(String name) {
    if (!NAMES.contains(name)) {
      return Optional.empty();
    }
    try (InputStream in = BuiltInScenarios.class.getResourceAsStream(name + ".sim")) {
      if (in == null) {
        throw new IllegalStateException(name + ".sim is missing in this build");
      }
      return Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a scenario's title, its first line. */
  public static String title(String name) {
    return text(name).orElseThrow().lines().findFirst().orElse("").replaceFirst("^# *", "");
  }

  public static Optional<Scenario> scenario(String name) {
    return text(name).map(text -> Scenario.of(name, text));
  }

  /** A run with its log. */
  public record LoggedRun(SimRun.Result result, List<String> log) {
    public LoggedRun {
      log = List.copyOf(log);
    }
  }

  /** Runs a scenario and logs its statements and their effects. */
  public static LoggedRun runLogged(Scenario scenario, SimRun runner) {
    EventLog log = new EventLog();
    SimRun.Result result = runner.run(scenario, log);
    return new LoggedRun(result, log.lines());
  }
}
