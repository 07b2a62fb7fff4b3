package io.echofield.swarmkit.feature.collect.messages.station;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.feature.collect.messages.base.RowIndexFile;
import io.echofield.swarmkit.feature.collect.setting.RowLimit;
import io.echofield.swarmkit.feature.collect.status.CollectStatus;
import io.echofield.swarmkit.feature.collect.status.SourceList;
import io.echofield.swarmkit.feature.collect.status.SourceList.Stations;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.wire.collect.KnownSources;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The CSV files of a base, with a real source at the other end. */
@Shows({"Y-28", "Y-29"})
@Needs.Time
@Gate
class MessageRowsTest {
  /** The file of the messages 0, 7, 14 and so on. */
  private static final String FILE = "station/sensors/1970-01-01.csv";

  private final MessageSimulation world = new MessageSimulation(1, 1_000_000);
  private final MessageSimulation.Courier drive = world.new Courier();

  private static List<Integer> ids(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  private void send(int count) {
    send(count, 20);
  }

  private void send(int count, int size) {
    world.produce(count, size);
    world.run(60_000);
  }

  private void carry() {
    drive.visitStation(100);
    drive.visitBase(100);
  }

  private long unconfirmed() {
    return world.spool.end() - world.spool.oldest();
  }

  @Test
  void theIndexNamesEachDayWithRowsOnce() throws IOException {
    send(1);
    send(7);

    assertThat(RowIndexFile.read(world.collected, SourceKey.of(world.known())).getDaysList())
        .hasSize(7)
        .startsWith(0L);
  }

  private CollectStatus status() {
    return new CollectStatus("base", false, Map.of(), world.registry.all(), 0);
  }

  private SourceRow row() {
    return SourceList.of(status(), Stations.NONE, source -> List.of()).get(0);
  }

  private List<String> problems() {
    return status().problems("/collected").stream().map(reason -> reason.code().word()).toList();
  }

  private List<String> losses() {
    return status().losses().stream()
        .map(loss -> loss.extent().files() + " " + loss.cause())
        .toList();
  }

  @Test
  void aBaseWithoutABrokerSignsOnlyForWhatItHasStored() {
    world.hasBroker = false;
    send(3);
    world.collected.full = true;
    send(3, 5_000);
    assertThat(unconfirmed()).isEqualTo(3);
    assertThat(problems()).containsExactly("collect-not-stored");

    world.collected.full = false;
    world.run(120_000);
    world.produce(2, 20);
    carry();
    carry();
    assertThat(world.rows()).isEqualTo(ids(0, 8));
    assertThat(unconfirmed()).isZero();
    assertThat(problems()).isEmpty();
  }

  @Test
  void aSourceThatIsNotSubscribedIsNotUpToDate() {
    send(1);
    world.sender.setInterruption(Optional.of("wrong password"));
    world.run(1_000);
    assertThat(row().text()).isEqualTo("not subscribed: wrong password");
    assertThat(row().isIdle()).isFalse();
    assertThat(problems()).isEmpty();

    world.sender.setInterruption(Optional.empty());
    world.run(1_000);
    assertThat(row().text()).isEqualTo("up to date");
  }

  @Test
  void theLastMessagesOfAVanishedStationAreStored() {
    for (int i = 0; i < 3; i++) {
      world.produce(1, 20);
      world.run(1_500);
    }
    world.linkUp = false;
    world.run(10_000);
    assertThat(world.rows()).isEqualTo(ids(0, 3));
  }

  @ParameterizedTest
  @CsvSource({
    "full, false",
    "full, true",
    "hung, false",
    "hung, true",
    "denied, false",
    "reserve, true"
  })
  void aBaseThatCannotStorePublishesAtOnceAndStoresLater(String fault, boolean oldStation) {
    world.oldStation = oldStation;
    send(1);
    world.collected.full = fault.equals("full");
    world.diskHangs = fault.equals("hung");
    world.collected.spareBytes = fault.equals("reserve") ? 0 : 1L << 40;
    if (fault.equals("denied")) {
      world.collected.denied.add(".echofield/station/sensors/rows/index");
    }
    for (int i = 0; i < 6; i++) {
      send(1, i % 2 == 0 ? 20 : 5_000);
      assertThat(problems()).containsExactly("collect-not-stored");
    }
    assertThat(world.longestDelayMillis).isLessThan(2_000);
    assertThat(unconfirmed()).isEqualTo(6);

    world.collected.full = false;
    world.diskHangs = false;
    world.collected.spareBytes = 1L << 40;
    world.collected.denied.clear();
    world.run(60_000);
    assertThat(world.rows()).isEqualTo(ids(0, 7)).isEqualTo(world.published);
    assertThat(unconfirmed()).isZero();
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false"})
  void aBaseThatCannotPublishStoresAtOnceAndPublishesLater(boolean denies, boolean oldStation) {
    world.oldStation = oldStation;
    send(1);
    world.brokerUp = denies;
    world.brokerDenies = denies;
    for (int i = 1; i < 5; i++) {
      send(1, i % 2 == 0 ? 20 : 5_000);
      assertThat(world.rows()).isEqualTo(ids(0, i + 1));
      assertThat(problems()).containsExactly("collect-not-published");
    }
    assertThat(unconfirmed()).isEqualTo(4);

    world.brokerUp = true;
    world.brokerDenies = false;
    world.run(denies ? 300_000 : 30_000);
    assertThat(world.rows()).isEqualTo(ids(0, 5)).isEqualTo(world.published);
    assertThat(unconfirmed()).isZero();
    assertThat(problems()).isEmpty();
  }

  @Test
  void aCarrierKeepsWhatIsOnlyStored() {
    world.brokerUp = false;
    world.produce(2, 20);
    drive.visitStation(100);
    world.produce(2, 20);
    carry();
    assertThat(world.rows()).isEqualTo(ids(0, 4));
    assertThat(problems()).containsExactly("collect-not-published");

    world.brokerUp = true;
    drive.visitBase(100);
    assertThat(world.rows()).isEqualTo(world.published);
    assertThat(drive.parcels).isEmpty();
  }

  @Test
  void aCarrierKeepsWhatIsOnlyPublished() {
    world.linkUp = false;
    world.collected.full = true;
    world.produce(2, 20);
    drive.visitStation(100);
    world.produce(2, 20);
    carry();
    assertThat(world.published).isEqualTo(ids(0, 4));
    assertThat(drive.parcels).hasSize(2);

    world.collected.full = false;
    drive.visitBase(100);
    assertThat(world.rows()).isEqualTo(ids(0, 4)).isEqualTo(world.published);
    assertThat(drive.parcels).isEmpty();
  }

  @Test
  void theLimitWarnsFirstAndACameraDoesNotCount() {
    world.limit = new RowLimit(true, Optional.of(100_000L));
    world.collected.put("station/camera/1970-01-01.csv", Bytes.copyOf(new byte[200_000]), 0);
    world.collected.reserveBytes = 10_000_000;
    world.collected.spareBytes = 0;
    send(3, 15_000);
    assertThat(problems()).isEmpty();
    send(1, 15_000);
    assertThat(problems()).containsExactly("collect-little-room");
    send(1, 15_000);
    assertThat(problems()).containsExactly("collect-not-stored");
    assertThat(world.known().getSummary().getWaitingFiles()).isOne();

    world.collected.removeDurably("station");
    world.run(60_000);
    assertThat(world.rows()).containsExactly(4);
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCrashAtAnyStepLeavesNoTornOrDoubleRow(boolean powerCut) {
    world.linkUp = false;
    int count = 0;
    for (boolean crashed = true; crashed; count++) {
      world.produce(1, 600);
      world.base.crashAfter(count, powerCut);
      carry();
      crashed = !world.base.running;
      world.base.crashAfter(-1, false);
      world.run(1);
      assertThat(world.rows()).doesNotHaveDuplicates();
      carry();
    }
    assertThat(world.rows()).isEqualTo(ids(0, count));
    assertThat(problems()).isEmpty();
  }

  @Test
  void movedFilesAreNeitherLostNorWrittenAgain() {
    world.produce(1, 20);
    drive.visitStation(100);
    world.run(60_000);
    world.collected.move(FILE, "archive/1970-01-01.csv");
    world.collected.removeDurably(".echofield/station/sensors/rows/index");
    world.restartBase();
    drive.visitBase(100);
    send(7);
    assertThat(world.rows()).isEqualTo(ids(0, 8));
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a logger's file\n", "time,topic,value,payload,encoding,stream,number\nnote"})
  void aFileOfAnotherFormStaysAsItIs(String text) {
    Bytes content = Bytes.copyOf(text.getBytes(UTF_8));
    send(1);
    world.collected.put(FILE, content, 0);
    send(7);
    assertThat(world.collected.files())
        .containsEntry(FILE, content)
        .containsKey(FILE.replace(".csv", "_2.csv"));
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void rowsThatARestoreHasLostAreCountedUntilTheyArriveAgain(
      boolean wholeBase, boolean oldStation) {
    world.oldStation = oldStation;
    send(2);
    Runnable folder = world.collected.backUp();
    Runnable data = world.base.disk.backUp();
    world.produce(3, 20);
    drive.visitStation(100);
    send(4);
    folder.run();
    if (wholeBase) {
      data.run();
    }
    world.restartBase();
    send(wholeBase && oldStation ? 1 : 0);
    assertThat(losses()).containsExactly("7 RESTORED");
    assertThat(MessageCatalog.of(status().problems("").get(0))).contains("7 messages");

    drive.visitBase(100);
    world.restartBase();
    send(1);
    assertThat(losses()).containsExactly("4 RESTORED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewFolderOrBaseNamesTheRowsOnTheFormerDisk(boolean takeover) {
    send(5);
    world.collected.erase();
    if (takeover) {
      world.base.disk.erase();
      world.registry = new SourceRegistry(KnownSources.getDefaultInstance(), () -> 0);
    }
    world.restartBase();
    send(1);
    assertThat(losses()).containsExactly("5 FORMER_DISK");
  }

  /** A base of 0.3.0 leaves the same state as one with the files switched off. */
  @Test
  void aTimeWithoutFilesIsNoRestore() {
    for (RowLimit limit : List.of(RowLimit.OFF, RowLimit.DEFAULT, RowLimit.OFF, RowLimit.DEFAULT)) {
      world.limit = limit;
      world.restartBase();
      send(2);
      assertThat(unconfirmed()).isZero();
    }
    assertThat(world.rows()).containsExactly(2, 3, 6, 7);
    assertThat(world.published).isEqualTo(ids(0, 8));
    assertThat(problems()).isEmpty();
  }

  @Test
  void droppedMessagesAreNoRestoreAndALateCarrierStillStoresThem() {
    send(1);
    world.produce(2, 20);
    drive.visitStation(100);
    send(30, 50_000);
    assertThat(world.rows()).doesNotContain(1, 2);
    assertThat(row().droppedMessages()).contains(33L - world.rows().size());
    drive.visitBase(100);
    assertThat(world.rows()).contains(1, 2);
    assertThat(row().droppedMessages()).contains(33L - world.rows().size());
    assertThat(losses()).isEmpty();
  }

  @Test
  void messagesThatWereDroppedBeforeTheirReceiptCameBackAreNotCounted() {
    world.linkUp = false;
    for (int trip = 0; trip < 3; trip++) {
      world.produce(10, 50_000);
      world.station.stop(false);
      world.run(1);
      carry();
    }

    assertThat(world.spool.droppedCount()).isPositive();
    assertThat(row().droppedMessages()).contains(0L);
  }

  private void deliverOnlyTheSecondOfTwoBatches() {
    world.linkUp = false;
    for (int i = 0; i < 2; i++) {
      world.produce(2, 20);
      drive.visitStation(100);
    }
    drive.parcels.keySet().removeIf(parcel -> parcel.start() == 1);
    drive.visitBase(100);
    assertThat(world.published).isEmpty();
  }

  @Test
  void aBatchBehindAGapIsStoredAtOnceAndPublishedInTurn() {
    deliverOnlyTheSecondOfTwoBatches();
    assertThat(world.rows()).containsExactly(2, 3);
    carry();
    assertThat(world.rows()).isEqualTo(ids(0, 4)).isEqualTo(world.published);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutFilesABatchBehindAGapWaitsOnItsCarrier(boolean losesSpool) {
    world.limit = RowLimit.OFF;
    world.restartBase();
    deliverOnlyTheSecondOfTwoBatches();
    if (losesSpool) {
      world.station.stop(false);
      world.station.disk.erase();
      world.run(1);
      world.expectsRetained = false;
    }
    carry();
    assertThat(world.published).isEqualTo(ids(losesSpool ? 2 : 0, 4));
    assertThat(drive.parcels).isEmpty();
  }
}
