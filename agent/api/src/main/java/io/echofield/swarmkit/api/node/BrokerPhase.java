package io.echofield.swarmkit.api.node;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * The state of the embedded broker, and the codec of the released text in {@link
 * NodeStatus#broker}.
 */
public enum BrokerPhase {
  STARTING,
  RUNNING,
  RESTARTING,
  STOPPED,
  /** The broker failed to start for a recognised reason. */
  FAILED,
  /** The broker threw an unexpected exception during startup. */
  BROKEN,
  /** An unrecognised state, reported by a newer version. */
  UNKNOWN;

  /** Reads a text that {@link #word}, {@link #at} or {@link #because} wrote. */
  public static BrokerPhase parse(String text) {
    int colon = text.indexOf(": ");
    String word = colon < 0 ? text.substring(text.lastIndexOf(' ') + 1) : text.substring(0, colon);
    return Stream.of(values())
        .filter(phase -> phase.word().equals(word))
        .findFirst()
        .orElse(UNKNOWN);
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns a text such as {@code 127.0.0.1:1883 running}. The address may be empty. */
  public String at(String address) {
    return address.isEmpty() ? word() : address + " " + word();
  }

  /** Returns a text such as {@code failed: the port is in use}. */
  public String because(String reason) {
    return word() + ": " + reason;
  }
}
