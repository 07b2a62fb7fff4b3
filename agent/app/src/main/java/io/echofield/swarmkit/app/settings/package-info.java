/**
 * Reads the configuration into {@link io.echofield.swarmkit.app.Settings}, each value with its
 * source.
 *
 * <p>{@link io.echofield.swarmkit.app.SettingsLoader} calls, in this order:
 *
 * <ol>
 *   <li>{@code FlagReader}: puts the options into a {@code Layer}.
 *   <li>{@code ConfigFile}: finds the file; {@code yaml} parses it, and {@code FileReader} puts it
 *       into a second {@code Layer}, with the readers in {@code links}, {@code checks} and {@code
 *       rules} for what is more than a single value.
 *   <li>{@code SettingsResolver}: takes each setting from the options, else from the file, else its
 *       default, and checks what depends on several settings.
 * </ol>
 *
 * <p>{@code SettingKey} is the table of all settings. {@code StoredSettings} adds what commands
 * such as {@code swarm join} store in the data folder.
 *
 * <p>To add a setting that is a single value, change these places:
 *
 * <ol>
 *   <li>{@code Settings}: a component for the value.
 *   <li>{@code SettingKey}: one line with the key, the default and the limits.
 *   <li>{@code SettingsResolver.settings}: pass the value on.
 *   <li>{@code echo_config.yaml}: the key with its default and a comment. The copies in {@code
 *       tools} and in the agent's resources must be equal.
 * </ol>
 *
 * <p>If it is an option too, add it to {@code AgentFlags.Flag}, {@code FlagReader} and the command
 * line's {@code AgentOptions}.
 */
package io.echofield.swarmkit.app.settings;
