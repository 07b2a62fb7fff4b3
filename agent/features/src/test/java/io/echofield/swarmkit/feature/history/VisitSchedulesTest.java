package io.echofield.swarmkit.feature.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.carry.drive.SimulatedDrive;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedCarrier;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.feature.carry.van.SimulatedVan;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.wire.PeerWire;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After a carrier's return, the base shows the station as it was at the latest visit that has come
 * home. Real cores exchange the vans' beacons, and real stops the parcels. {@link HealthCargo}
 * needs a driver thread, so {@link Reports} stands in for it.
 */
@Campaign
@Needs.Time
class VisitSchedulesTest {
  private static final long MINUTE = 60_000;
  private static final long DAY = 24 * 60 * MINUTE;
  private static final long[] CLOCK_ERRORS = {
    0, 0, 0, -VirtualSwarm.WALL_START_MILLIS, -3 * DAY, 365 * DAY
  };

  @TempDir Path folder;
  private SplittableRandom random;
  private VirtualSwarm swarm;
  private VirtualCell depot;
  private VirtualCell site;
  private VirtualNode base;
  private VirtualNode station;
  private SimulatedMember baseStop;
  private SimulatedMember stationStop;
  private final Map<Traveller, Visit> visitByCarrier = new HashMap<>();
  private Optional<Visit> latest = Optional.empty();
  private final StringBuilder story = new StringBuilder();

  /** A carrier, with its node if it is a van. */
  private record Traveller(SimulatedCarrier parcels, Optional<VirtualNode> node) {}

  private record Visit(long millis, List<Reading> readings, String version) {}

  static LongStream seeds() {
    // In seed 167, a van loses power just after it has met a station whose clock is behind.
    return LongStream.concat(LongStream.of(167), Sizes.seeds("visit.seeds", 10, 300));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Shows("N-13")
  void theBaseShowsTheStationAsItWasAtTheVisit(long seed) throws IOException {
    List<Traveller> carriers = start(seed);
    for (int step = 1; step <= 24; step++) {
      Traveller carrier = carriers.get(random.nextInt(carriers.size()));
      disturb(carrier, step);
      if (visitByCarrier.containsKey(carrier) && random.nextInt(4) > 0) {
        comeHome(carrier);
      } else {
        visit(carrier, step);
      }
      latest.ifPresent(this::assertShown);
    }
    assertThat(latest).isPresent();
  }

  private List<Traveller> start(long seed) throws IOException {
    random = new SplittableRandom(seed);
    swarm = VirtualSwarm.closed(seed);
    depot = swarm.cell("depot");
    site = swarm.cell("site");
    base = swarm.node(depot);
    station = swarm.node(depot, site);
    station.version = "0.4.0";
    baseStop = new SimulatedMember(folder, "base");
    stationStop = new SimulatedMember(folder, "station");
    baseStop.cargoes.add(new Reports(base));
    stationStop.cargoes.add(new Reports(station));
    SimulatedMember.introduce(List.of(baseStop, stationStop));
    List<Traveller> carriers = List.of(van("van-1"), van("van-2"), drive("red"), drive("blue"));
    swarm.startAll();
    swarm.run(MINUTE); // On the workbench.
    station.cut(depot);
    swarm.run(20 * MINUTE);
    return carriers;
  }

  private Traveller van(String name) throws IOException {
    VirtualNode node = swarm.node(depot, site);
    node.cut(depot);
    node.cut(site);
    return new Traveller(new SimulatedVan(folder, name, () -> 0), Optional.of(node));
  }

  private Traveller drive(String name) {
    return new Traveller(new SimulatedDrive(folder.resolve(name)), Optional.empty());
  }

  private void disturb(Traveller carrier, int step) throws IOException {
    switch (random.nextInt(8)) {
      case 0, 1 -> {
        station.crash();
        station.clock.skewMillis = CLOCK_ERRORS[random.nextInt(CLOCK_ERRORS.length)];
        station.version = "0.4." + step;
        station.start();
        tell("the station restarts, its clock off by " + station.clock.skewMillis / DAY + " d");
      }
      case 2 -> {
        base.restart();
        tell("the base restarts");
      }
      case 3 -> {
        carrier.parcels().crash(true);
        carrier
            .node()
            .ifPresent(van -> {
              van.restart();
              van.relayReportsOf(List.of(station.author()));
            });
        tell(carrier.parcels() + " loses power");
      }
      default -> {}
    }
  }

  private void visit(Traveller carrier, int step) throws IOException {
    boolean isUp = random.nextBoolean();
    List<Reading> readings =
        List.of(
            new Reading("disk_pct", 1_000L * step, HealthState.OK),
            new Reading("pump_up", isUp ? 1_000 : 0, isUp ? HealthState.OK : HealthState.CRITICAL));
    station.machine = () -> Findings.of(readings);
    swarm.run(random.nextLong(3 * MINUTE, 25 * MINUTE));
    tell(carrier.parcels() + " makes visit " + step);
    visitByCarrier.put(carrier, new Visit(base.wallMillis(), readings, station.version));
    carrier.node().ifPresent(van -> van.relayReportsOf(List.of(station.author())));
    stop(carrier, site, stationStop);
  }

  private void comeHome(Traveller carrier) throws IOException {
    swarm.run(random.nextLong(MINUTE, 10 * MINUTE));
    tell(carrier.parcels() + " comes home");
    stop(carrier, depot, baseStop);
    Visit brought =
        random.nextInt(4) == 0 ? visitByCarrier.get(carrier) : visitByCarrier.remove(carrier);
    latest =
        latest.filter(known -> known.millis() > brought.millis()).or(() -> Optional.of(brought));
  }

  /** A van's beacons may come before or after its parcels. */
  private void stop(Traveller carrier, VirtualCell cell, SimulatedMember member)
      throws IOException {
    carrier.node().ifPresent(van -> van.heal(cell));
    swarm.run(random.nextBoolean() ? 1 : MINUTE / 2);
    carrier.parcels().visit(member);
    swarm.run(MINUTE);
    carrier.node().ifPresent(van -> van.cut(cell));
  }

  private void assertShown(Visit visit) {
    PeerView view = base.core().board().view(station.author(), base.wallMillis()).orElseThrow();
    assertThat(view.readings()).as("%s", story).containsAll(visit.readings());
    assertThat(view.peer().orElseThrow().version()).as("%s", story).isEqualTo(visit.version());
    assertThat(view.isCarried()).as("%s", story).isTrue();
    assertThat(view.lastSeenWallMillis())
        .as("%s", story)
        .isBetween(visit.millis() - MINUTE, base.wallMillis());
  }

  private void tell(String event) {
    long minutes = (base.wallMillis() - VirtualSwarm.WALL_START_MILLIS) / MINUTE;
    story.append('\n').append(minutes).append(" min: ").append(event);
  }

  private final class Reports implements Cargo {
    private final VirtualNode node;

    Reports(VirtualNode node) {
      this.node = node;
    }

    @Override
    public String kind() {
      return Parcel.HEALTH;
    }

    @Override
    public List<Shipment> shipments() {
      Shipment.Heading home =
          new Shipment.Heading(baseStop.author(), kind() + "/report", "", Optional.empty(), "");
      return node.equals(base)
          ? List.of()
          : List.of(Shipment.ofStatus(home, PeerWire.encode(node.core().asPeer())));
    }

    @Override
    public List<Parcel> obsolete(List<Parcel> parcels) {
      return List.of();
    }

    @Override
    public Need need(Parcel parcel) {
      return Need.NOW;
    }

    @Override
    public boolean unload(Parcel parcel, Manifest.Content content) throws IOException {
      Peer report =
          ((Decoded.Accepted<Peer>) PeerWire.decode(content.read(0, parcel.size()))).value();
      return node.command(new Command.ImportReport(report)).isPresent();
    }
  }
}
