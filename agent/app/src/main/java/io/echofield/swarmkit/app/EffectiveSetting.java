package io.echofield.swarmkit.app;

/** The effective value of a setting and its source, for {@code config show --effective}. */
public final class EffectiveSetting extends Chosen {
  /**
   * @param value the value as written in a configuration file, without secrets
   */
  public EffectiveSetting(String value, Origin origin) {
    super(value, origin);
  }
}
