package io.echofield.swarmkit.feature.traffic;

/**
 * A link's traffic during some period.
 *
 * @param bytes the bytes on the wire
 * @param unthrottledBytes an upper bound for the traffic without throttling
 */
record TrafficAmount(long bytes, long unthrottledBytes) {
  static final TrafficAmount NONE = new TrafficAmount(0, 0);

  /** Returns the amount for bytes transferred under the given slowdown factor. */
  static TrafficAmount of(long bytes, int slowdown) {
    return new TrafficAmount(bytes, bytes * slowdown);
  }

  TrafficAmount plus(TrafficAmount other) {
    return new TrafficAmount(bytes + other.bytes, unthrottledBytes + other.unthrottledBytes);
  }

  TrafficAmount minus(TrafficAmount other) {
    return new TrafficAmount(bytes - other.bytes, unthrottledBytes - other.unthrottledBytes);
  }
}
