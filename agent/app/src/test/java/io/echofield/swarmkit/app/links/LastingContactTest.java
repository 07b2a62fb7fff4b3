package io.echofield.swarmkit.app.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which contact a station must regain after an upgrade. */
class LastingContactTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a van at its hub,             nearby, false, false, false",
    "a van at its broker,          local,  false, false, false",
    "the base at its broker,       local,  true,  false, true",
    "a gateway on its link,        uplink, false, false, true",
    "a van that brings that link,  uplink, false, true,  false",
    "the base on a temporary link, uplink, true,  true,  true"
  })
  void onlyContactThatStaysCounts(
      String peer, String link, boolean isBase, boolean intermittent, boolean lasts) {
    VirtualSwarm swarm = VirtualSwarm.closed(1);
    VirtualCell home = swarm.cell("home");
    VirtualCell site = swarm.cell(link);
    VirtualNode base = swarm.node("base", isBase ? site : home);
    swarm.node("van", home, site);
    VirtualNode station = swarm.node("station", site);
    swarm.startAll();
    swarm.run(40_000);

    Contact contact = new Contact(name -> !OwnLinks.isFallback(name));
    assertThat(contact.isLasting(station.core(), base.author(), intermittent))
        .as(peer)
        .isEqualTo(lasts);
  }
}
