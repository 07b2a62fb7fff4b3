package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.machine.CommandLine;
import java.util.List;

/**
 * A Nagios-compatible monitoring plugin.
 *
 * @param command an absolute path and its arguments
 */
public record Plugin(List<String> command) implements NamedCheck.Subject {
  public static final String LONGEST_SUFFIX = "_waits";

  private static final long TIMEOUT_MILLIS = 10_000;

  public Plugin {
    command = List.copyOf(command);
  }

  /** Parses a plugin's command line from the configuration. */
  public static Decoded<Plugin> parse(String line) {
    return CommandLine.parse(line)
        .fold(
            command -> new Decoded.Accepted<>(new Plugin(command.words())),
            reason ->
                new Decoded.Rejected<>(reason.contains(";") ? reason : reason + "; correct it"));
  }

  @Override
  public String kind() {
    return "plugin";
  }

  @Override
  public String text() {
    return String.join(" ", command);
  }

  @Override
  public long usualTimeoutMillis(long cycleMillis) {
    return TIMEOUT_MILLIS;
  }

  @Override
  public HealthCheck check(String name) {
    return new PluginCheck(name, command);
  }
}
