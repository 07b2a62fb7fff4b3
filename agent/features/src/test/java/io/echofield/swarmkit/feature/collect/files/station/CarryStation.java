package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.station.BaseContact;
import io.echofield.swarmkit.data.delivery.station.RunningSource;
import io.echofield.swarmkit.data.delivery.station.Source;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.data.transport.PacketRoute;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A station with one real source on simulated disks. */
final class CarryStation extends CarryMachine implements RunningSource {
  final SimulatedTree folder = addDisk(sim.random);
  final SimulatedDisks disks = new SimulatedDisks();
  final SimulatedTree state = addDisk(sim.random);
  boolean linkUp;

  /** Applies from the next start. */
  long largeBytes = Manifest.LARGE_FILE_BYTES;

  FolderStream stream;
  FileSource sender;

  /** Runs whenever the source has done all work that was due. */
  Runnable afterStep = () -> {};

  private final FolderSetting source;

  CarryStation(CarrySimulation sim, String name, Optional<Deletion> deletion) {
    super(sim, name);
    this.source = CollectSimulation.sourceWith(deletion);
  }

  @Override
  void open() throws IOException {
    stream =
        new FolderStream(
            source,
            folder,
            disks,
            state,
            path -> true,
            sim::now,
            session + 1,
            largeBytes,
            sim.random);
    sender =
        new FileSource(
            source,
            stream,
            sim.link,
            (to, note) -> sim.link.sendReport(this, note),
            () -> folder,
            sim.random);
  }

  void step() {
    if (linkUp) {
      self.roster.syncWith(sim.base.self.roster);
    }
    BaseContact contact =
        new BaseContact(
            sim.base.self.author(),
            sim.base.session,
            new PacketRoute(Optional.empty(), false, false),
            true);
    run(() -> {
      stream.setReceiver(Optional.of(self.roster.base()));
      sender.update(linkUp ? Optional.of(contact) : Optional.empty(), Optional.empty());
      var _ = sender.step();
      afterStep.run();
    });
  }

  void write(String path, Bytes content) {
    sim.log(this + " writes " + content.size() + " bytes to " + path);
    folder.put(path, content, TimeUnit.MILLISECONDS.toNanos(sim.now()));
    announce(path);
  }

  void remove(String path) {
    sim.log(this + " loses " + path);
    folder.remove(path);
    announce(path);
  }

  /** Tells the source of a changed path, as the kernel would. */
  void announce(String path) {
    run(() -> stream.scanner().visit(path));
  }

  AuditedStation fromOutside() {
    return new AuditedStation(
        pathAtBase(""), source, folder, disks, this, sim::now, this::announce, sim::log);
  }

  /** Returns where the base stores a file of this station. */
  String pathAtBase(String path) {
    return this + "/" + source.name() + "/" + path;
  }

  @Override
  public List<RunningSource> sources() {
    return List.of(this);
  }

  @Override
  public FolderSetting options() {
    return source;
  }

  @Override
  public <R> R call(Work<Source, R> work) throws IOException {
    R result = call(() -> sender, work);
    step();
    return result;
  }

  @Override
  public long revision() {
    return sim.now();
  }

  @Override
  public KnownSource status() {
    return running
        ? KnownSource.newBuilder().setSummary(sender.summary()).build()
        : KnownSource.getDefaultInstance();
  }
}
