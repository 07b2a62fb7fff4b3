package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerBeaconsTest {
  private static final NodeId SELF = new NodeId("van-0");

  private final PeerBeacons beacons = new PeerBeacons(new Topics("fleet", "swarm", "all"));

  @Test
  void peersAreReadByNameInSmallPackets() {
    IntStream.range(0, 40).forEach(n -> beacons.onMessage("fleet/swarm/beacon/van-" + n, false));
    beacons.onMessage("fleet/swarm/ledger/head/van-1", true);
    beacons.onMessage("fleet/swarm/ledger/tail/van-1/15", true);
    List<List<Filter>> packets = beacons.exactSubscriptions(SELF);
    assertThat(packets).hasSize(4).allMatch(packet -> packet.size() == 8);
    assertThat(packets.get(3).get(7).topic()).isEqualTo("fleet/swarm/beacon/van-39");
  }

  @Test
  void nothingIsReadByNameWhereWildcardsBringRetainedMessages() {
    beacons.onMessage("fleet/swarm/beacon/van-1", true);
    beacons.onMessage("fleet/swarm/health/van-1", true);
    beacons.onMessage("fleet/swarm/beacon/van-2", false);
    assertThat(beacons.exactSubscriptions(SELF)).isEmpty();
  }

  @Test
  void theNodesOwnBeaconIsReadAnyway() {
    beacons.onMessage("fleet/swarm/beacon/van-0", true);
    assertThat(beacons.exactSubscriptions(SELF)).isEmpty();
  }
}
