package io.echofield.swarmkit.machine.process;

import java.nio.file.Path;
import java.util.Optional;

/**
 * What a script is connected to while it runs.
 *
 * @param input the file with its standard input; only for a {@link ScriptText}
 * @param live gets a copy of its output
 */
public record ScriptStreams(Optional<Path> input, Optional<LiveOutput> live) {
  public static final ScriptStreams NONE = new ScriptStreams(Optional.empty(), Optional.empty());
}
