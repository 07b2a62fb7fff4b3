package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.delivery.FileLosses;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.DeliveredRanges;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Mark;
import io.echofield.swarmkit.wire.collect.DeliveredRange;
import io.echofield.swarmkit.wire.collect.DepartedFiles;
import io.echofield.swarmkit.wire.collect.FileLoss;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.StreamFork;
import io.echofield.swarmkit.wire.collect.UnknownPieces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Durably counts the files that have left a station, and knows which of them the receiver lacks.
 * Not thread-safe.
 *
 * <p>Whenever the stream adopts a receiver's position, it begins a new <i>branch</i> of pieces
 * there. The receiver has the pieces that lead to the present branch. So a loss ends if a newer
 * backup or the former disk is put back.
 */
final class LossRecord {
  static final int FILES_AT_ONCE_MAX = 1_000;

  static final int RANGES_MAX = 512;

  private static final String FILE = "departed";
  private static final int SLOT_BYTES = 40 * 1_024;

  private final SlotFile<DepartedFiles> file;
  private final DepartedFiles.Builder state;
  private final DeliveredRanges ranges;

  private List<FileLoss> losses;
  private List<FileLoss> lossesInBothSlots = List.of();
  private boolean hasReceipt;
  private boolean hasLinkReceipt;
  private boolean unsaved;

  /** {@code newId} identifies the record if there is none yet. */
  LossRecord(FileTree tree, long newId) throws IOException {
    this.file =
        SlotFile.inTwoFiles(
            tree, FILE, SLOT_BYTES, DepartedFiles.parser(), DepartedFiles::getRevision);
    this.state = file.load().orElse(DepartedFiles.getDefaultInstance()).toBuilder();
    if (state.getId() == 0) {
      state.setId(newId);
    }
    this.ranges = new DeliveredRanges(state.getDeliveredList());
    this.losses = addUp();
    this.unsaved = !allocate();
  }

  /** Opens the record of a source that does not run; empty if it has none. */
  static Optional<LossRecord> openSaved(FileTree tree) throws IOException {
    return tree.stat(FILE).isPresent() ? Optional.of(new LossRecord(tree, 0)) : Optional.empty();
  }

  /** Whether the source's records are of this folder. Those of another one show no loss. */
  boolean isOf(String folder) {
    return state.getFolder().isEmpty() || state.getFolder().equals(folder);
  }

  void setFolder(String folder) {
    if (unsaved || !state.getFolder().equals(folder) || state.getRenamed()) {
      state.setFolder(folder).clearRenamed();
      save();
    }
  }

  /** Whether a removed source's folder is among these, or was at an earlier call. */
  boolean checkRenamed(Set<String> collectedFolders) {
    if (!state.getRenamed() && collectedFolders.contains(state.getFolder())) {
      state.setRenamed(true);
      save();
    }
    return state.getRenamed();
  }

  /** Returns the files that have left the station, and that the receiver is known to have. */
  List<DeliveredRange> delivered() {
    return state.getDeliveredList().stream().filter(range -> !isMissing(range)).toList();
  }

  /**
   * Counts files that are gone, as delivered if they have a home piece. Their records must be
   * removed before the next call.
   */
  void count(Map<FileIndex.Key, TrackedFile> files) {
    state.clearCounted();
    files.forEach((key, gone) -> {
      FileLoss.Builder one = FileLosses.ofFile(gone.seen().modifiedSeconds()).toBuilder();
      state.addCounted(tag(key, gone));
      if (gone.homePiece() > 0) {
        ranges.add(branchOf(gone.homePiece()), gone.homePiece(), one.build());
      } else {
        addDeleted(key, gone, one.setCause(FileLoss.Cause.DELETED));
      }
    });
    save();
  }

  private void addDeleted(FileIndex.Key key, TrackedFile gone, FileLoss.Builder one) {
    boolean precedesRestore =
        state.getRestoredClock() > 0 && gone.waitingSinceMillis() <= state.getRestoredClock();
    one.setEstimated(precedesRestore).setDoubtful(precedesRestore ? 1 : 0);
    if (hasReceipt) {
      state.addLosses(one);
    } else {
      state.setMissingAtStart(FileLosses.sum(state.getMissingAtStart(), one.build()));
    }
    boolean isEmpty = gone.seen().size() == 0;
    // Without a clock, a file that was rewritten in place has the sighting of its earlier version.
    boolean mayBeRewritten =
        gone.delivered().size() == gone.seen().size()
            || (gone.is(Mark.EDITED) && !gone.is(Mark.GROWN));
    boolean hasOwnSighting = !isEmpty && !mayBeRewritten;
    if (gone.packedHash().isPresent()) {
      state.addLostHashes(gone.packedHash().get().longAt(0));
    } else if (isEmpty || (hasOwnSighting && precedesRestore)) {
      // No hash of its content identifies an empty file, which may have been in a piece too.
      state.addLostHashes(gone.sightingHash(key));
    } else if (hasOwnSighting && !hasLinkReceipt) {
      state.addHashesAtStart(gone.sightingHash(key));
    }
    if (hasOwnSighting && gone.packedHash().isEmpty() && !precedesRestore) {
      state.addUnlistedHashes(gone.sightingHash(key));
    }
  }

  /** Names a deleted file that was put back to the receiver, which finds it when it arrives. */
  void onNewFile(FileIndex.Key key, TrackedFile file) {
    if (state.getUnlistedHashesCount() == 0) {
      return;
    }
    long hash = file.sightingHash(key);
    if (state.getUnlistedHashesList().contains(hash)) {
      list(List.of(hash));
      save();
    }
  }

  /** Lets reports name these files from now on. Equal files have one hash each. */
  private void list(List<Long> hashes) {
    List<Long> unlisted = new ArrayList<>(state.getUnlistedHashesList());
    List<Long> atStart = new ArrayList<>(state.getHashesAtStartList());
    hashes.forEach(unlisted::remove);
    hashes.forEach(atStart::remove);
    state.clearUnlistedHashes().addAllUnlistedHashes(unlisted);
    state.clearHashesAtStart().addAllHashesAtStart(atStart).addAllLostHashes(hashes);
  }

  private static long tag(FileIndex.Key key, TrackedFile file) {
    return key.low() + file.seen().fingerprint() + file.changedMillis();
  }

  /**
   * Returns a test for the records that a crash has left in the index although they are counted.
   */
  BiPredicate<FileIndex.Key, TrackedFile> counted() {
    Set<Long> tags = Set.copyOf(state.getCountedList());
    return (key, record) -> tags.contains(tag(key, record));
  }

  /**
   * Takes note of a receipt which shows that the station was restored. It may have delivered any of
   * its waiting files after the backup, and only the receiver knows which.
   */
  void onStationRestored(long nowMillis) {
    if (state.hasMissingAtStart()) {
      state
          .getMissingAtStartBuilder()
          .setEstimated(true)
          .setDoubtful(state.getMissingAtStart().getFiles());
    }
    list(List.copyOf(state.getHashesAtStartList()));
    state.setRestoredClock(nowMillis);
    save();
  }

  /**
   * Takes note of a receiver with another disk. If files are missing before the first receipt, only
   * the former one could have shown that the station was not restored.
   */
  void onOtherDisk(boolean seeksFiles, long nowMillis) {
    if (state.hasMissingAtStart() || (seeksFiles && !hasReceipt)) {
      onStationRestored(nowMillis);
    }
  }

  /** {@code foundFiles} is how many of the deleted files the receiver has nevertheless. */
  void onReceipt(long foundFiles) {
    hasReceipt = true;
    if (state.hasMissingAtStart() || state.getFoundFiles() != foundFiles) {
      state.addLosses(state.getMissingAtStart()).clearMissingAtStart();
      state.setFoundFiles(foundFiles);
      save();
    }
  }

  /**
   * Stops naming the deleted files that were in no piece. A carrier's receipt does not allow that:
   * it may be older than a restore of the station, which has then forgotten its latest pieces.
   */
  void onLinkReceipt() {
    hasLinkReceipt = true;
    if (state.getHashesAtStartCount() > 0) {
      state.clearHashesAtStart();
      save();
    }
  }

  /**
   * Takes note that the present branch begins with pieces which the station has forgotten. Only the
   * receiver knows their files.
   */
  void onUnknownPieces(long first, long last, long nowMillis) {
    state.getUnknownPiecesBuilder().setBranch(branch()).setFirst(first).setLast(last);
    state.setUnknownClock(nowMillis);
    save();
  }

  /** Returns the question for the receiver, if there is one. */
  Optional<UnknownPieces> unknownPieces(long oldestWaitingMillis) {
    boolean isResending = oldestWaitingMillis <= state.getUnknownClock();
    return Optional.of(state.getUnknownPieces().toBuilder().setResending(isResending).build())
        .filter(pieces -> state.hasUnknownPieces());
  }

  /**
   * Counts the files of the unknown pieces as delivered and gone, if this is the awaited answer.
   */
  void adopt(UnknownPieces answer) {
    UnknownPieces asked = state.getUnknownPieces();
    if (state.hasUnknownPieces() && answer.toBuilder().clearFiles().build().equals(asked)) {
      answer.getFilesList().stream()
          .limit(DeliveredRanges.IN_NOTE_MAX)
          .filter(
              range -> asked.getFirst() <= range.getFirst() && range.getLast() <= asked.getLast())
          .map(range -> withCause(range, FileLoss.Cause.NONE))
          .forEach(
              range -> ranges.add(range.toBuilder().setBranch(branchOf(range.getLast())).build()));
      state.clearUnknownPieces();
      save();
    }
  }

  /** Returns the number of the present branch. */
  int branch() {
    return state.getForksCount();
  }

  /** Returns the branch that brought one of the pieces which lead to the present branch. */
  private int branchOf(long piece) {
    int branch = branch();
    while (branch > 0 && piece <= state.getForks(branch - 1).getPiece()) {
      branch = state.getForks(branch - 1).getParent();
    }
    return branch;
  }

  /** Returns the last piece of a branch that leads to another branch; 0 if none does. */
  private long lastPiece(int of, int leadingTo) {
    long last = Long.MAX_VALUE;
    int branch = leadingTo;
    for (; branch > of; branch = state.getForks(branch - 1).getParent()) {
      last = Math.min(last, state.getForks(branch - 1).getPiece());
    }
    return branch == of ? last : 0;
  }

  /** Returns the last piece that leads both to the present branch and to a fork. */
  long lastSharedPiece(StreamFork fork) {
    long last = 0;
    for (int branch = 0; branch <= branch(); branch++) {
      last =
          Math.max(
              last, Math.min(lastPiece(branch, branch()), lastPiece(branch, fork.getParent())));
    }
    return Math.min(last, fork.getPiece());
  }

  /**
   * Begins a new branch. The files of the pieces that do not lead to it are missing for this cause.
   *
   * @param isGuess whether the receiver may have some of them nevertheless
   */
  void fork(StreamFork fork, FileLoss.Cause cause, boolean isGuess) {
    long sharedPiece = lastSharedPiece(fork);
    state.addForks(fork);
    ranges.cutAfter(branch -> lastPiece(branch, branch()));
    ranges.replaceAll(range -> {
      if (range.getLast() <= lastPiece(range.getBranch(), branch())) {
        return List.of(withCause(range, FileLoss.Cause.NONE));
      }
      DeliveredRange.Builder lacking =
          (isMissing(range) ? range : withCause(range, cause)).toBuilder();
      if (isGuess || mayBeRepeated(range)) {
        lacking.getFilesBuilder().setEstimated(true);
      }
      return List.of(lacking.build());
    });
    if (branch() == PieceHistory.BRANCHES_MAX) {
      ranges.replaceAll(range ->
          isMissing(range) ? giveUp(range) : List.of(range.toBuilder().setBranch(0).build()));
      state.clearForks();
    }
    if (state.getUnknownPieces().getFirst() > sharedPiece) {
      state.clearUnknownPieces();
    } else if (state.hasUnknownPieces()) {
      UnknownPieces.Builder unknown = state.getUnknownPiecesBuilder();
      unknown.setBranch(branch()).setLast(Math.min(unknown.getLast(), sharedPiece));
    }
    save();
  }

  /**
   * Whether the receiver has earlier pieces that the stream had given up before a range, and so may
   * have sent again.
   */
  private boolean mayBeRepeated(DeliveredRange range) {
    return IntStream.range(0, range.getBranch())
        .anyMatch(earlier ->
            IntStream.rangeClosed(earlier + 1, range.getBranch())
                .anyMatch(later -> lastPiece(earlier, branch()) > lastPiece(earlier, later)));
  }

  /** Counts the files of confirmed pieces that a restored receiver has since moved past. */
  void loseBetween(long first, long last) {
    ranges.cutAfter(branch -> first - 1);
    ranges.cutAfter(branch -> last);
    ranges.replaceAll(range ->
        !isMissing(range) && first <= range.getFirst() && range.getLast() <= last
            ? giveUpPassed(range)
            : List.of(range));
    save();
  }

  /** Counts the files of pieces that lead to the present branch, but that its receiver skipped. */
  void loseSkipped(Set<Long> pieces) {
    ranges.replaceAll(range ->
        !isMissing(range)
                && range.getFirst() == range.getLast()
                && pieces.contains(range.getFirst())
            ? giveUpPassed(range)
            : List.of(range));
    save();
  }

  /** The number is an estimate, because the receiver may have stored or salvaged some files. */
  private List<DeliveredRange> giveUpPassed(DeliveredRange range) {
    state.addLosses(
        range.getFiles().toBuilder().setCause(FileLoss.Cause.RESTORED).setEstimated(true));
    return List.of();
  }

  private List<DeliveredRange> giveUp(DeliveredRange range) {
    state.addLosses(range.getFiles());
    return List.of();
  }

  private static boolean isMissing(DeliveredRange range) {
    return range.getFiles().getCause() != FileLoss.Cause.NONE;
  }

  private static DeliveredRange withCause(DeliveredRange range, FileLoss.Cause cause) {
    return range.toBuilder().setFiles(range.getFiles().toBuilder().setCause(cause)).build();
  }

  /** Adds the losses to a summary. */
  void describe(SourceSummary.Builder summary) {
    summary.addAllLosses(losses).setFoundFiles(state.getFoundFiles());
    if (state.getRetractions() > 0) {
      summary.getRetractionBuilder().setRecord(state.getId()).setNumber(state.getRetractions());
    }
  }

  /** Returns the hashes of the latest lost files that may have arrived nevertheless. */
  List<Long> lostHashes() {
    return FileLosses.listedHashes(
        Stream.concat(state.getHashesAtStartList().stream(), state.getLostHashesList().stream())
            .toList());
  }

  private List<FileLoss> addUp() {
    List<FileLoss> all = new ArrayList<>(state.getLossesList());
    all.add(state.getMissingAtStart());
    state.getDeliveredList().forEach(range -> all.add(range.getFiles()));
    return FileLosses.byCause(all).stream()
        .map(loss -> loss.toBuilder().setRecord(state.getId()).build())
        .toList();
  }

  private void save() {
    List<FileLoss> finalLosses = FileLosses.byCause(state.getLossesList());
    state.clearLosses().addAllLosses(finalLosses);
    ranges.compact(RANGES_MAX);
    state.clearDelivered().addAllDelivered(ranges.all());
    List<Long> lost = FileLosses.listedHashes(state.getLostHashesList());
    List<Long> atStart = FileLosses.listedHashes(state.getHashesAtStartList());
    List<Long> unlisted = FileLosses.listedHashes(state.getUnlistedHashesList());
    state
        .clearUnlistedHashes()
        .addAllUnlistedHashes(unlisted)
        .clearLostHashes()
        .addAllLostHashes(lost)
        .clearHashesAtStart()
        .addAllHashesAtStart(atStart);
    List<FileLoss> before = losses;
    losses = addUp();
    if (!before.stream().allMatch(loss -> FileLosses.isIncluded(loss, losses))) {
      state.setRetractions(state.getRetractions() + 1);
    }
    unsaved = !allocate();
    if (unsaved) {
      return;
    }
    try {
      file.save(state.setRevision(state.getRevision() + 1).build());
      if (!losses.equals(lossesInBothSlots)) {
        // Damage to one slot must not take a loss back.
        file.save(state.setRevision(state.getRevision() + 1).build());
        lossesInBothSlots = losses;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean allocate() {
    try {
      file.allocate();
      return true;
    } catch (IOException e) {
      // A station that was upgraded on a full disk must go on delivering and deleting.
      return false;
    }
  }
}
