package io.echofield.swarmkit.app;

/**
 * The effective value of a setting and its source, for {@code config show --effective}.
 *
 * @param value the value as written in a configuration file, without secrets
 */
public record EffectiveSetting(String value, Origin origin) {}
