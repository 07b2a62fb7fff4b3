package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;

/** The report and the batches of one source of messages, for one pass of loading a carrier. */
final class SpoolShipment implements Shipment {
  private final TopicRunner runner;
  private final Author base;

  /**
   * The end of the spool when the pass began. Without it, a busy sensor would keep the pass from
   * ending.
   */
  private long end;

  SpoolShipment(TopicRunner runner, Author base) {
    this.runner = runner;
    this.base = base;
  }

  @Override
  public Heading heading() {
    return MessageCargo.heading(base, runner.source().name());
  }

  @Override
  public long revision() {
    SourceSummary summary = runner.status().getSummary();
    return Objects.hash(summary.getMessages(), summary.getWaitingFiles(), summary.getFaultsCount());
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
    return Optional.of(runner.carry(CarriedSpool::report));
  }

  @Override
  public long start() throws IOException {
    end = runner.carry(CarriedSpool::end);
    return runner.carry(CarriedSpool::start);
  }

  @Override
  public Optional<Packed> pack(long start, int bytesMax) throws IOException {
    return runner.carry(spool -> spool.pack(start, end, bytesMax));
  }
}
