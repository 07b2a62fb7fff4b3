package io.echofield.swarmkit.data.delivery.carried;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.Confined;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.SinkExchange;
import io.echofield.swarmkit.data.delivery.station.RunningSource;
import io.echofield.swarmkit.data.delivery.station.Source;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets vans and drives carry the exchange of one kind of sources: data and reports go to the base,
 * and receipts come from it. It hands each call to the thread of its source or sink.
 */
public final class SourceCargo implements Cargo {
  private final SourceKind kind;
  private final DeliveryHost host;
  private final int statusBytesMax;

  public SourceCargo(SourceKind kind, DeliveryHost host, int statusBytesMax) {
    this.kind = kind;
    this.host = host;
    this.statusBytesMax = statusBytesMax;
  }

  @Override
  public String kind() {
    return kind.cargo();
  }

  @Override
  public void refresh() throws IOException {
    if (!host.isReady()) {
      throw starting();
    } else if (host.lacksBase() && sources().findAny().isPresent()) {
      throw new IOException("this machine does not know its base yet; bring a drive from the base");
    }
  }

  @Override
  public List<Shipment> shipments() {
    List<Shipment> all = new ArrayList<>();
    Optional<Author> base = host.currentBase();
    if (base.isPresent()) {
      sources().forEach(source -> all.add(new SourceShipment(source, base.get())));
      if (kind == SourceKind.FILES) {
        all.addAll(host.retirements(base.get()));
      }
    }
    for (KnownSource source : host.receivedSources()) {
      if (SourceKind.of(source.getSummary()) == kind && source.getCarried().getAwaitsReceipt()) {
        all.add(new ReceiptShipment(source, this::callSink));
      }
    }
    return all;
  }

  @Override
  public List<Parcel> obsolete(List<Parcel> parcels) throws IOException {
    Parcel first = parcels.getFirst();
    if (isForFormerBase(first)) {
      return parcels.stream().filter(Parcel::isStatus).toList();
    } else if (!host.isBase(first.destination())) {
      return host.isBase(first.origin()) && !hasSettled(first) ? List.of() : parcels;
    }
    return select(parcels, Source::isObsolete);
  }

  @Override
  public List<Parcel> superseded(List<Parcel> parcels) throws IOException {
    return isForFormerBase(parcels.getFirst()) ? parcels : select(parcels, Source::isSuperseded);
  }

  /** Whether the present base inherits one of this station's parcels. */
  private boolean isForFormerBase(Parcel parcel) {
    return !(parcel.isStatus() && host.isBase(parcel.origin()))
        && !host.currentBase()
            .map(parcel.destination()::equals)
            .orElseGet(() -> host.isBase(parcel.destination()));
  }

  private interface ParcelCondition {
    boolean holds(Source source, Parcel parcel) throws IOException;
  }

  /**
   * Returns the parcels with data for which a condition holds; none if their source is not running.
   */
  private List<Parcel> select(List<Parcel> parcels, ParcelCondition condition) throws IOException {
    Optional<RunningSource> running = source(parcels.getFirst().name());
    if (running.isEmpty()) {
      return List.of();
    }
    return running
        .get()
        .call(source -> {
          List<Parcel> selected = new ArrayList<>();
          for (Parcel parcel : parcels) {
            if (!parcel.isStatus() && condition.holds(source, parcel)) {
              selected.add(parcel);
            }
          }
          return selected;
        });
  }

  /** Whether the source to which a receipt goes has reported by a carrier that it needs none. */
  private boolean hasSettled(Parcel receipt) {
    return host.receivedSources().stream()
        .filter(source -> source.getSource().equals(receipt.name()))
        .map(KnownSource::getCarried)
        .anyMatch(contact ->
            !contact.getAwaitsReceipt()
                && ProtoBytes.bytes(contact.getStation()).equals(receipt.destination().bytes()));
  }

  @Override
  public Need need(Parcel parcel) throws IOException {
    if (!SourceKey.isLegalName(parcel.name())) {
      return Need.NEVER;
    } else if (parcel.isStatus()) {
      return parcel.size() <= statusBytesMax ? Need.NOW : Need.NEVER;
    }
    if (!host.isBase(parcel.destination())) {
      return Need.NEVER;
    }
    SourceKey key = host.keyOf(parcel);
    if (host.member(parcel.origin()).isPresent()) {
      return callSink(sink -> sink.need(key, parcel));
    }
    Need wish = host.needFromRemoved(key.station());
    return wish == Need.NOW ? callSink(sink -> sink.needWithoutReceipt(key, parcel)) : wish;
  }

  @Override
  public boolean unload(Parcel parcel, Manifest.Content content) throws IOException {
    SourceKey key = host.keyOf(parcel);
    if (!parcel.isStatus()) {
      return callSink(sink -> sink.unload(key, parcel, Optional.of(content)));
    }
    CollectNote note =
        ProtoBytes.decode(content.read(0, parcel.size()), CollectNote.parser())
            .orElse(CollectNote.getDefaultInstance());
    if (note.hasReport()
        && parcel.size() <= PieceTransport.NOTE_BYTES_MAX
        && host.isBase(parcel.destination())) {
      return callSink(
          note.getReport().getRetired() ? SourceKind.of(note.getReport()) : kind,
          sink -> {
            sink.onCarriedReport(key, parcel, note);
            return true;
          });
    } else if (kind.isReceipt(note)
        && host.hasSource(kind, parcel.name())
        && isCurrentBase(parcel.origin())) {
      return source(parcel.name())
          .orElseThrow(SourceCargo::starting)
          .call(source -> source.onCarriedReceipt(parcel.origin(), note));
    }
    return true;
  }

  /**
   * A lost base stays a member until it is removed, but its receipts must not release the last
   * copy.
   */
  private boolean isCurrentBase(Author member) throws IOException {
    return host.isBase(member)
        && host.currentBase().orElseThrow(SourceCargo::starting).equals(member);
  }

  @Override
  public void onDamaged(Parcel parcel) throws IOException {
    if (!parcel.isStatus()) {
      SourceKey key = host.keyOf(parcel);
      var _ = callSink(sink -> sink.unload(key, parcel, Optional.empty()));
    }
  }

  @Override
  public void onUnloadedAll(Parcel last) throws IOException {
    if (host.isBase(last.destination())) {
      SourceKey key = host.keyOf(last);
      var _ =
          callSink(sink -> {
            sink.onUnloadedAll(key);
            return true;
          });
      if (last.orphaned()) {
        host.forgetRemovedStations();
      }
    }
  }

  private Stream<RunningSource> sources() {
    return host.sources().stream().filter(source -> source.options().kind() == kind);
  }

  private Optional<RunningSource> source(String name) {
    return sources().filter(source -> source.options().name().equals(name)).findFirst();
  }

  private <R> R callSink(Confined.Work<SinkExchange, R> work) throws IOException {
    return callSink(kind, work);
  }

  private <R> R callSink(SourceKind of, Confined.Work<SinkExchange, R> work) throws IOException {
    return host.sink(of).orElseThrow(SourceCargo::starting).call(work);
  }

  private static IOException starting() {
    return new IOException("collect is starting");
  }
}
