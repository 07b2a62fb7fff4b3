package io.echofield.swarmkit.feature.traffic;

/**
 * What a link moved in some time.
 *
 * @param bytes on the wire
 * @param usual at most what it would have been if the node had not slowed down
 */
record TrafficAmount(long bytes, long usual) {
  static final TrafficAmount NONE = new TrafficAmount(0, 0);

  /** Returns bytes that were moved while the node's pauses were so many times as long. */
  static TrafficAmount of(long bytes, int slower) {
    return new TrafficAmount(bytes, bytes * slower);
  }

  TrafficAmount plus(TrafficAmount other) {
    return new TrafficAmount(bytes + other.bytes, usual + other.usual);
  }

  TrafficAmount minus(TrafficAmount other) {
    return new TrafficAmount(bytes - other.bytes, usual - other.usual);
  }
}
