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
 *   <li>{@code SettingsResolver}, with the resolvers of the network and of remediation: takes each
 *       setting from the options, else from the file, else its default, and checks what depends on
 *       several settings.
 * </ol>
 *
 * <p>{@code SettingKey} is the table of all settings. {@code StoredSettings} adds what commands
 * such as {@code swarm join} store in the data folder.
 *
 * <p>A feature declares its own settings, and needs no change here. For a setting of the node
 * itself, add a line to {@code SettingKey}, pass its value on in {@code SettingsResolver}, and
 * describe it in both copies of {@code echo_config.yaml}. If it is an option too, add it to {@code
 * AgentFlags.Flag}, {@code FlagReader} and the command line's {@code AgentOptions}.
 */
package io.echofield.swarmkit.app.settings;
