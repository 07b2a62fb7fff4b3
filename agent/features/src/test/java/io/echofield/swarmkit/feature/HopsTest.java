package io.echofield.swarmkit.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.lab.swarm.SizedSwarms;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import org.junit.jupiter.api.Test;

@Needs.Time
class HopsTest {
  @Test
  void aVanThatHasJustComeHomeIsTheCarrierOfAFreshReport() {
    var swarm = SizedSwarms.closed(33, 1);
    var yard = swarm.cell("yard");
    var field = swarm.cell("field");
    VirtualNode base = swarm.node("base", yard);
    VirtualNode van = swarm.node("van", yard, field);
    VirtualNode station = swarm.node("station", field);
    swarm.startAll();
    swarm.run(60_000);
    assertThat(Hops.reportCarrier(station.author(), base.core())).as("a gateway").isEmpty();

    van.cut(yard);
    van.relayReportsOf(List.of(station.author()));
    swarm.run(180_000);
    van.cut(field);
    van.heal(yard);
    swarm.run(20_000);

    assertThat(Hops.reportCarrier(station.author(), base.core())).contains(van.author());
    assertThat(Hops.reportCarrier(van.author(), base.core())).isEmpty();
  }
}
