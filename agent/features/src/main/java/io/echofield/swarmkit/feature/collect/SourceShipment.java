package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Shipment;
import java.io.IOException;
import java.util.Optional;

/** The report and the pieces of one folder, for the base. */
final class SourceShipment implements Shipment {
  private final DeliveryHost.Source runner;
  private final Author base;

  SourceShipment(DeliveryHost.Source runner, Author base) {
    this.runner = runner;
    this.base = base;
  }

  @Override
  public Heading heading() {
    return CollectCargo.heading(base, runner.source().name());
  }

  @Override
  public long revision() {
    return runner.revision();
  }

  @Override
  public boolean isContinuous() {
    return true;
  }

  @Override
  public long waitingBytes() {
    return runner.status().getSummary().getWaitingBytes();
  }

  @Override
  public Optional<Bytes> status() throws IOException {
    return Optional.of(runner.carry(source -> source.report(base)));
  }

  @Override
  public long start() throws IOException {
    return runner.carry(source -> source.start(base));
  }

  @Override
  public Optional<Packed> pack(long start, int bytesMax) throws IOException {
    return runner.carry(source -> source.pack(base, start, bytesMax));
  }

  @Override
  public Optional<Packed> substitute(Packed lost) throws IOException {
    return runner.carry(source -> source.substitute(lost));
  }
}
