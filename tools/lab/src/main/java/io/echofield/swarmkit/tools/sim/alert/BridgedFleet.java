package io.echofield.swarmkit.tools.sim.alert;

import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.BEACON_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.HEALTH_MILLIS;
import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.meteredDelayMillis;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualBridge;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stations on two joined brokers. Records which of them can reach each other. */
final class BridgedFleet {
  final VirtualSwarm swarm;
  final List<VirtualCell> cells;
  final VirtualBridge bridge;
  final List<Station> stations = new ArrayList<>();
  private final Map<Author, Station> stationByAuthor = new HashMap<>();

  /**
   * When the bridge last reconnected. Each broker then republishes the last message of every
   * machine as if it were new.
   */
  long bridgeHealedMillis;

  BridgedFleet(long seed) {
    this.swarm =
        new VirtualSwarm(
            new VirtualSettings(
                seed,
                seed % 2 == 0,
                VirtualSettings.withToyKeys(seed, false).keys(),
                BEACON_MILLIS,
                HEALTH_MILLIS,
                true));
    this.cells = List.of(swarm.cell("west"), swarm.cell("east"));
    this.bridge = swarm.bridge(cells.get(0), cells.get(1));
  }

  long nowMillis() {
    return swarm.nowMillis();
  }

  void add(Station station) {
    stations.add(station);
    stationByAuthor.put(station.node.author(), station);
  }

  Station station(Author author) {
    return stationByAuthor.get(author);
  }

  void start() {
    bridge.heal();
    swarm.watch(new BeaconWatcher());
    stations.forEach(Station::start);
  }

  void healBridge() {
    if (!bridge.isUp()) {
      bridge.heal();
      bridgeHealedMillis = swarm.nowMillis();
    }
  }

  void updateReachability() {
    for (Station one : stations) {
      for (Station other : stations) {
        if (one.canReach(other)) {
          one.contact(other).markReachable(nowMillis(), meteredDelayMillis(one, other));
        } else {
          one.contact(other).markUnreachable(nowMillis());
        }
      }
    }
  }

  /**
   * Records the pauses that beacons announce. Those of a calm node exceed the detection time
   * (X-48).
   */
  private final class BeaconWatcher implements SwarmWatcher {
    @Override
    public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
      if (swarm.decode(frame) instanceof Decoded.Accepted<Frame> read
          && read.value().message() instanceof Message.Beacon beacon) {
        Station subject = stationByAuthor.get(node.author());
        long dueMillis = swarm.nowMillis() + beacon.linkUsage().nextBeaconSeconds() * 1_000L;
        stations.stream()
            .filter(each -> each.canReach(subject))
            .forEach(each -> each.contact(subject).beaconDueMillis = dueMillis);
      }
    }
  }
}
