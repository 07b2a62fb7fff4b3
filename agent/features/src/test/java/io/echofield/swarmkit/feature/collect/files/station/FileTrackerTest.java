package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.SourceFault;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The source settles in 30 s, and deletes after 60 s. */
class FileTrackerTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final SimulatedTree folder = new SimulatedTree(random);
  private final SimulatedTree state = new SimulatedTree(random);
  private FileTracker tracker;
  private FileIndex index;
  private long now;

  @BeforeEach
  void createTracker() throws IOException {
    open(Optional.of(60_000L));
  }

  private void open(Optional<Long> deleteMillis) throws IOException {
    FolderSetting source = CollectSimulation.source(deleteMillis);
    SourceFiles files =
        SourceFiles.open(
            source,
            folder,
            new SimulatedDisks(),
            state,
            List.of(),
            1,
            Manifest.LARGE_FILE_BYTES,
            () -> now);
    index = files.index();
    tracker = new FileTracker(source, files);
    tracker.reset();
  }

  private void write(String hex) {
    folder.put("a", Bytes.ofHex(hex), 0);
    tracker.observe("a", folder.stat("a"));
  }

  private void pass(long seconds) {
    now += 1_000 * seconds;
    tracker.settle();
    tracker.deleter().ifPresent(deleter -> deleter.onReceipt(Long.MAX_VALUE));
  }

  /** Writes a file, lets it settle, and records it as the content of piece 1. */
  private void send() {
    write("c0ffee");
    pass(30);
    FileTree.Stat stat = tracker.peekReady().orElseThrow().stat();
    tracker.ready().remove();
    Bytes hash = Bytes.copyOf(SwarmHash.sha256().digest(folder.files().get("a").toArray()));
    tracker.markDelivered(
        "a", new TrackedFile.Delivered(1, stat.size(), stat.fingerprint(), hash, 0, false), 0);
  }

  private void confirm() {
    index.setConfirmedPiece(1);
    tracker.markConfirmed("a", 1);
  }

  private void assertKeptAndSentAgain() {
    pass(600);
    pass(600);
    assertThat(folder.files()).containsKey("a");
    assertThat(tracker.peekReady()).isPresent();
    assertThat(index.tally().waitingFiles()).isOne();
  }

  @Test
  void eachChangeRestartsTheSettleTimeUntilTheFileIsOverdue() {
    for (int i = 0; i < 6; i++) {
      assertThat(tracker.peekReady()).isEmpty();
      write("0" + i);
      pass(20);
    }

    assertThat(tracker.peekReady().orElseThrow().settled()).isFalse();
  }

  @Test
  void aConfirmedFileIsDeletedAtItsTime() {
    send();
    confirm();

    pass(29);
    assertThat(folder.files()).containsKey("a");
    pass(1);
    assertThat(folder.files()).isEmpty();
    assertThat(index.count()).isZero();
  }

  @Test
  void aFileOnACarrierStaysUntilItsPieceIsConfirmed() {
    send();

    pass(86_400);
    assertThat(folder.files()).containsKey("a");
    confirm();
    pass(0);
    assertThat(folder.files()).isEmpty();
  }

  @Test
  void aSourceWithoutDeleteKeepsItsFiles() throws IOException {
    open(Optional.empty());
    send();
    confirm();

    pass(86_400);

    assertThat(folder.files()).containsKey("a");
    assertThat(index.tally().waitingFiles()).isZero();
  }

  @Test
  void aFileThatWasReplacedWithoutAnEventIsKept() {
    send();
    confirm();

    folder.put("a", Bytes.ofHex("decade"), 0);

    assertKeptAndSentAgain();
  }

  @Test
  void aFileWhoseContentAloneHasChangedIsKept() {
    send();
    confirm();

    folder.changeUnnoticed("a");

    assertKeptAndSentAgain();
  }

  @Test
  void aFileThatARestoredBaseLacksIsKept() throws IOException {
    send();
    confirm();

    tracker.resendAfter(0, piece -> false, now);
    tracker.observe("a", folder.stat("a"));

    assertKeptAndSentAgain();
  }

  @Test
  void aFileThatTheBaseMissedIsKeptAlthoughItsPieceIsConfirmed() {
    send();

    tracker.markMissed(
        FileSegment.newBuilder().setPath("a").setSize(3).build(),
        1,
        0,
        PieceFailure.getDefaultInstance());
    confirm();

    assertKeptAndSentAgain();
  }

  @Test
  void aRetriedDeletionWaitsUntilTheBaseCanHaveABackup() {
    send();
    confirm();
    folder.denied.add("");
    pass(60);
    folder.denied.clear();

    now += 10_000;
    tracker.deleter().orElseThrow().onReceipt(0);
    assertThat(folder.files()).containsKey("a");

    pass(600);
    assertThat(folder.files()).isEmpty();
  }

  @Test
  void aFailedDeletionIsAFaultUntilARetrySucceeds() {
    send();
    confirm();
    folder.denied.add("");

    pass(60);
    assertThat(tracker.faults())
        .extracting(SourceFault::getKind)
        .containsExactly(SourceFault.Kind.UNDELETABLE);

    folder.denied.clear();
    pass(10);
    assertThat(folder.files()).isEmpty();
    assertThat(tracker.faults()).isEmpty();
  }
}
