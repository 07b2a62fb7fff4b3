package io.echofield.swarmkit.core.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Named readings reach the fleet by every route, and changing values cost no further messages. */
@Shows("X-61")
@Needs.Time
@Gate
class NamedReadingsTest {
  private static final long MINUTE = 60_000;
  private static final Reading TANK =
      new Reading("tank", 42_000, HealthState.OK, Optional.of("m³"));
  private static final Reading PRIVATE = new Reading("door", 1_000, HealthState.OK);

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell hq = swarm.cell("hq");
  private final VirtualNode base = swarm.node("base", hq);

  private static Findings details(List<Reading> details) {
    return new Findings(List.of(), details, new TreeMap<>());
  }

  private VirtualNode station(String name, VirtualCell cell) {
    VirtualNode station = swarm.node(name, cell);
    station.namedReadings = List.of("tank");
    station.machine = () -> details(List.of(TANK, PRIVATE));
    return station;
  }

  private static void start(VirtualSwarm swarm) {
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    swarm.run(6 * MINUTE);
  }

  private HealthReport seen(VirtualNode station) {
    return base.core().board().peer(station.author()).flatMap(Peer::report).orElseThrow();
  }

  @Test
  void theFirstValueArrivesWithItsCycleAndUnnamedOnesStayPrivate() {
    VirtualNode station = station("station", hq);
    station.machine = () -> details(List.of());
    start(swarm);
    station.machine = () -> details(List.of(TANK, PRIVATE));
    swarm.run(swarm.settings().healthMillis() + 1_000);
    assertThat(seen(station).namedReadings()).containsExactly(TANK);
    assertThat(seen(station).readings()).doesNotContain(PRIVATE);
    assertThat(hq.documents.get(station.id()).readings()).contains(TANK).doesNotContain(PRIVATE);
  }

  @ParameterizedTest(name = "radio: {0}")
  @ValueSource(booleans = {false, true})
  void aGatewayPassesThemOn(boolean radio) {
    VirtualCell site = radio ? swarm.cell("air", LinkLimits.radio(200, 60)) : swarm.cell("site");
    swarm.node("gateway", hq, site);
    VirtualNode station = station("station", site);
    start(swarm);
    assertThat(seen(station).namedReadings()).containsExactly(TANK);
    assertThat(hq.view(station).orElseThrow().far().report().orElseThrow().readings())
        .contains(TANK);
  }

  @Test
  void aFeedHasThem() {
    base.metered = true;
    List<VirtualNode> stations = List.of(station("one", hq), station("two", hq));
    start(swarm);
    Reading lower = new Reading("tank", 7_000, HealthState.OK);
    stations.forEach(station -> station.machine = () -> details(List.of(lower)));
    swarm.run(70 * MINUTE);
    stations.forEach(station -> assertThat(seen(station).namedReadings()).containsExactly(lower));
  }

  @Test
  void aVanCarriesThemOverItsRestart() {
    VirtualCell site = swarm.cell("site");
    VirtualNode station = station("station", site);
    VirtualNode van = swarm.node("van", site, hq);
    van.cut(hq);
    start(swarm);
    van.cut(site);
    swarm.run(30 * MINUTE);
    van.restart();
    van.relayReportsOf(List.of(station.author()));
    van.heal(hq);
    swarm.run(MINUTE);
    assertThat(seen(station).namedReadings()).containsExactly(TANK);
  }

  @Test
  void aCrowdedReportKeepsThem() {
    VirtualNode station = station("station", hq);
    List<Reading> others =
        IntStream.range(0, 40).mapToObj(i -> new Reading("a" + i, 0, HealthState.OK)).toList();
    station.machine = () -> Findings.of(others).and(details(List.of(TANK)));
    start(swarm);
    assertThat(seen(station).namedReadings()).containsExactly(TANK);
  }

  @Test
  void aBeaconThatIsTooLargeLosesThemButNoReport() {
    VirtualCell narrow =
        swarm.cell("narrow", new LinkLimits(6_000, true, 6_000, LinkLimits.Medium.LAN, 0));
    VirtualNode desk = swarm.node("desk", narrow);
    base.cells().add(narrow);
    List<Reading> large =
        IntStream.range(0, 11)
            .mapToObj(i ->
                new Reading(
                    "x".repeat(30) + (10 + i),
                    Long.MAX_VALUE,
                    i < 8 ? HealthState.OK : HealthState.DEGRADED))
            .toList();
    for (int i = 0; i < 10; i++) {
      VirtualNode station = station("station-" + i, hq);
      station.namedReadings = large.stream().map(Reading::name).limit(8).toList();
      station.machine = () -> Findings.of(large);
    }
    List<Integer> sizes = new ArrayList<>();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode node, VirtualCell to, Channel channel, int slot, Bytes frame) {
            if (to.equals(narrow)) {
              sizes.add(frame.size());
            }
          }
        });
    base.cut(narrow);
    start(swarm);
    base.heal(narrow);
    swarm.run(10_000);
    assertThat(sizes).allMatch(size -> size <= 6_000);
    assertThat(desk.core().board().peers()).hasSize(11);
  }

  @ParameterizedTest(name = "metered: {0}")
  @ValueSource(booleans = {false, true})
  void changingValuesAddNoFrames(boolean metered) {
    HourOfTraffic without = idleHour(0, metered);
    HourOfTraffic with = idleHour(HealthReport.NAMED_MAX, metered);
    assertThat(with.frames()).isEqualTo(without.frames());
    assertThat(with.bytes()).isLessThan(without.bytes() * 5 / 4);
  }

  private record HourOfTraffic(long frames, long bytes) {}

  private static HourOfTraffic idleHour(int readings, boolean metered) {
    VirtualSwarm idle = VirtualSwarm.closed(2);
    VirtualCell cell = idle.cell("hq");
    idle.node("base", cell);
    VirtualNode station = idle.node("station", cell);
    station.metered = metered;
    station.namedReadings = IntStream.range(0, readings).mapToObj(i -> "tank_" + i).toList();
    station.machine =
        () ->
            details(
                station.namedReadings.stream()
                    .map(name -> new Reading(name, station.wallMillis() % 99_991, HealthState.OK))
                    .toList());
    start(idle);
    HourOfTraffic before = new HourOfTraffic(cell.framesTotal(), cell.bytes);
    idle.run(60 * MINUTE);
    return new HourOfTraffic(cell.framesTotal() - before.frames(), cell.bytes - before.bytes());
  }
}
