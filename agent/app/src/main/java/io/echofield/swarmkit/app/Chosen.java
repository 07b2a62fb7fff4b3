package io.echofield.swarmkit.app;

import java.util.Objects;

/** The name of {@link EffectiveSetting} in earlier releases, kept for compatibility. */
public class Chosen {
  private final String value;
  private final Origin origin;

  public Chosen(String value, Origin origin) {
    this.value = value;
    this.origin = origin;
  }

  /** Returns the value as written in a configuration file, without secrets. */
  public String value() {
    return value;
  }

  public Origin origin() {
    return origin;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Chosen that && value.equals(that.value) && origin.equals(that.origin);
  }

  @Override
  public int hashCode() {
    return Objects.hash(value, origin);
  }

  @Override
  public String toString() {
    return getClass().getSimpleName() + "[value=" + value + ", origin=" + origin + "]";
  }
}
