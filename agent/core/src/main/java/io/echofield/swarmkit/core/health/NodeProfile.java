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
 * @param labels by name, without the one that contains the node's own name
 * @param remediation the value of the setting {@code remediation.mode}; empty if unknown
 * @param page address of its page for browsers on other machines; empty if there is none
 * @param actions the actions that tasks of others may name, in the order of names
 * @param partial whether there are further actions
 * @param consent empty if the node does not tell it
 */
public record NodeProfile(
    SortedMap<String, String> labels,
    String remediation,
    String page,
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

  /** A profile that tells no consent. */
  public NodeProfile(
      SortedMap<String, String> labels,
      String remediation,
      String page,
      List<Action> actions,
      boolean partial) {
    this(labels, remediation, page, actions, partial, Optional.empty(), Machine.UNKNOWN);
  }

  /** Returns a copy with other facts about the machine. */
  public NodeProfile with(Machine other) {
    return new NodeProfile(labels, remediation, page, actions, partial, consent, other);
  }

  /**
   * Facts about the machine, only for people.
   *
   * @param system the operating system; empty if unknown
   * @param startSeconds from the boot to the start of the node, so that no wall clock is needed; 0
   *     if unknown
   */
  public record Machine(String system, List<String> addresses, long startSeconds) {
    public static final Machine UNKNOWN = new Machine("", List.of(), 0);

    public Machine {
      addresses = List.copyOf(addresses);
    }

    /** Returns the part that strangers may read. */
    public Machine forAnyone() {
      return new Machine("", List.of(), startSeconds);
    }

    Machine withoutStart() {
      return new Machine(system, addresses, 0);
    }
  }

  /** Returns {@link Consent#needs}; nothing if they are unknown. */
  public List<String> needs() {
    return consent.map(Consent::needs).orElse(List.of());
  }

  /**
   * A node's consent in the words of {@code config accept}. Only for people: nothing is allowed or
   * refused by it.
   *
   * @param needs what shared settings need there, and its owner has not accepted
   */
  public record Consent(List<String> accepts, List<String> needs) {}

  /**
   * An action that a task may name.
   *
   * @param help what it does, in a few words; may be empty
   * @param operators whether it is reserved for operators
   * @param order whether it runs in dry-run mode too
   */
  public record Action(
      ActionName name, String help, List<Parameter> parameters, boolean operators, boolean order) {
    public Action {
      parameters = List.copyOf(parameters);
    }
  }

  /**
   * A value that a task may give to an action.
   *
   * @param min least number or time in milliseconds
   * @param max greatest number, time in milliseconds, or length of a text in bytes
   * @param choices the permitted values, if there is a fixed list
   * @param usual the default; empty if a task must give a value
   * @param help what it means, in a few words; may be empty
   */
  public record Parameter(
      String name,
      Kind kind,
      long min,
      long max,
      List<String> choices,
      Optional<String> usual,
      String help) {
    private static final Pattern LEGAL = Pattern.compile("[a-z0-9][a-z0-9_-]{0,31}");

    public Parameter {
      choices = List.copyOf(choices);
    }

    /** Whether a parameter may have this name. */
    public static boolean isLegalName(String text) {
      return LEGAL.matcher(text).matches();
    }
  }

  /** Which values are permitted. */
  public enum Kind {
    /** A kind that this version does not know; only the other node can check the value. */
    OTHER,
    TEXT,
    NUMBER,
    TIME,
    TRUTH,
    CHOICE,
    /** A text that does not begin with a hyphen. */
    ARGUMENT,
    /** As {@link #ARGUMENT}, and never leaves its folder. */
    PATH
  }
}
