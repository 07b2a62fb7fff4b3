package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.feature.collect.setting.Deletion;
import io.echofield.swarmkit.wire.collect.SourceFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each change of content is noticed, and only new bytes travel. */
class ChangedContentTest extends SourceStory {
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void chmodAndTouchRestartNoTimerAndSendNothing(int secondsLater) {
    delete(Deletion.after(4_000_000));
    take("a");
    sim.run(40);
    long sent = sim.sentBytes;
    for (int i = 1; i < 380; i++) {
      sim.write("a", content("a"), 1 + (long) i * secondsLater);
      sim.run(10);
    }
    assertThat(SourceFaults.kinds(sim.summary())).containsExactly(SourceFault.Kind.SILENT);
    sim.run(200);

    assertThat(sim.folder.files()).isEmpty();
    assertThat(sim.sentBytes).isEqualTo(sent);
  }

  @Test
  void aChangeWithoutAnEventIsSeenWithinAMinute() {
    take("a");
    sim.run(HOUR);
    sim.linkUp = false;
    sim.folder.put("a", Bytes.ofHex("0000").concat(content("a").slice(2, 10_000)), 1_000_000_000);
    sim.run(60);

    assertThat(sim.summary().getWaitingFiles()).isOne();
  }

  @Test
  void aFatCardIsReadAgainAfterAStartAndOnlyItsChangedFileTravels() {
    sim.disks.disk = new SourceDisks.Disk(1, true);
    take("REC001.WAV", "REC002.WAV");
    sim.run(60);
    sim.station.stop(false);
    sim.folder.changeUnnoticed("REC001.WAV");
    sim.run(120);

    assertAllAtHome();
    assertThat(sim.collected.files()).hasSize(3);
    assertThat(sim.sentBytes).isLessThan(31_000);
  }

  @ParameterizedTest
  @CsvSource({"44, 0, 700000", "100000, 3, 0", "100000, 3, 700000"})
  void aRecordingWhoseHeaderIsFilledInTravelsOnceAndIsOneFile(int first, int appends, int last) {
    write("dawn.wav", Bytes.ofHex("5249464600000000").concat(sim.randomBytes(first)));
    sim.run(60);
    for (int i = 0; i < appends; i++) {
      append("dawn.wav", 100_000);
      sim.run(60);
    }
    Bytes body = content("dawn.wav").concat(sim.randomBytes(last));
    write("dawn.wav", Bytes.ofHex("5249464612345678").concat(body.slice(8, body.size())));
    sim.run(120);

    assertAllAtHome();
    assertThat(sim.collected.files()).hasSize(1);
    assertThat(sim.sentBytes).isLessThan(body.size() + 40_000);
  }

  @Test
  void renamedFilesSendOnlyWhatWasAppendedUnlessTheBaseNoLongerHasThem() {
    take("day/a", "log", "log.1");
    sim.run(60);
    sim.folder.move("day", "monday");
    append("log", 100);
    sim.folder.move("log.1", "log.2");
    sim.folder.move("log", "log.1");
    sim.run(120);
    assertAllAtHome();
    assertThat(sim.sentBytes).isLessThan(31_500);

    sim.collected.remove("station");
    sim.folder.move("log.2", "log.3");
    sim.run(180);
    assertThat(sim.collected.files()).containsOnlyKeys(CollectSimulation.HOME + "log.3");
  }

  @Test
  void aLaterWriteToADirtyMappedPageArrives() {
    take("ring");
    sim.run(60);
    take("ring");
    sim.run(33);
    assertAllAtHome();

    sim.folder.changeUnnoticed("ring");
    sim.run(120);

    assertAllAtHome();
  }

  @Test
  void aFileThatIsRenamedBeforeItsReceiptComesTravelsOnce() {
    take("a");
    sim.beforeDownload = () -> sim.linkUp = false;
    sim.run(60);
    assertThat(sim.collected.files()).hasSize(1);

    sim.beforeDownload = () -> {};
    sim.folder.move("a", "b");
    sim.run(120);
    sim.linkUp = true;
    sim.run(60);

    assertAllAtHome();
    assertThat(sim.sentBytes).isLessThan(11_000);
  }

  @Test
  void theJournalOfADatabaseThatWasClosedBecomesAnOlderVersion() {
    take("db", "db-wal");
    sim.run(60);
    take("db");
    sim.remove("db-wal");
    sim.run(60);

    assertThat(sim.collected.files())
        .hasSize(3)
        .doesNotContainKey(CollectSimulation.HOME + "db-wal");
  }
}
