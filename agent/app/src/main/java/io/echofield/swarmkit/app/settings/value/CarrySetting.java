package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.feature.carry.van.CarryLimit;
import io.echofield.swarmkit.remedy.YesNo;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.Optional;

/** The syntax of {@code accept.carry}. An empty limit stands for a machine that carries nothing. */
public final class CarrySetting {
  /** The word of the consent. */
  public static final String WORD = "carry";

  /** A smaller store could not hold a parcel of full size. */
  private static final int MEGABYTES_MIN = 20;

  private CarrySetting() {}

  /** Parses {@code true}, {@code false} or a size. */
  public static Decoded<Optional<CarryLimit>> read(String text) {
    Optional<Boolean> flag = YesNo.of(text);
    if (flag.isPresent()) {
      return new Decoded.Accepted<>(
          flag.get() ? Optional.of(new CarryLimit(Optional.empty())) : Optional.empty());
    }
    return size(text) instanceof Decoded.Accepted<Long> bytes
        ? new Decoded.Accepted<>(Optional.of(new CarryLimit(Optional.of(bytes.value()))))
        : ValueReader.refused(
            "true, false or a size of at least " + MEGABYTES_MIN + "MB, not " + Wording.quote(text),
            "write it like true or 20GB");
  }

  /** Parses a size, and returns it in bytes. */
  public static Decoded<Long> size(String text) {
    return ValueReader.size(text, MEGABYTES_MIN);
  }

  /** Returns the value as it is written in a file. */
  public static String text(Optional<CarryLimit> limit) {
    return limit
        .flatMap(CarryLimit::bytes)
        .map(ValueReader::sizeText)
        .orElse(String.valueOf(limit.isPresent()));
  }
}
