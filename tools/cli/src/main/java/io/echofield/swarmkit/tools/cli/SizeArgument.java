package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.setting.SizeSyntax;
import java.util.Optional;
import picocli.CommandLine.TypeConversionException;

/** A number of bytes as people write it: {@code 700M}, {@code 4G}. One k is 1,024 bytes. */
public record SizeArgument(long bytes) {

  /** Converts an argument for picocli. */
  public static SizeArgument convert(String text) {
    Optional<Long> bytes = SizeSyntax.VOLUME.parse(text);
    if (bytes.isEmpty()) {
      throw new TypeConversionException(
          "\"" + text + "\" is not a size; use a value like 700M or 4G");
    }
    return new SizeArgument(bytes.get());
  }
}
