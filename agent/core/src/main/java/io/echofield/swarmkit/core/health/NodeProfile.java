package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.ActionName;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The part of a node's description that changes rarely, for operators on other machines.
 *
 * @param labels the node's labels by name, except the one that contains the node's own name
 * @param remediation the value of the setting {@code remediation.mode}; empty if unknown
 * @param dashboardUrl the address of its dashboard for other machines; empty if there is none
 * @param actions the actions that other nodes may request, sorted by name
 * @param partial whether the list of actions is incomplete
 * @param consent what the node's owner has accepted; empty if the node does not publish it
 */
public record NodeProfile(
    SortedMap<String, String> labels,
    String remediation,
    String dashboardUrl,
    List<Action> actions,
    boolean partial,
    Optional<Consent> consent,
    Machine machine) {
  /** A profile without any details. */
  public static final NodeProfile BLANK = new NodeProfile(new TreeMap<>(), "", "", List.of(), true);

  public NodeProfile {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    actions = List.copyOf(actions);
  }

  /** Creates a profile without consent or machine details. */
  public NodeProfile(
      SortedMap<String, String> labels,
      String remediation,
      String dashboardUrl,
      List<Action> actions,
      boolean partial) {
    this(labels, remediation, dashboardUrl, actions, partial, Optional.empty(), Machine.UNKNOWN);
  }

  /** Returns a copy with the given machine details. */
  public NodeProfile withMachine(Machine other) {
    return new NodeProfile(labels, remediation, dashboardUrl, actions, partial, consent, other);
  }

  /**
   * Details of the machine, for display only.
   *
   * @param system the operating system; empty if unknown
   * @param startSeconds time from boot to the node's start, which needs no wall clock; 0 if unknown
   */
  public record Machine(String system, List<String> addresses, long startSeconds) {
    public static final Machine UNKNOWN = new Machine("", List.of(), 0);

    public Machine {
      addresses = List.copyOf(addresses);
    }

    /** Returns the part that non-members may read. */
    public Machine publicPart() {
      return new Machine("", List.of(), startSeconds);
    }

    Machine withoutStart() {
      return new Machine(system, addresses, 0);
    }
  }

  /** Returns {@link Consent#needs}; an empty list if the consent is unknown. */
  public List<String> needs() {
    return consent.map(Consent::needs).orElse(List.of());
  }

  /**
   * A node's consent, as arguments of {@code config accept}. For display only; it is not used for
   * authorisation.
   *
   * @param needs the consents that shared settings require but the node's owner has not given
   */
  public record Consent(List<String> accepts, List<String> needs) {}

  /**
   * An action that the node offers for tasks.
   *
   * @param help a short description; may be empty
   * @param operatorsOnly whether it is reserved for operators
   * @param order whether the action is an order, which also runs in dry-run mode
   */
  public record Action(
      ActionName name,
      String help,
      List<Parameter> parameters,
      boolean operatorsOnly,
      boolean order) {
    public Action {
      parameters = List.copyOf(parameters);
    }
  }

  /**
   * A parameter of an action.
   *
   * @param min the minimum number, or duration in milliseconds
   * @param max the maximum number, duration in milliseconds, or string length in bytes
   * @param choices the permitted values, if there is a fixed list
   * @param defaultValue the default; empty if a task must give a value
   * @param help a short description; may be empty
   */
  public record Parameter(
      String name,
      Kind kind,
      long min,
      long max,
      List<String> choices,
      Optional<String> defaultValue,
      String help) {
    private static final Pattern NAME_PATTERN = Pattern.compile("[a-z0-9][a-z0-9_-]{0,31}");

    public Parameter {
      choices = List.copyOf(choices);
    }

    /** Whether a parameter may have this name. */
    public static boolean isLegalName(String text) {
      return NAME_PATTERN.matcher(text).matches();
    }
  }

  /** The type of a parameter's value. */
  public enum Kind {
    /** A kind that this version does not know; only the other node can check the value. */
    OTHER,
    TEXT,
    NUMBER,
    TIME,
    TRUTH,
    CHOICE,
    /** A string that does not begin with a hyphen. */
    ARGUMENT,
    /** An {@link #ARGUMENT} that is a path which cannot escape its directory. */
    PATH
  }
}
