package io.echofield.swarmkit.feature.traffic;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.link.DataUse;
import java.util.Optional;

/** Counts traffic while the node runs. */
final class TrafficFeature implements Feature {
  /** The file with the traffic counts. It may be deleted while the node is stopped. */
  private static final String FILE = "traffic.json";

  private final FeatureContext node;
  private final Tariffs tariffs;
  private volatile Optional<TrafficCounter> counter = Optional.empty();

  TrafficFeature(FeatureContext node, Tariffs tariffs) {
    this.node = node;
    this.tariffs = tariffs;
  }

  @Override
  public void start() {
    if (node.isLive()) {
      counter =
          Optional.of(
              TrafficCounter.start(node.dataDir().resolve(FILE), tariffs.byLink(), node.driver()));
    }
  }

  Optional<DataUse> usage(LinkName link) {
    return counter.flatMap(running -> running.usage(link));
  }

  /**
   * Stops counting. This is not done in {@link #stop}, because the links still send a shutdown
   * notice after that.
   */
  @Override
  public void close() {
    counter.ifPresent(TrafficCounter::close);
  }
}
