package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.history.HistoryScales;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the chart of a reading needs besides its values.
 *
 * @param isSensor whether it is a sensor's, which is missing from reports while it has no value
 * @param unit see {@link Reading#unit}
 */
public record ReadingScale(
    String reading, boolean isSensor, Optional<String> unit, List<Limit> limits) {
  /** Further scales and limits are left out. */
  private static final int SCALES_MAX = 64;

  private static final int LIMITS_MAX = 4;

  public ReadingScale {
    limits = List.copyOf(limits);
  }

  /** A value has {@code state} below {@code milli} if {@code isLow}, and otherwise above it. */
  public record Limit(HealthState state, boolean isLow, long milli) {}

  /** Returns the scales of this node's readings, as they are configured now. Thread-safe. */
  public interface Source {
    List<ReadingScale> scales();
  }

  static Bytes encode(List<ReadingScale> scales) {
    HistoryScales.Builder all = HistoryScales.newBuilder();
    scales.stream().limit(SCALES_MAX).forEach(scale -> all.addScales(scale.toProto()));
    return ProtoBytes.encode(all.build());
  }

  private HistoryScales.Scale toProto() {
    HistoryScales.Scale.Builder scale =
        HistoryScales.Scale.newBuilder().setReading(reading).setSensor(isSensor);
    unit.ifPresent(scale::setUnit);
    for (Limit limit : limits) {
      scale.addLimits(
          HistoryScales.Limit.newBuilder()
              .setCritical(limit.state == HealthState.CRITICAL)
              .setLow(limit.isLow)
              .setMilli(limit.milli));
    }
    return scale.build();
  }

  /** Reads the scales of another node, and leaves out what is malformed. */
  static List<ReadingScale> decode(Bytes bytes) {
    return ProtoBytes.decode(bytes, HistoryScales.parser()).stream()
        .flatMap(all -> all.getScalesList().stream())
        .filter(scale ->
            Reading.isLegalName(scale.getReading()) && Reading.isLegalUnit(scale.getUnit()))
        .limit(SCALES_MAX)
        .map(ReadingScale::of)
        .toList();
  }

  private static ReadingScale of(HistoryScales.Scale scale) {
    return new ReadingScale(
        scale.getReading(),
        scale.getSensor(),
        scale.hasUnit() ? Optional.of(scale.getUnit()) : Optional.empty(),
        scale.getLimitsList().stream()
            .limit(LIMITS_MAX)
            .map(one ->
                new Limit(
                    one.getCritical() ? HealthState.CRITICAL : HealthState.DEGRADED,
                    one.getLow(),
                    one.getMilli()))
            .toList());
  }

  Map<String, Object> toDocument() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("reading", reading);
    document.put("sensor", isSensor);
    unit.ifPresent(stated -> document.put("unit", stated));
    document.put("limits", limits.stream().map(ReadingScale::limitDocument).toList());
    return document;
  }

  private static Map<String, Object> limitDocument(Limit limit) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("state", limit.state.word());
    document.put("side", limit.isLow ? "below" : "above");
    document.put("value", Reading.number(limit.milli));
    return document;
  }
}
