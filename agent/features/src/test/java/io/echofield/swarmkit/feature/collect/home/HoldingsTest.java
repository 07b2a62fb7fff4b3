package io.echofield.swarmkit.feature.collect.home;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.data.delivery.Sources;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.feature.collect.status.CollectStatus;
import io.echofield.swarmkit.feature.collect.status.SourceList;
import io.echofield.swarmkit.feature.collect.status.SourceList.Stations;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.MessageCounts;
import io.echofield.swarmkit.wire.collect.Room;
import io.echofield.swarmkit.wire.collect.SourceFault;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import io.echofield.swarmkit.wire.collect.StoredRows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What the base says it has of a station that it last heard two days ago. */
class HoldingsTest {
  private static final Instant NOW = Instant.parse("2027-03-20T12:00:00Z");
  private static final Instant VISIT = NOW.minus(Duration.ofDays(2));

  private final SimulatedTree collected = new SimulatedTree(new SplittableRandom(1));
  private final SimulatedTree logs = new SimulatedTree(new SplittableRandom(1));

  private void put(String path, int bytes, int daysAgo) {
    collected.put(
        "hut/" + path,
        Bytes.copyOf(new byte[bytes]),
        TimeUnit.SECONDS.toNanos(NOW.minus(Duration.ofDays(daysAgo)).getEpochSecond()));
  }

  private void putDaily(String source, int bytes, int... daysAgo) {
    for (int age : daysAgo) {
      put(source + "/" + age + ".jpg", bytes, age);
    }
  }

  private static SourceSummary.Builder summary() {
    return SourceSummary.newBuilder();
  }

  private static SourceSummary.Builder room(int disk, long freeBytes, long deletableBytes) {
    return summary()
        .setRoom(
            Room.newBuilder()
                .setDisk(disk)
                .setFreeBytes(freeBytes)
                .setDeletableBytes(deletableBytes));
  }

  private static KnownSource source(String name, SourceSummary.Builder summary) {
    return KnownSource.newBuilder()
        .setStation("hut")
        .setSource(name)
        .setReported(VISIT.toEpochMilli())
        .setSummary(summary)
        .build();
  }

  private static List<SourceRow> reported(List<KnownSource> sources) {
    return SourceList.of(
        new CollectStatus("base", false, Map.of(), sources, NOW.toEpochMilli()),
        Stations.NONE,
        name -> List.of());
  }

  /** Returns the row of the first source. */
  private SourceRow row(KnownSource... sources) throws IOException {
    Map<SourceKey, Holding> holdings = new HashMap<>();
    for (KnownSource source : sources) {
      SourceKey key = SourceKey.of(source);
      holdings.put(
          key,
          Holding.count(
              collected, logs, key, SourceKind.of(source.getSummary()), NOW.toEpochMilli()));
    }
    List<KnownSource> all = List.of(sources);
    return HomeRows.of(reported(all), all, holdings, NOW.toEpochMilli()).stream()
        .filter(row -> row.source().equals(sources[0].getSource()))
        .findAny()
        .orElseThrow();
  }

  private static String afterVisit(int days) {
    return VISIT.plus(Duration.ofDays(days)).toString();
  }

  @Test
  void filesAreCountedByTheirOwnDatesWithoutHiddenOnes() throws IOException {
    put("camera/a.jpg", 100, 5);
    put("camera/deep/er/b.jpg", 20, 5);
    put("camera/c.wav", 3, 3);
    put("camera/.c.wav.replaced", 44, 3);
    put("other/d.jpg", 1, 3);

    SourceRow.Home home = row(source("camera", summary())).home().orElseThrow();
    assertThat(List.of(home.files(), home.bytes())).containsExactly(3L, 123L);
    assertThat(home.days().first()).isEqualTo("2027-03-15");
    assertThat(home.days().files()).containsExactly(2L, 0L, 1L, 0L, 0L, 0L);
    assertThat(home.days().bytes()).containsExactly(120L, 0L, 3L, 0L, 0L, 0L);
    assertThat(home.latest()).contains("2027-03-17");
  }

  @Test
  void filesOfAWrongClockAreOnlyInTheTotals() throws IOException {
    putDaily("camera", 1, 20_000, -400, 1);

    SourceRow.Home home = row(source("camera", summary())).home().orElseThrow();
    assertThat(home.files()).isEqualTo(3);
    assertThat(home.days().files()).hasSize(Holding.DAYS).containsOnlyOnce(1L).endsWith(1L, 0L);
  }

  @Test
  void aFileOfMessagesThatWasMovedAwayLeavesNoGap() throws IOException {
    long today = Holding.dayOf(NOW.getEpochSecond());
    StoredRows index = StoredRows.newBuilder().addDays(today - 3).addDays(today - 1).build();
    collected.put(SourceKey.INBOXES + "/hut/tank/rows/index", CheckedRecord.encode(index), 0);
    put("tank/2027-03-19.csv", 50, 0);

    SourceRow row = row(source("tank", summary().setMessages(MessageCounts.getDefaultInstance())));
    assertThat(row.home().orElseThrow().days().moved()).contains(List.of(1L, 0L, 0L, 0L));
  }

  @Test
  void aFileOfMessagesHasTheDateOfItsName() throws IOException {
    put("tank/2027-03-17.csv", 50, 0);
    put("tank/2027-03-17_2.csv", 5, 0);

    SourceRow row = row(source("tank", summary().setMessages(MessageCounts.getDefaultInstance())));
    assertThat(row.home().orElseThrow().days().bytes()).containsExactly(55L, 0L, 0L, 0L);
  }

  @Test
  void dataIsCompleteUntilTheVisitOrItsEarliestWaitingFile() throws IOException {
    assertThat(row(source("camera", summary())).completeUntil()).contains(afterVisit(0));

    SourceSummary.Builder waiting =
        summary().setWaitingFiles(3).setEarliestWaiting(VISIT.getEpochSecond() - 5 * 86_400);
    assertThat(row(source("camera", waiting.setOldestAgeSeconds(600))).completeUntil())
        .as("a solar station, which has run for only ten minutes since")
        .contains(afterVisit(-5));
    assertThat(row(source("camera", waiting.setOldestAgeSeconds(9 * 86_400))).completeUntil())
        .as("a log that keeps growing")
        .contains(afterVisit(-9));
    assertThat(row(source("camera", waiting.clearEarliestWaiting())).completeUntil())
        .as("a station of 0.3.0")
        .isEmpty();
  }

  @Test
  void nothingIsCalledCompleteWhileTheSourceCannotTell() throws IOException {
    for (SourceSummary.Builder summary :
        List.of(
            summary().setHold(CollectHold.OUT_OF_STEP),
            summary().addFaults(SourceFault.newBuilder().setKind(SourceFault.Kind.NOT_MOUNTED)),
            summary().addFaults(SourceFault.newBuilder().setKind(SourceFault.Kind.UNREADABLE)),
            summary().setMessages(MessageCounts.newBuilder().setNotSubscribed("refused")))) {
      assertThat(row(source("camera", summary)).completeUntil()).as("%s", summary).isEmpty();
    }
  }

  @Test
  void aDiskFillsAtThePaceOfAllItsSourcesAndFreesWhatMayBeDeleted() throws IOException {
    putDaily("camera", 100, 6, 5, 4, 3, 2);
    putDaily("audio", 50, 6, 5, 4, 3);
    putDaily("card", 900, 6, 5, 4, 3);

    SourceRow row =
        row(
            source("camera", room(1, 900, 400)),
            source("audio", room(1, 900, 200)),
            source("card", room(2, 5, 5)));
    assertThat(row.fullAt()).contains(afterVisit(10));
  }

  @Test
  void thereIsNoEstimateWithoutASteadyHistory() throws IOException {
    putDaily("young", 100, 5, 4, 3, 2);
    putDaily("bursts", 100, 12, 8, 4);
    putDaily("slow", 1, 6, 5, 4, 3);

    for (String name : List.of("young", "bursts", "slow", "empty")) {
      assertThat(row(source(name, room(1, 1_000, 0))).fullAt()).as(name).isEmpty();
    }
  }

  @Test
  void aHungDiskDelaysOneAnswerAndThenNone() {
    CountDownLatch released = new CountDownLatch(1);
    AtomicInteger attempts = new AtomicInteger();
    RealFileTree.Opener hanging =
        () -> {
          attempts.incrementAndGet();
          Daemons.await(released, Long.MAX_VALUE);
          throw new IOException("it is not mounted");
        };
    List<KnownSource> sources = List.of(source("camera", summary()));
    try (Holdings holdings =
        new Holdings(() -> new RealFileTree(Path.of("/data"), hanging), () -> logs)) {
      for (int i = 0; i < 100; i++) {
        assertThat(holdings.describe(reported(sources), sources, 0).rows().get(0).home()).isEmpty();
      }
      assertThat(attempts.get()).isLessThanOrEqualTo(1);

      released.countDown();
      await()
          .until(
              () ->
                  holdings
                      .describe(reported(sources), sources, 0)
                      .disk()
                      .flatMap(Sources.Disk::error),
              error -> error.filter("it is not mounted"::equals).isPresent());
    }
  }
}
