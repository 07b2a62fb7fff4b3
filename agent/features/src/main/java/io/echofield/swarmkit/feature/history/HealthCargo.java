package io.echofield.swarmkit.feature.history;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.core.health.CollectReading;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.OwnLinks;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.wire.PeerWire;
import io.echofield.swarmkit.wire.carry.CarriedHealth;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lets vans and drives take a station's health report and history to the base (N-13). */
final class HealthCargo implements Cargo, AfterCommitHook {
  private static final String SHIPMENT = Parcel.HEALTH + "/report";
  private static final long LOOK_MILLIS = 1_000;

  /**
   * The pause while a link leads to the base. No van is met in the first 20 s without one (N-7).
   */
  private static final long LINKED_LOOK_MILLIS = 5_000;

  /** A larger status is discarded. No station packs as much. */
  private static final int STATUS_BYTES_MAX =
      2 * HistoryCopy.BYTES_MAX + CarriedSlices.HOURS_BYTES_MAX;

  private final FeatureContext node;
  private final HealthHistory history;
  private final HistoryExchange exchange;
  private final Supplier<Carriers> carriers;
  private final Supplier<Set<ExecutionHook>> hooks;
  private volatile Optional<Report> waiting = Optional.empty();

  // Confined to the driver thread.
  private final ReportDemand demand = new ReportDemand();
  private long nextLookMillis = Long.MIN_VALUE;

  HealthCargo(
      FeatureContext node,
      HealthHistory history,
      HistoryExchange exchange,
      Supplier<Carriers> carriers,
      Supplier<Set<ExecutionHook>> hooks) {
    this.node = node;
    this.history = history;
    this.exchange = exchange;
    this.carriers = carriers;
    this.hooks = hooks;
  }

  @Override
  public long afterCommit(NodeDriver driver, SwarmNode core, Now now) {
    if (now.monoMillis() >= nextLookMillis) {
      boolean soughtVan = demand.seeksVan();
      look(core);
      if (demand.seeksVan() && !soughtVan) {
        carriers.get().wake();
      }
      return Long.MAX_VALUE;
    }
    // A van may just have arrived.
    return demand.isNeeded() ? nextLookMillis : Long.MAX_VALUE;
  }

  private void look(SwarmNode core) {
    Optional<Author> base = baseOf(core);
    Now now = core.now();
    ReportDemand.Contact contact =
        base.map(author -> contact(author, core)).orElse(ReportDemand.Contact.OWN_LINK);
    if (contact == ReportDemand.Contact.OWN_LINK) {
      nextLookMillis = now.monoMillis() + LINKED_LOOK_MILLIS;
      demand.onLinked(now.monoMillis());
      waiting = Optional.empty();
      return;
    }
    nextLookMillis = now.monoMillis() + LOOK_MILLIS;
    demand.observe(
        contact,
        core.board().presentPeers(now.wallMillis()).size(),
        new ReportDemand.Facts(
            core.report().<Map<String, HealthState>>map(HealthReport::problems).orElse(Map.of()),
            core.profile(core.self())),
        now.monoMillis());
    if (!demand.isNeeded() || core.report().isEmpty()) {
      waiting = Optional.empty();
    } else if (waiting
        .filter(one -> one.base.equals(base.get()) && one.revision == demand.revision())
        .isEmpty()) {
      waiting = Optional.of(new Report(base.get(), demand.revision()));
    }
  }

  private static Optional<Author> baseOf(SwarmNode core) {
    return core.roster().base().map(Member::author).filter(base -> !base.equals(core.self()));
  }

  private static ReportDemand.Contact contact(Author base, SwarmNode core) {
    if (core.board().viewIfReachable(base, core.now().wallMillis()).isEmpty()) {
      return ReportDemand.Contact.NONE;
    }
    return core.links().stream()
            .anyMatch(link -> !OwnLinks.isFallback(link.name()) && !link.peers().isEmpty())
        ? ReportDemand.Contact.OWN_LINK
        : ReportDemand.Contact.NEIGHBOUR;
  }

  @Override
  public String kind() {
    return Parcel.HEALTH;
  }

  @Override
  public void refresh() throws IOException {
    boolean isEarly =
        node.client()
            .query(core -> {
              demand.onCarrier(core.now().monoMillis());
              look(core);
              return demand.isNeeded() && core.report().isEmpty();
            });
    if (isEarly) {
      throw new IOException("the first health check is running");
    }
  }

  @Override
  public List<Shipment> shipments() {
    return waiting.<List<Shipment>>map(List::of).orElse(List.of());
  }

  @Override
  public List<Parcel> obsolete(List<Parcel> parcels) {
    Optional<Author> base = node.client().query(HealthCargo::baseOf);
    return base.equals(Optional.of(parcels.getFirst().destination())) ? List.of() : parcels;
  }

  @Override
  public Need need(Parcel parcel) {
    return parcel.shipment().equals(SHIPMENT)
            && parcel.isStatus()
            && parcel.size() <= STATUS_BYTES_MAX
        ? Need.NOW
        : Need.NEVER;
  }

  @Override
  public boolean unload(Parcel parcel, Manifest.Content content) throws IOException {
    CarriedHealth carried =
        ProtoBytes.decode(content.read(0, parcel.size()), CarriedHealth.parser())
            .orElse(CarriedHealth.getDefaultInstance());
    if (!(PeerWire.decode(ProtoBytes.bytes(carried.getReport()))
            instanceof Decoded.Accepted<Peer> read)
        || !read.value().author().equals(parcel.origin())
        || read.value().report().isEmpty()) {
      return true;
    }
    Peer report = read.value();
    try {
      var _ = node.client().execute(new Command.ImportReport(report));
    } catch (CallRefusal e) {
      throw new IOException(e.getMessage(), e);
    }
    Optional<Peer> known = node.client().query(core -> core.board().peer(parcel.origin()));
    if (known.flatMap(Peer::report).isPresent()) {
      // The error of the clock in an earlier session is unknown.
      long behind = known.get().session() == report.session() ? known.get().reportLagMillis() : 0;
      CarriedSlices.store(
          carried, behind, exchange.copy(parcel.origin()), System.currentTimeMillis());
    }
    return true;
  }

  /** One revision of the shipment. It is packed for the first carrier that asks. */
  private final class Report implements Shipment {
    private final Author base;
    private final long revision;

    @GuardedBy("this")
    private Optional<Peer> self = Optional.empty();

    @GuardedBy("this")
    private CarriedHealth slices = CarriedHealth.getDefaultInstance();

    Report(Author base, long revision) {
      this.base = base;
      this.revision = revision;
    }

    @Override
    public Heading heading() {
      return new Heading(base, SHIPMENT, "the health report", Optional.empty(), "");
    }

    @Override
    public long revision() {
      return revision;
    }

    @Override
    public boolean describesLoad() {
      return true;
    }

    @Override
    public synchronized Optional<Bytes> status() {
      if (self.isEmpty()) {
        self = Optional.of(node.client().query(SwarmNode::asPeer));
        try {
          slices =
              CarriedSlices.pack(history, self.get().lastSeenWallMillis())
                  .setScales(ProtoBytes.proto(ReadingScale.encode(exchange.ownScales())))
                  .build();
        } catch (IOException e) {
          // A damaged disk must not keep its own report from the base.
        }
      }
      Peer current =
          self.get().withReport(self.get().report().map(all -> all.without(this::isNoLongerLate)));
      return Optional.of(
          ProtoBytes.encode(
              slices.toBuilder().setReport(ProtoBytes.proto(PeerWire.encode(current))).build()));
    }

    /** Whether a reading is about overdue data that is home by the time this report is. */
    private boolean isNoLongerLate(Reading reading) {
      return CollectReading.kindOf(reading).equals(Optional.of(CollectReading.LATE))
          && (isLoaded(CollectReading.LATE.source(reading)) || hasEnded(reading));
    }

    /** The carrier may have brought a receipt since the last health cycle. */
    private boolean hasEnded(Reading reading) {
      return node.client()
          .query(core ->
              hooks.get().stream()
                  .flatMap(hook -> hook.findings().stream())
                  .noneMatch(current -> current.readings().contains(reading)));
    }

    private boolean isLoaded(String source) {
      List<Carriers.Loaded> loads =
          Stream.of(Parcel.COLLECT, Parcel.MESSAGES)
              .flatMap(kind -> carriers.get().carrying(base, kind + "/" + source).stream())
              .toList();
      return !loads.isEmpty() && loads.stream().allMatch(Carriers.Loaded::complete);
    }
  }
}
