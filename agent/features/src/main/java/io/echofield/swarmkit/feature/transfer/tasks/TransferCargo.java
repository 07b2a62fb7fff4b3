package io.echofield.swarmkit.feature.transfer.tasks;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.Download;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.model.TransferTexts;
import io.echofield.swarmkit.feature.transfer.storage.Spool;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.carry.TransferRange;
import io.echofield.swarmkit.wire.carry.TransferStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Lets vans and drives carry the bytes of transfer tasks. The ranges of a shipment are bytes of its
 * file.
 */
public final class TransferCargo implements Cargo {
  private static final String KIND = "task";

  private final FeatureContext node;
  private final Author self;
  private final TransferRunner runner;
  private final Offers offers;
  private final Spool spool;

  // How much the reader of each shipment has. After a restart, the next parcel or status shows it
  // again.
  private final Map<String, Long> confirmedBytes = new ConcurrentHashMap<>();
  private final Map<String, Long> receivedBytes = new ConcurrentHashMap<>();

  private volatile Replaced lastReplaced = new Replaced(List.of(), Set.of());

  private record Replaced(List<Transfer> among, Set<TaskKey> puts) {}

  public TransferCargo(FeatureContext node, TransferRunner runner, Offers offers, Spool spool) {
    this.node = node;
    this.self = node.signer().author();
    this.runner = runner;
    this.offers = offers;
    this.spool = spool;
  }

  /**
   * Returns the name of a transfer's shipment. A put leaves before its target has begun an attempt.
   */
  public static String nameOf(Transfer transfer) {
    return KIND
        + "/"
        + transfer.task().id()
        + "."
        + (transfer.kind() == TransferKind.PUT ? transfer.task().gen() : transfer.attempt());
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public void refresh() throws IOException {
    runner.update();
  }

  @Override
  public List<Shipment> shipments() {
    List<Transfer> open = runner.allowedTransfers();
    Set<String> names = open.stream().map(TransferCargo::nameOf).collect(Collectors.toSet());
    confirmedBytes.keySet().retainAll(names);
    receivedBytes.keySet().retainAll(names);
    Set<TaskKey> replaced = replacedPuts();
    List<Shipment> shipments = new ArrayList<>();
    for (Transfer transfer : open) {
      if (transfer.source().equals(self) && !replaced.contains(transfer.key())) {
        shipments.add(
            new TransferShipment(
                heading(transfer, transfer.reader()),
                transfer,
                offers,
                confirmedBytes.getOrDefault(nameOf(transfer), 0L)));
      } else if (transfer.reader().equals(self)) {
        status(transfer)
            .ifPresent(status ->
                shipments.add(
                    Shipment.ofStatus(
                        heading(transfer, transfer.source()), ProtoBytes.encode(status))));
      }
    }
    return shipments;
  }

  private static Shipment.Heading heading(Transfer transfer, Author destination) {
    String via = transfer.parameter(Transfer.VIA);

    return new Shipment.Heading(
        destination,
        nameOf(transfer),
        transfer.subject(),
        Optional.of(transfer.task()),
        NodeId.isLegal(via) ? via : "");
  }

  private Optional<TransferStatus> status(Transfer transfer) {
    return runner
        .receiptOf(transfer.key())
        .map(receipt ->
            TransferStatus.newBuilder()
                .setReceipt(Utf8.clip(receipt.error(), Body.REASON_BYTES_MAX))
                .build())
        .or(() ->
            Optional.ofNullable(receivedBytes.get(nameOf(transfer)))
                .map(bytes -> TransferStatus.newBuilder().setReceivedBytes(bytes).build()));
  }

  /** Returns the puts that are not carried unless a later one to the same path fails. */
  private Set<TaskKey> replacedPuts() {
    List<Transfer> open = runner.allowedTransfers();
    Replaced known = lastReplaced;
    if (!known.among().equals(open)) {
      known = new Replaced(open, Transfer.replacements(open).keySet());
      lastReplaced = known;
    }
    return known.puts();
  }

  /** Returns the transfer of a parcel from the ledger, which may be ahead of the runner. */
  private Optional<Transfer> transferOf(Parcel parcel) {
    return node.client().query(core -> transferOf(parcel, core));
  }

  public static Optional<Transfer> transferOf(Parcel parcel, SwarmNode core) {
    if (!parcel.name().matches("[0-9a-f]{32}\\.[0-9]+")) {
      return Optional.empty();
    }
    TaskKey key = new TaskId(Bytes.ofHex(parcel.name().substring(0, 2 * TaskId.BYTES))).key();
    return core.ledger().task(key).flatMap(task -> Transfer.ofTaskOrInput(task, core.self()));
  }

  private boolean isOver(Transfer transfer) {
    return transfer.task().isSettled()
        || TransferGate.isExpired(node, transfer, System.currentTimeMillis());
  }

  @Override
  public List<Parcel> obsolete(List<Parcel> parcels) {
    Optional<Transfer> transfer =
        transferOf(parcels.getFirst())
            .filter(one -> nameOf(one).equals(parcels.getFirst().shipment()) && !isOver(one));
    if (transfer.isEmpty() || replacedPuts().contains(transfer.get().key())) {
      return parcels;
    }
    long confirmed =
        TransferShipment.usableBytes(
            confirmedBytes.getOrDefault(nameOf(transfer.get()), 0L),
            offers.preparedSource(transfer.get().key()));
    // A log or a growing file differs when it is prepared again after a restart.
    Optional<ByteString> prepared =
        offers.preparedSource(transfer.get().key()).map(source -> ProtoBytes.proto(source.id()));
    return parcels.stream()
        .filter(parcel -> !parcel.isStatus())
        .filter(parcel ->
            parcel.end() <= confirmed
                || (prepared.isPresent()
                    && !prepared.equals(rangeOf(parcel).map(TransferRange::getFile))))
        .toList();
  }

  private static Optional<TransferRange> rangeOf(Parcel parcel) {
    return ProtoBytes.decode(parcel.details(), TransferRange.parser())
        .filter(range ->
            range.getGone()
                || (0 <= range.getSize()
                    && range.getSize() <= TransferMessage.FILE_BYTES_MAX
                    && parcel.start() <= range.getSize()
                    && parcel.size()
                        == Manifest.hashesBytes(range.getSize())
                            + Math.min(parcel.end(), range.getSize())
                            - parcel.start()));
  }

  @Override
  public Need need(Parcel parcel) throws IOException {
    Optional<Transfer> known = transferOf(parcel);
    if (known.isEmpty()) {
      return Need.LATER;
    }
    Transfer transfer = known.get();
    List<Author> ends =
        parcel.isStatus()
            ? List.of(transfer.reader(), transfer.source())
            : List.of(transfer.source(), transfer.reader());
    if (!ends.equals(List.of(parcel.origin(), self))) {
      return Need.NEVER;
    } else if (!nameOf(transfer).equals(parcel.shipment())) {
      return Need.LATER; // The entries of that attempt may still arrive.
    } else if (isOver(transfer) || (!parcel.isStatus() && rangeOf(parcel).isEmpty())) {
      return Need.NEVER;
    } else if (parcel.isStatus()) {
      return parcel.size() <= PieceTransport.NOTE_BYTES_MAX ? Need.NOW : Need.NEVER;
    }
    return needRange(transfer);
  }

  private Need needRange(Transfer transfer) throws IOException {
    runner.update();
    if (replacedPuts().contains(transfer.key())) {
      return Need.NEVER;
    }
    Optional<Boolean> ended = runner.withDownload(transfer, download -> download.end().isPresent());
    if (ended.isEmpty() && node.client().query(core -> isAboutToStart(transfer, core))) {
      throw new IOException("a transfer is starting");
    }
    return ended.map(isEnded -> isEnded ? Need.NEVER : Need.NOW).orElse(Need.LATER);
  }

  private boolean isAboutToStart(Transfer transfer, SwarmNode core) {
    TaskView task = transfer.task();
    boolean waitsForOther =
        task.prerequisite().isPresent()
            && core.ledger()
                .task(task.prerequisite().get().key())
                .filter(TaskView::isSettled)
                .isEmpty();
    return transfer.isPutToPath()
        && task.accepted()
        && !waitsForOther
        && core.waitReason(transfer.key()).isEmpty()
        && core.judge(task) instanceof ExecutionGate.Run;
  }

  /**
   * Stores one parcel at a time, because two carriers may bring different versions of a fetched
   * file.
   */
  @Override
  public synchronized boolean unload(Parcel parcel, Manifest.Content content) throws IOException {
    Optional<Transfer> transfer = transferOf(parcel).filter(one -> !isOver(one));
    if (transfer.isEmpty()) {
      return true;
    }
    boolean done = true;
    if (parcel.isStatus()) {
      ProtoBytes.decode(content.read(0, parcel.size()), TransferStatus.parser())
          .ifPresent(status -> onStatus(transfer.get(), status));
    } else {
      done = store(transfer.get(), parcel, content);
    }
    // The end of the task must be in the ledger before the carrier leaves.
    runner.update();
    return done;
  }

  private void onStatus(Transfer transfer, TransferStatus status) {
    if (status.hasReceipt()) {
      runner.addReceipt(transfer, new TransferMessage.Receipt(status.getReceipt()));
    }
    confirmedBytes.put(
        nameOf(transfer),
        status.hasReceipt() ? Long.MAX_VALUE : Math.max(0, status.getReceivedBytes()));
  }

  private boolean store(Transfer transfer, Parcel parcel, Manifest.Content content)
      throws IOException {
    TransferRange range = rangeOf(parcel).orElseThrow();
    int hashesBytes = range.getGone() ? 0 : Manifest.hashesBytes(range.getSize());
    Manifest manifest = new Manifest(range.getSize(), content.read(0, hashesBytes));
    if (range.getGone()
        || (transfer.kind() == TransferKind.PUT
            && !transfer.file().equals(Optional.of(manifest.id())))) {
      return runner
          .withDownload(
              transfer,
              download -> {
                download.failAsGone();
                return true;
              })
          .isPresent();
    }
    Manifest.Content file =
        (offset, length) -> content.read(hashesBytes + offset - parcel.start(), length);
    Optional<Boolean> hasMore = Optional.of(true);
    while (hasMore.orElse(false)) {
      hasMore =
          runner.withDownload(
              transfer,
              download -> {
                boolean more =
                    download.storeSome(
                        manifest, parcel.start(), Math.min(parcel.end(), range.getSize()), file);
                if (!more) {
                  onRangeStored(download, range);
                }
                return more;
              });
    }
    return hasMore.isPresent();
  }

  private void onRangeStored(TaskDownload download, TransferRange range) throws IOException {
    Transfer transfer = download.transfer();
    receivedBytes.put(
        nameOf(transfer), download.end().isPresent() ? Long.MAX_VALUE : download.writtenBytes());
    if (download.end().filter(Download.End::done).isPresent()
        && transfer.kind() != TransferKind.PUT) {
      spool.recordArrival(transfer, TransferTexts.summary(range.getSize(), range.getAttributes()));
    }
  }
}
