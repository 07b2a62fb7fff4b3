package io.echofield.swarmkit.data.delivery.carried;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Settling;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.station.RunningSource;
import io.echofield.swarmkit.data.delivery.station.Source;
import io.echofield.swarmkit.data.io.ProtoBytes;
import java.io.IOException;
import java.util.Optional;

/** The report and the data of one source, for one pass of loading a carrier. */
final class SourceShipment implements Shipment {
  private final RunningSource runner;
  private final Author base;

  /** Where the data ended when the pass began. A busy sensor must not keep it from ending. */
  private long end = Long.MAX_VALUE;

  SourceShipment(RunningSource runner, Author base) {
    this.runner = runner;
    this.base = base;
  }

  @Override
  public Heading heading() {
    return runner.options().kind().heading(base, runner.options().name());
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
    return Optional.of(ProtoBytes.encode(runner.call(source -> source.carriedReport(base))));
  }

  @Override
  public Settling settling(Optional<Settling> earlier) throws IOException {
    return runner.call(source -> source.settling(earlier));
  }

  @Override
  public long start() throws IOException {
    Source.Range range = runner.call(source -> source.unconfirmed(base));
    end = range.end();
    return range.start();
  }

  @Override
  public Optional<Packed> pack(long start, int bytesMax) throws IOException {
    return start >= end
        ? Optional.empty()
        : runner.call(source -> source.pack(base, start, bytesMax));
  }

  @Override
  public Optional<Packed> substitute(Packed lost) throws IOException {
    return runner.call(source -> source.substitute(lost));
  }
}
