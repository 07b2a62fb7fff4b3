package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.feature.carry.drive.SimulatedDrive;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedCarrier;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.feature.carry.van.SimulatedVan;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A base, three stations, two vans and two drives, with a simulated clock. The third station
 * deletes nothing.
 */
final class CarrySimulation {
  final Path folder;
  final SplittableRandom random;
  final CarryUplink link = new CarryUplink(this);
  final List<CarryStation> stations;
  final List<SimulatedVan> vans;
  final List<SimulatedCarrier> carriers;
  CarryBase base;

  /** Whether the base remembers its sources over a restart, and over a restore of its folder. */
  boolean keepsRegistry;

  private final List<String> story = new ArrayList<>();
  private int bases = 1;
  private long now;

  CarrySimulation(Path folder, long seed) throws IOException {
    this(folder, seed, Deletion.after(600_000));
  }

  CarrySimulation(Path folder, long seed, Deletion ofSecondStation) throws IOException {
    this.folder = folder;
    this.random = new SplittableRandom(seed);
    this.base = new CarryBase(this, "base");
    this.stations =
        List.of(
            new CarryStation(this, "station-1", Optional.of(Deletion.after(1_000))),
            new CarryStation(this, "station-2", Optional.of(ofSecondStation)),
            new CarryStation(this, "station-3", Optional.empty()));
    this.vans =
        List.of(
            new SimulatedVan(folder, "van-1", this::now),
            new SimulatedVan(folder, "van-2", this::now));
    this.carriers =
        List.of(
            vans.get(0),
            vans.get(1),
            new SimulatedDrive(folder.resolve("drive-1")),
            new SimulatedDrive(folder.resolve("drive-2")));
    SimulatedMember.introduce(
        Stream.concat(
                machines().stream().map(machine -> machine.self),
                vans.stream().map(van -> van.self))
            .toList());
    pass(0);
  }

  long now() {
    return now;
  }

  /** Returns the stations, and then the base. */
  List<CarryMachine> machines() {
    return Stream.<CarryMachine>concat(stations.stream(), Stream.of(base)).toList();
  }

  CarryStation station(Author author) {
    return stations.stream()
        .filter(one -> one.self.author().equals(author))
        .findAny()
        .orElseThrow();
  }

  Bytes randomBytes(int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  void log(String event) {
    story.add(now / 1_000 + " s: " + event);
  }

  String story() {
    return String.join("\n", story);
  }

  /** Lets time pass. Machines that have stopped start again first. */
  void pass(long seconds) {
    machines().forEach(CarryMachine::start);
    stations.forEach(CarryStation::step);
    // A real agent does not sleep through the moment at which it compares a file that is in doubt.
    long first = Math.min(seconds, 5);
    now += 1_000 * first;
    stations.forEach(CarryStation::step);
    now += 1_000 * (seconds - first);
    stations.forEach(CarryStation::step);
  }

  /**
   * Lets a carrier stop at a machine until it is done, {@code stays} returns false, or the machine
   * stops.
   */
  void stop(SimulatedCarrier carrier, CarryMachine machine, BooleanSupplier stays)
      throws IOException {
    long session = machine.session;
    log(carrier + " stops at " + machine);
    carrier.stopAt(
        machine.self, () -> stays.getAsBoolean() && machine.running && machine.session == session);
    log(carrier + " leaves with " + carrier.files().size() + " parcels");
  }

  /** Lets a carrier make complete stops, each after a journey of a minute. */
  void drive(SimulatedCarrier carrier, CarryMachine... route) throws IOException {
    for (CarryMachine machine : route) {
      pass(60);
      carrier.roster().syncWith(machine.self.roster);
      stop(carrier, machine, () -> true);
    }
  }

  /**
   * Replaces the base by a machine with a new key and an empty disk. Nobody else knows of that yet.
   */
  void replaceBase() {
    SimulatedMember old = base.self;
    link.dropAll();
    base = new CarryBase(this, "base-" + ++bases);
    base.self.roster.syncWith(old.roster);
    base.self.roster.remove(old.author());
    base.self.roster.changeKey();
    base.start();
  }
}
