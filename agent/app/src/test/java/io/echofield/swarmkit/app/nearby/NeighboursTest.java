package io.echofield.swarmkit.app.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.links.Contact;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The choices of a van that has contact with its base, among hubs that have none. */
class NeighboursTest {
  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell uplink = swarm.cell("uplink");
  private final VirtualNode base = swarm.node("base", uplink);
  private final VirtualNode van = swarm.node("van", uplink);
  private final List<Author> stations =
      IntStream.range(0, 4).mapToObj(n -> swarm.node("station-" + n).author()).sorted().toList();
  private Neighbours neighbours = neighbours(false);

  @BeforeEach
  void start() {
    base.start();
    van.start();
    swarm.run(60_000);
  }

  private static Neighbours neighbours(boolean metered) {
    return new Neighbours(
        new Contact(link -> true),
        metered,
        List.of(),
        (member, taken) -> new LinkName("to-" + member),
        0);
  }

  private void hear(
      Author member, String network, long roster, int brokerPort, boolean served, long now) {
    HubAnnouncement notice =
        new HubAnnouncement(member, roster, 8480, brokerPort, Bytes.EMPTY, false, served);
    neighbours.onAnnouncement(notice, new Neighbours.HubAddress(network, "192.0.2.7"), now);
  }

  private List<Neighbours.Connection> begun(long now) {
    return neighbours.poll(van.core(), false, now).linksToOpen();
  }

  @Test
  @Shows("N-9")
  void itCallsTheFirstTwoOnEachNetworkAndPrefersABroker() {
    hear(stations.get(0), "eth0", 1, 0, false, 0);
    hear(stations.get(1), "eth0", 1, 0, false, 0);
    hear(stations.get(2), "wlan0", 1, 0, false, 0);
    hear(stations.get(3), "eth0", 1, 8883, false, 0);

    assertThat(begun(0))
        .extracting(
            call -> stations.indexOf(call.hub().member()) + (call.broker() ? " broker" : " hub"))
        .containsExactly("3 broker", "0 hub", "2 hub");
  }

  @Test
  void aBrokerWithAnOlderRosterIsCalledAtItsHub() {
    hear(stations.get(0), "eth0", 0, 8883, false, 0);

    assertThat(begun(0)).extracting(Neighbours.Connection::broker).containsExactly(false);
  }

  @Test
  @Shows("N-9")
  void aVanWaitsForTheCallOfAHubOnlyIfThatKnowsItsRoster() {
    van.cut(uplink);
    swarm.run(1_000);
    neighbours.poll(van.core(), true, 0);
    long cutOff = Contact.CUT_OFF_AFTER_MILLIS;
    long roster = van.core().roster().version();
    hear(stations.get(0), "eth0", roster, 0, false, cutOff);
    hear(stations.get(1), "eth0", roster - 1, 0, false, cutOff);

    assertThat(neighbours.poll(van.core(), true, cutOff).linksToOpen())
        .extracting(call -> call.hub().member())
        .containsExactly(stations.get(1));
  }

  @Test
  void aHubThatNeverAnswersMakesWayForTheNext() {
    stations.forEach(station -> hear(station, "eth0", 1, 0, false, 0));
    assertThat(begun(0)).hasSize(2);

    Neighbours.Step step = neighbours.poll(van.core(), false, 12_000);

    assertThat(step.linksToClose()).hasSize(2);
    assertThat(step.linksToOpen())
        .extracting(call -> call.hub().member())
        .isEqualTo(stations.subList(2, 4));
    assertThat(step.hubOpen()).isFalse();
  }

  @Test
  @Shows("N-10")
  void aMeteredVanCallsOnlyAHubThatNobodyServes() {
    neighbours = neighbours(true);
    for (long now = 0; now <= 60_000; now += Neighbours.ANNOUNCE_INTERVAL_MILLIS) {
      hear(stations.get(0), "eth0", 1, 0, true, now);
      assertThat(begun(now)).isEmpty();
    }
    hear(stations.get(0), "eth0", 1, 0, false, 80_000);

    assertThat(begun(80_000)).hasSize(1);
  }

  @Test
  @Shows("N-7")
  @Needs.Time
  @Gate
  void aQuietVanCountsFromTheLossOfContactAndNotFromItsNextLook() {
    long steady = Contact.RECOVERED_AFTER_MILLIS;
    assertThat(begun(0)).isEmpty();
    assertThat(neighbours.isIdle(steady - 1)).isFalse();
    neighbours.trackContact(van.core(), steady);
    assertThat(neighbours.isIdle(steady)).isTrue();

    swarm.run(1_000);
    van.cut(uplink);
    swarm.run(1_000);
    long lost = steady + 2_000;
    neighbours.trackContact(van.core(), lost);

    assertThat(neighbours.isIdle(lost)).isFalse();
    assertThat(
            neighbours.poll(van.core(), false, lost + Contact.CUT_OFF_AFTER_MILLIS - 1).hubOpen())
        .isFalse();
    assertThat(neighbours.poll(van.core(), false, lost + Contact.CUT_OFF_AFTER_MILLIS).hubOpen())
        .isTrue();
  }

  @Test
  void aVanThatHearsAHubIsNotQuiet() {
    assertThat(begun(0)).isEmpty();
    hear(stations.get(0), "eth0", 1, 0, false, Contact.RECOVERED_AFTER_MILLIS);

    assertThat(neighbours.isIdle(Contact.RECOVERED_AFTER_MILLIS)).isFalse();
  }

  @Test
  void aHubThatIsHeardButNeverAnswersIsNamedUntilItLeaves() {
    for (long now = 0; now <= 300_000; now += Neighbours.POLL_MILLIS) {
      hear(stations.get(0), "eth0", 1, 0, false, now);
      begun(now);
      assertThat(neighbours.unreachable(van.core(), now)).hasSize(now < 12_000 ? 0 : 1);
    }
    assertThat(neighbours.unreachable(van.core(), 300_000))
        .containsExactly(
            new NearbyFields.Unreachable(van.core().nameOf(stations.get(0)), "192.0.2.7", 8480));

    begun(322_000);

    assertThat(neighbours.unreachable(van.core(), 322_000)).isEmpty();
  }

  @Test
  void aHubThatLeavesDuringTheCallIsNotNamed() {
    hear(stations.get(0), "eth0", 1, 0, false, 0);
    begun(0);
    begun(12_000);

    assertThat(neighbours.unreachable(van.core(), 12_000)).isEmpty();
  }
}
