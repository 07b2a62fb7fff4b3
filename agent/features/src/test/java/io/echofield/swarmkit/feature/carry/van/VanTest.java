package io.echofield.swarmkit.feature.carry.van;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.carry.parcel.RecordingCargo;
import io.echofield.swarmkit.feature.carry.parcel.SignedParcel;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.feature.carry.parcel.StopResult;
import io.echofield.swarmkit.wire.carry.ParcelLabel;
import io.echofield.swarmkit.wire.carry.StoredParcel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VanTest {
  private static final Bytes SMALL = RecordingCargo.text(1, 100);
  private static final Bytes LARGE = RecordingCargo.text(2, 140_000);

  @TempDir Path folder;
  private SimulatedMember base;
  private SimulatedMember station;
  private SimulatedMember other;
  private RecordingCargo atBase;
  private RecordingCargo atStation;
  private SimulatedVan van;
  private long now;

  @BeforeEach
  void createSwarm() throws IOException {
    base = new SimulatedMember(folder, "base");
    station = new SimulatedMember(folder, "station");
    other = new SimulatedMember(folder, "other");
    SimulatedMember.introduce(List.of(base, station, other));
    atBase = new RecordingCargo(base);
    atStation = new RecordingCargo(station);
    van = new SimulatedVan(folder, "van", () -> now);
  }

  private void load(Bytes... ranges) throws IOException {
    atStation.send(base, List.of(ranges));
    van.visit(station);
  }

  @Test
  void aVanThatWasSwitchedOffDeliversInOrderAndEndsEmpty() throws IOException {
    Bytes largestInline = RecordingCargo.text(3, SignedParcel.INLINE_BYTES_MAX);
    load(LARGE, SMALL, largestInline, largestInline, Bytes.EMPTY);
    van.restart();
    van.visit(base);
    assertThat(atBase.received)
        .containsExactly(LARGE, SMALL, largestInline, largestInline, Bytes.EMPTY);
    assertThat(van.usedBytes()).isZero();
  }

  @Test
  void theNextParcelTravelsWhileTheLastIsStored() throws IOException {
    Bytes second = RecordingCargo.text(3, 140_000);
    load(LARGE, second);
    van.requests.clear();
    van.visit(base);

    assertThat(atBase.received).containsExactly(LARGE, second);
    assertThat(van.requests.stream().filter(note -> note.hasServe() || note.hasRemove()))
        .map(note -> note.getBodyCase().name())
        .containsExactly("SERVE", "SERVE", "REMOVE", "REMOVE");
  }

  @Test
  void changedContentIsNeitherStoredNorSkipped() throws IOException {
    load(LARGE);
    byte[] bytes = van.read(van.files().get(0));
    bytes[0]++;
    van.write(van.files().get(0), bytes);
    van.visit(base);
    assertThat(atBase.received).isEmpty();
    assertThat(atBase.damaged).isZero();
    assertThat(van.files()).isEmpty();
  }

  @Test
  void aLostParcelDoesNotEndTheStop() throws IOException {
    load(LARGE, SMALL);
    van.disk.remove(Collections.max(van.files(), Comparator.comparingLong(van::size)));
    van.visit(base);
    assertThat(atBase.received).containsExactly(SMALL);
  }

  @Test
  void changedAndForgedLabelsAreDeleted() throws IOException {
    load(SMALL);
    SignedParcel real = van.store.all().get(0);
    van.loseAll();
    SignedParcel own =
        van.self
            .signer
            .sign(
                RecordingCargo.heading(base, "pictures"),
                Shipment.Packed.of(0, 1, Bytes.EMPTY, RecordingCargo.text(8, 100)))
            .orElseThrow();
    relabel(
        real,
        real.label().toBuilder()
            .setContent(ProtoBytes.proto(RecordingCargo.text(9, real.label().getSize()))));
    relabel(real, real.label().toBuilder().setEnd(2));
    relabel(real, real.label().toBuilder().setShipment("test/other"));
    relabel(own, own.label().toBuilder().setOrigin(real.label().getOrigin()));
    van.visit(base);
    assertThat(atBase.received).isEmpty();
    assertThat(van.files()).isEmpty();
  }

  private void relabel(SignedParcel parcel, ParcelLabel.Builder label) throws IOException {
    van.store.add(
        SignedParcel.read(
                parcel.stored().toBuilder().setLabel(label.build().toByteString()).build())
            .orElseThrow());
  }

  @Test
  void aListThatRepeatsItselfEndsImmediately() throws IOException {
    load(SMALL);
    StoredParcel parcel = van.store.all().get(0).stored();
    van.tampering =
        note -> note.toBuilder().setAnswer(note.getAnswer().toBuilder().addParcels(parcel)).build();
    try (VanClient client = van.arriveAt(base)) {
      assertThat(client.list().size()).isOne();
    }
  }

  @Test
  void aMemberCannotTouchTheParcelsOfOthers() throws IOException {
    load(LARGE);
    SignedParcel parcel = van.store.all().get(0);
    try (VanClient client = van.arriveAt(other)) {
      assertThat(client.list()).isEmpty();
      assertThat(client.fetch(parcel)).isEmpty();
      client.remove(parcel);
    }
    assertThat(van.files()).hasSize(1);
  }

  @Test
  void aFullVanNamesTheRestAndStillTakesReports() throws IOException {
    van.setLimit(300_000);
    load(LARGE, LARGE, LARGE);

    assertThat(van.loaded.notFitting())
        .containsExactly(new StopResult.Remainder("pictures", "base", 2L * LARGE.size()));
    RecordingCargo.sendStatus(other, RecordingCargo.heading(base, "report"), SMALL);
    van.visit(other);
    assertThat(van.files()).hasSize(2);
  }

  @Test
  void theDefaultLimitIsATenthOfTheDiskUpTo2Gb() {
    assertThat(new CarryLimit(Optional.empty()).bytesFor(5_000)).isEqualTo(500);
    assertThat(new CarryLimit(Optional.empty()).bytesFor(1L << 40)).isEqualTo(2_000_000_000);
  }

  @Test
  void parcelsExpireAfter90Days() throws IOException {
    load(SMALL);
    passDays(90);
    assertThat(van.files()).hasSize(1);
    van.restart();
    passDays(1);
    assertThat(van.files()).isEmpty();
  }

  private void passDays(int days) throws IOException {
    for (int day = 0; day < days; day++) {
      now += TimeUnit.DAYS.toMillis(1);
      var _ = van.van.step(now, now);
    }
  }

  @Test
  void aClockThatJumpsDeletesNothing() throws IOException {
    load(SMALL);
    for (long days : List.of(20_000L, 0L, 40_000L, -1L)) {
      van.restart();
      var _ = van.van.step(now, TimeUnit.DAYS.toMillis(days));
    }
    assertThat(van.files()).hasSize(1);
  }

  @Test
  void onlyAVanThatHasMetAStationFetchesItsFiles() throws IOException {
    atBase.send(station, List.of(LARGE));
    van.visit(other);
    van.visit(base);
    assertThat(van.files()).isEmpty();
    van.visit(station);
    van.visit(base);
    van.visit(station);
    assertThat(atStation.received).containsExactly(LARGE);
  }

  @Test
  void nothingIsLoadedForAMemberThatIsNear() throws IOException {
    station.near.add(base.author());
    load(SMALL);
    assertThat(van.files()).isEmpty();
  }

  @Test
  void aLedgerThatChangesWithEachRequestCostsAFewComparisonsForEachParcel() throws IOException {
    int parcels = 60;
    load(Collections.nCopies(parcels, SMALL).toArray(Bytes[]::new));
    van.roster().comparedParcels = 0;
    van.stopAt(
        base,
        () -> {
          now += 5;
          van.van.onLedgerChange();
          return true;
        });
    assertThat(atBase.received).hasSize(parcels);
    assertThat(van.roster().comparedParcels).isLessThan(5L * parcels);
  }

  @Test
  void aPostponedComparisonWithTheLedgerIsMadeUpFor() throws IOException {
    load(SMALL);
    van.restart();
    var _ = van.van.step(now, now);
    van.roster().remove(station.author());
    van.van.onLedgerChange();
    long next = van.van.step(now, now);
    assertThat(next).isLessThan(1_000);
    assertThat(van.van.step(next, next)).isEqualTo(Long.MAX_VALUE);
    assertThat(van.files()).isEmpty();
  }
}
