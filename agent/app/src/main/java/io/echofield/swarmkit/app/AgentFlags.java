package io.echofield.swarmkit.app;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options of a command as the user typed them. {@link SettingsLoader} checks them. All of them
 * are optional.
 */
public record AgentFlags(Map<Flag, List<String>> given) {
  /** The command-line options that map to settings. */
  public enum Flag {
    /** A configuration file. */
    CONFIG("--config"),
    NODE_ID("--node-id"),
    DATA_DIR("--data-dir"),
    /** Allows a data folder that other users can read. The value is ignored. */
    UNPROTECTED_DATA("--unprotected-data"),
    /** The topic root. */
    SWARM("--swarm"),
    /** The URI of a link. May be repeated. */
    LINK("--link"),
    /** A shared folder to sync through. */
    SYNC_PATH("--sync-path"),
    HEALTH_INTERVAL("--health-interval"),
    SYNC_INTERVAL("--sync-interval"),
    MAX_SYNC_AGE("--max-sync-age"),
    /** Node IDs of expected peers, separated by spaces or commas. May be repeated. */
    PEERS("--peers"),
    /** Enables the embedded broker. The value is HOST:PORT, or empty for the default address. */
    BROKER("--broker"),
    /**
     * Allows the broker and the HTTP hub to listen on a network without TLS. The value is ignored.
     */
    INSECURE("--insecure"),
    /** HOST:PORT of the local HTTP API. */
    HTTP("--http"),
    /** HOST:PORT on which the node accepts HTTP links from other nodes. */
    HTTP_LINKS("--http-links"),
    /** HOST:PORT where browsers on other machines reach the dashboard. */
    HTTP_PAGE("--http-page"),
    LOG_LEVEL("--log-level"),
    TASK_STORE("--task-store"),
    STATE_STORE("--state-store");

    private final String text;

    Flag(String text) {
      this.text = text;
    }

    /** Returns the option's name on the command line, such as {@code --config}. */
    public String text() {
      return text;
    }
  }

  public AgentFlags {
    EnumMap<Flag, List<String>> copy = new EnumMap<>(Flag.class);
    given.forEach((flag, values) -> copy.put(flag, List.copyOf(values)));
    given = Collections.unmodifiableMap(copy);
  }

  public static AgentFlags none() {
    return new AgentFlags(Map.of());
  }

  /**
   * Returns a copy with one value added to an option.
   *
   * @param value the value to add, or null if the option was not given
   */
  public AgentFlags with(Flag flag, String value) {
    return value == null ? this : withAll(flag, List.of(value));
  }

  /**
   * Returns a copy with several values added to an option.
   *
   * @param values the values to add, or null if the option was not given
   */
  public AgentFlags withAll(Flag flag, List<String> values) {
    if (values == null) {
      return this;
    }
    EnumMap<Flag, List<String>> more = new EnumMap<>(Flag.class);
    more.putAll(given);
    List<String> all = new ArrayList<>(more.getOrDefault(flag, List.of()));
    all.addAll(values);
    more.put(flag, all);
    return new AgentFlags(more);
  }

  /** Returns all values of an option; empty if it was not given. */
  public List<String> all(Flag flag) {
    return given.getOrDefault(flag, List.of());
  }

  /** Returns the last value given for an option. */
  public Optional<String> last(Flag flag) {
    List<String> values = all(flag);
    return values.isEmpty() ? Optional.empty() : Optional.of(values.getLast());
  }
}
