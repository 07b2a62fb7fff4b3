package io.echofield.swarmkit.machine.process;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The optional standard input and live output of a running script.
 *
 * @param input the file with its standard input; only for a {@link ScriptText}
 * @param live receives a copy of the script's output
 */
public record ScriptStreams(Optional<Path> input, Optional<LiveOutput> live) {
  public static final ScriptStreams NONE = new ScriptStreams(Optional.empty(), Optional.empty());
}
