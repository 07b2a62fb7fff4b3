package io.echofield.swarmkit.feature.collect.status;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The size of a loss at one moment. An acknowledgement or alert keeps it, to recognise a further
 * loss without a clock.
 *
 * @param counted the station's count
 * @param files that count without the files that have arrived nevertheless
 * @param earliestSeconds the earliest modification time of the files, since 1970
 */
public record LossExtent(long counted, long files, long earliestSeconds, long latestSeconds) {
  /** Reads the result of {@link #text}; empty if it is malformed. */
  public static Optional<LossExtent> parse(String text) {
    if (!text.matches("[0-9]{1,18}(,[0-9]{1,18}){3}")) {
      return Optional.empty();
    }
    long[] parts = Stream.of(text.split(",", -1)).mapToLong(Long::parseLong).toArray();
    return Optional.of(new LossExtent(parts[0], parts[1], parts[2], parts[3]));
  }

  String text() {
    return counted + "," + files + "," + earliestSeconds + "," + latestSeconds;
  }

  /** Whether a later state of the loss has no further files. */
  public boolean covers(LossExtent later) {
    if (later.counted > counted) {
      return later.files <= files && later.earliestSeconds <= earliestSeconds;
    }
    // A reinstalled station counts from 0 again, so only the period shows its new losses.
    return earliestSeconds <= later.earliestSeconds && later.latestSeconds <= latestSeconds;
  }
}
