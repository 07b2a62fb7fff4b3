package io.echofield.swarmkit.feature.collect.setting;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.Optional;

/**
 * Whether the base stores collected messages in CSV files, and how much room each station has for
 * them.
 *
 * @param bytes empty for a tenth of the disk
 */
public record RowLimit(boolean enabled, Optional<Long> bytes) {
  public static final RowLimit DEFAULT = new RowLimit(true, Optional.empty());
  public static final RowLimit OFF = new RowLimit(false, Optional.empty());

  public static Decoded<RowLimit> read(String text) {
    return switch (text) {
      case "tenth" -> new Decoded.Accepted<>(DEFAULT);
      case "off", "false", "no", "none" -> new Decoded.Accepted<>(OFF);
      default ->
          ValueReader.size(text, 1) instanceof Decoded.Accepted<Long> size
              ? new Decoded.Accepted<>(new RowLimit(true, Optional.of(size.value())))
              : ValueReader.refused(
                  "tenth, off or a size of at least 1MB, not " + Wording.quote(text),
                  "write it like 500MB or 20GB");
    };
  }

  public long bytesOn(long diskBytes) {
    return bytes.orElse(diskBytes / 10);
  }

  public String text() {
    return enabled ? bytes.map(ValueReader::sizeText).orElse("tenth") : "off";
  }
}
