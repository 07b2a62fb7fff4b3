package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import java.nio.file.Path;
import picocli.CommandLine.TypeConversionException;

/** Parses paths on the command line by the rules of the configuration file. */
public final class PathArgument {
  private static final String HOME = "~";

  private PathArgument() {}

  /** Converts an argument for picocli. */
  public static Path convert(String text) {
    return Decoding.orThrow(read(text), TypeConversionException::new);
  }

  /** Parses a path from an argument that picocli passed on as a string. */
  public static Path parse(String text) {
    return Decoding.orThrow(
        read(text), reason -> new Failure(Exit.USAGE, "a file or folder " + reason, ""));
  }

  /**
   * Keeps a relative path as typed, so that messages show it like that. A path that begins with
   * {@code ~} becomes absolute.
   */
  private static Decoded<Path> read(String text) {
    Decoded<Path> absolute = Surroundings.ofThisProcess().path(text);
    return text.startsWith(HOME) ? absolute : Decoding.map(absolute, path -> Path.of(text));
  }
}
