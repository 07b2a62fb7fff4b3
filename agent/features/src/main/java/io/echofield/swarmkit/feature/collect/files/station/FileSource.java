package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Settling;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.delivery.NoteSender;
import io.echofield.swarmkit.data.delivery.station.BaseContact;
import io.echofield.swarmkit.data.delivery.station.Source;
import io.echofield.swarmkit.data.delivery.station.SourceExchange;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.PlannedPiece;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceReport;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Offers the pieces of a {@link FolderStream} to links and carriers. Each parcel has one piece, and
 * the ranges of the shipment are the numbers of pieces. Times are those of the stream's clock.
 */
public final class FileSource implements Source, AutoCloseable {
  // The piece size grows while delivery is fast. On a slow link it stays small, so that the first
  // files arrive early.
  private static final int PIECE_BYTES_MIN = 32 * 1_024;
  private static final int PIECE_BYTES_FIRST = 256 * 1_024;
  private static final long QUICK_PIECE_MILLIS = 10_000;
  private static final long NEXT_PIECE_MILLIS = 40_000;
  private static final int GROWTH_FACTOR_MAX = 16;
  private static final long SLOW_PIECE_MILLIS = 60_000;

  private static final int CARRIED_PIECE_BYTES_MIN = 256 * 1_024;

  /** Maximum size of a carried report or receipt, with room for a failure of every fixed piece. */
  public static final int STATUS_BYTES_MAX = 160 * FixedPieces.COUNT_MAX;

  /** A larger report leaves out its room, because the base ignores one that exceeds a note. */
  private static final int REPORT_BYTES_FOR_ROOM_MAX = PieceTransport.NOTE_BYTES_MAX - 200;

  private final FolderStream stream;
  private final PieceChain chain;
  private final OfferRules offers;
  private final ReceiptHandler receipts;
  private final SourceExchange<PlannedPiece> exchange;
  private final Supplier<FileTree> folderForServing;

  private Optional<SourceFault> folderFault = Optional.empty();
  private int pieceBytes = PIECE_BYTES_FIRST;

  /**
   * The limit for a single file, which arrives no earlier in small pieces. 0 if that is not known.
   */
  private int fileBytes;

  private boolean hasDiscarded;
  private boolean wasBlocked;

  /**
   * The lost hashes in the open report over a link, and whether the base has answered such a
   * report.
   */
  private List<Long> lostHashes = List.of();

  private boolean baseHasLostHashes;

  /** {@code folderForServing} returns a tree of the source's folder for use on another thread. */
  FileSource(
      FolderSetting source,
      FolderStream stream,
      PieceTransport transport,
      NoteSender notes,
      Supplier<FileTree> folderForServing,
      RandomGenerator random) {
    this.stream = stream;
    this.chain = stream.chain();
    this.offers = stream.offers();
    this.receipts = stream.receipts();
    this.folderForServing = folderForServing;
    this.exchange = new SourceExchange<>(source, transport, notes, stream::now, chain, random);
  }

  /**
   * Updates the contact with the base and the folder's error state.
   *
   * @param contact the contact with the base; empty while the base is unreachable
   * @param fault the error that makes the folder unusable, if any; no file is accessed while it
   *     persists
   */
  void update(Optional<BaseContact> contact, Optional<SourceFault> fault) {
    if (fault.isPresent() != folderFault.isPresent()) {
      exchange.restart();
    }
    if (!contact.map(BaseContact::route).equals(exchange.base().map(BaseContact::route))) {
      pieceBytes = Math.min(pieceBytes, PIECE_BYTES_FIRST);
    }
    if (!contact.equals(exchange.base())) {
      baseHasLostHashes = false;
    }
    exchange.setBase(contact);
    contact.map(BaseContact::session).ifPresent(chain::setReceiverSession);
    folderFault = fault;
  }

  /**
   * Handles a verified receipt. Receipts that do not match the latest report may be stale, and are
   * ignored.
   */
  @Override
  public void onReceipt(Author from, CollectNote note) throws IOException {
    PieceReceipt receipt = note.getReceipt();
    if (!exchange.accept(from, note.getSerial(), receipt.getHold())) {
      return;
    }
    Optional<PlannedPiece> answered = exchange.offered();
    if (receipt.getHold() == CollectHold.BUDGET
        && answered.filter(piece -> piece.getSize() > 2 * PIECE_BYTES_FIRST).isPresent()) {
      // A smaller piece may still fit into the budget.
      receipt = receipt.toBuilder().setDiscard(true).build();
      pieceBytes = Math.min(pieceBytes, PIECE_BYTES_FIRST);
    }

    if (!receipt.hasPosition()) {
      return;
    }
    baseHasLostHashes = true;
    Optional<PieceOffer> offered = answered.map(offers::offer);
    StreamPosition reported = chain.confirmed();
    if (folderFault.isEmpty()) {
      receipts.accept(from, receipt);
    }
    if (answered.isEmpty() && !reported.equals(chain.confirmed())) {
      exchange.restart();
    } else if (answered.isEmpty()) {
      exchange.end();
    } else if (!chain.next().map(offers::offer).equals(offered)) {
      adaptPieceSize(answered.get(), receipt.getDiscard());
      exchange.restart();
    }
    hasDiscarded |= receipt.getDiscard();
    fileBytes =
        hasDiscarded
            ? 0
            : (int) Math.min(PieceFormat.CONTENT_BYTES_MAX, receipt.getRoomBytes() / 2);
    // Use half of the receiver's free space, to allow for the header and partly filled blocks.
    pieceBytes = (int) Math.max(PIECE_BYTES_MIN, Math.min(pieceBytes, receipt.getRoomBytes() / 2));
  }

  private void adaptPieceSize(PlannedPiece piece, boolean discarded) {
    long millis = exchange.ageMillis();
    int size =
        Math.max(piece.getSize(), piece.getHeader().getSegmentsCount() * PieceFormat.BLOCK_BYTES);
    if (discarded || millis > SLOW_PIECE_MILLIS) {
      pieceBytes = Math.max(PIECE_BYTES_MIN, pieceBytes / 2);
    } else if (millis < QUICK_PIECE_MILLIS) {
      long factor = Math.min(GROWTH_FACTOR_MAX, NEXT_PIECE_MILLIS / Math.max(1, millis));
      pieceBytes =
          Math.max(pieceBytes, (int) Math.min(PieceFormat.CONTENT_BYTES_MAX, size * factor));
    }
  }

  @Override
  public long step() throws IOException {
    if (folderFault.isEmpty()) {
      stream.advance();
      if (!stream.lostHashes().equals(lostHashes)) {
        lostHashes = stream.lostHashes();
        baseHasLostHashes = false;
        exchange.restart();
      }
      offerNextPiece();
    }
    SourceReport.Builder report =
        report().addAllLostHashes(baseHasLostHashes ? List.of() : lostHashes);
    exchange.offered().map(offers::offer).ifPresent(report::setOffer);
    long wakeMillis = exchange.step(report.build(), receiptNeededMillis(report.getSummary()));
    if (folderFault.isEmpty()) {
      wakeMillis = Math.min(wakeMillis, Math.min(stream.hashAhead(), stream.nextAdvanceMillis()));
    }
    return Math.max(0, wakeMillis - stream.now());
  }

  private void offerNextPiece() throws IOException {
    if (chain.isBlocked() && !wasBlocked) {
      // Only a new receipt shows that the receiver has not begun to fetch the piece.
      exchange.restart();
    }
    wasBlocked = chain.isBlocked();
    if (exchange.mayOffer() && exchange.offered().isEmpty()) {
      if (chain.next().isEmpty()) {
        BaseContact base = exchange.base().orElseThrow();
        int bytes = base.route().slow() ? PIECE_BYTES_MIN : pieceBytes;
        chain.plan(bytes, base.near() ? Math.max(bytes, fileBytes) : bytes);
      }
      chain
          .next()
          .ifPresent(piece -> exchange.offer(piece, PieceFormat.manifest(piece), contentOf(piece)));
    }
  }

  private SourceReport.Builder report() {
    return SourceReport.newBuilder()
        .setSummary(summary())
        .setConfirmed(chain.confirmed())
        .setFailuresKnownBefore(chain.saved().getLastFailure() + 1)
        .addAllFailedPieces(chain.saved().getFailedPiecesList());
  }

  private long receiptNeededMillis(SourceSummary summary) {
    if ((summary.getWaitingFiles() == 0 && exchange.reported().getWaitingFiles() > 0)
        || !summary.getUnknownPieces().equals(exchange.reported().getUnknownPieces())) {
      return stream.now();
    }
    // Files are deleted only on a new receipt, because the base may have been restored meanwhile.
    return folderFault.isPresent() ? Long.MAX_VALUE : stream.nextDeleteMillis();
  }

  /** Returns the bytes of a piece, which any thread may read. */
  private Manifest.Content contentOf(PlannedPiece piece) {
    FileTree folder = folderForServing.get();
    return serving(folder, new PieceContent(folder, piece.getHeader()));
  }

  private Manifest.Content restOf(PlannedPiece piece) throws IOException {
    try (FileTree folder = folderForServing.get()) {
      return serving(folder, new PieceContent(folder, piece.getHeader()).keeping(chain::hasFileOf));
    }
  }

  private static Manifest.Content serving(FileTree folder, Manifest.Content content) {
    return (offset, length) -> {
      synchronized (content) {
        try (folder) {
          return content.read(offset, length);
        }
      }
    };
  }

  @Override
  public SourceSummary summary() {
    SourceSummary.Builder summary = stream.summary();
    if (chain.hasDataToSend() && exchange.hold() != CollectHold.NOT_HELD) {
      summary.setHold(exchange.hold());
    }
    // Report only the folder error, because all other errors would follow from it.
    folderFault.ifPresent(fault -> summary.clearFaults().addFaults(fault));
    return summary.build();
  }

  @Override
  public boolean pollArrival() {
    return receipts.pollArrival();
  }

  @Override
  public long revision() {
    return Objects.hash(chain.serial(), stream.readyCount());
  }

  @Override
  public CollectNote carriedReport(Author base) throws IOException {
    prepare(base);
    boolean awaitsReceipt =
        chain.hasDataToSend()
            || stream.nextDeleteMillis() != Long.MAX_VALUE
            || summary().hasUnknownPieces();
    SourceReport.Builder draft =
        report()
            .addAllLostHashes(stream.lostHashes())
            .addAllRemaining(stream.backlog().remainingAges())
            .setAwaitsReceipt(awaitsReceipt);
    if (folderFault.isEmpty() && draft.build().getSerializedSize() < REPORT_BYTES_FOR_ROOM_MAX) {
      stream.room().ifPresent(draft.getSummaryBuilder()::setRoom);
    }
    SourceReport report = exchange.orderForCarrier(draft.build());
    return CollectNote.newBuilder().setSerial(chain.serial()).setReport(report).build();
  }

  @Override
  public Range unconfirmed(Author base) throws IOException {
    prepare(base);
    return new Range(chain.confirmed().getNumber(), Long.MAX_VALUE);
  }

  @Override
  public Settling settling(Optional<Settling> earlier) throws IOException {
    return folderFault.isPresent() ? Settling.NONE : stream.settling(earlier);
  }

  private void prepare(Author base) throws IOException {
    if (chain.restartIfReplaced(base)) {
      exchange.restart();
    }
    if (folderFault.isEmpty()) {
      stream.advance();
    }
  }

  @Override
  public Optional<Shipment.Packed> pack(Author base, long position, int bytesMax)
      throws IOException {
    // A link may have delivered further pieces since the carrier's pass began.
    long start = Math.max(position, chain.confirmed().getNumber());
    if (folderFault.isPresent() || offers.isHeldBack(start + 1)) {
      return Optional.empty();
    }
    if (chain.outstanding().isPresent()) {
      exchange.restart();
    }
    return chain
        .fixedPiece(
            base,
            start + 1,
            Math.max(CARRIED_PIECE_BYTES_MIN, bytesMax - PieceFormat.HEADER_BYTES_MAX))
        .map(piece ->
            new Shipment.Packed(
                start,
                start + 1,
                ProtoBytes.encode(PieceFormat.offer(piece).setFixed(true).build()),
                PieceFormat.manifest(piece),
                contentOf(piece)));
  }

  /**
   * Returns the parcel that lets the receiver skip a piece, with those of its files that are left.
   * The source checks for itself, because a van may lie.
   */
  @Override
  public Optional<Shipment.Packed> substitute(Shipment.Packed lost) throws IOException {
    if (folderFault.isPresent() || isIntact(lost)) {
      return Optional.empty();
    }
    PieceOffer offer = PieceOffer.parseFrom(lost.details().toArray());
    Bytes skip = ProtoBytes.encode(offer.toBuilder().setSkip(true).build());
    Optional<PlannedPiece> piece =
        chain.findFixed(PieceFormat.positionOf(offer)).filter(this::hasOtherFiles);
    // A piece is superseded if the receiver has no room for it.
    if (piece.isEmpty() || offers.isSuperseded(offer)) {
      return Optional.of(Shipment.Packed.of(lost.start(), lost.end(), skip, Bytes.EMPTY));
    }
    Manifest.Content rest = restOf(piece.get());
    return Optional.of(
        new Shipment.Packed(
            lost.start(), lost.end(), skip, Manifest.of(offer.getSize(), rest), rest));
  }

  /** Whether a piece that cannot be read has files which need not wait for the next journey. */
  private boolean hasOtherFiles(PlannedPiece piece) {
    List<FileSegment> segments = piece.getHeader().getSegmentsList();
    return segments.size() > 1
        && segments.stream().noneMatch(PieceFormat::isSplit)
        && segments.stream().anyMatch(chain::hasFileOf);
  }

  private static boolean isIntact(Shipment.Packed packed) {
    try {
      return Manifest.of(packed.manifest().size(), packed.content()).equals(packed.manifest());
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public boolean isObsolete(Parcel parcel) throws IOException {
    // A skip with files may be their only copy, like the piece itself.
    Optional<PieceOffer> offer =
        PieceFormat.offerOf(parcel)
            .map(one -> one.toBuilder().setSkip(!PieceFormat.hasContent(one, parcel)).build());
    // While the folder is unusable, nothing shows which files it still has.
    return offer.isEmpty() || (folderFault.isEmpty() && !offers.isWorthCarrying(offer.get()));
  }

  @Override
  public boolean isSuperseded(Parcel parcel) {
    return PieceFormat.offerOf(parcel).filter(offers::isSuperseded).isPresent();
  }

  @Override
  public boolean onCarriedReceipt(Author base, CollectNote note) throws IOException {
    if (folderFault.isPresent()) {
      return false;
    }
    stream.advance();
    if (note.getReceipt().hasPosition() && receipts.acceptCarried(base, note)) {
      exchange.restart();
    }
    return true;
  }

  @Override
  public void close() {
    exchange.end();
  }
}
