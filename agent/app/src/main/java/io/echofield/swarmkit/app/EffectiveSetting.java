package io.echofield.swarmkit.app;

/** The value that a setting got, and where it came from; for {@code config show --effective}. */
public final class EffectiveSetting extends Chosen {
  /**
   * @param value as it would be written, without secrets
   */
  public EffectiveSetting(String value, Origin origin) {
    super(value, origin);
  }
}
