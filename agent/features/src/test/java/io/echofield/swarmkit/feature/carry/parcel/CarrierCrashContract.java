package io.echofield.swarmkit.feature.carry.parcel;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What vans and drives guarantee if a kill, a power cut or a full disk comes before any change to
 * their disks.
 */
public abstract class CarrierCrashContract {
  protected static final Bytes SMALL = RecordingCargo.text(1, 100);
  protected static final Bytes LARGE = RecordingCargo.text(2, 5_000);
  private static final Bytes OLD_STATUS = RecordingCargo.text(3, 50);
  private static final Bytes NEW_STATUS = RecordingCargo.text(4, 50);

  /** How often each power cut is tried, because chance decides what it leaves. */
  private static final int CUTS = 8;

  @TempDir protected Path folder;
  protected SimulatedMember base;
  protected SimulatedMember station;
  protected RecordingCargo atBase;
  protected SimulatedCarrier carrier;

  private final SplittableRandom luck = new SplittableRandom(1);

  enum Failure {
    KILL,
    POWER_CUT,
    FULL_DISK
  }

  protected abstract SimulatedCarrier newCarrier() throws IOException;

  @BeforeEach
  protected final void reset() throws IOException {
    base = new SimulatedMember(folder, "base");
    station = new SimulatedMember(folder, "station");
    SimulatedMember.introduce(List.of(base, station));
    atBase = new RecordingCargo(base);
    carrier = newCarrier();
    carrier.luck = luck;
  }

  protected final void send(Bytes... ranges) {
    new RecordingCargo(station).send(base, List.of(ranges));
  }

  private void report(Bytes status) {
    station.cargoes.clear();
    RecordingCargo.sendStatus(station, RecordingCargo.heading(base, "report"), status);
  }

  /** Lets a stop fail before each of its changes in turn, each time with a new carrier. */
  private void failEverywhere(Failure failure, FileStep prepare, FileStep stop, FileStep check)
      throws IOException {
    AtomicInteger changes = new AtomicInteger();
    prepare.run();
    carrier.disk.beforeChange = changes::incrementAndGet;
    stop.run();
    assertThat(changes).hasPositiveValue();
    for (int change = 0; change < changes.get(); change++) {
      for (int left = failure == Failure.POWER_CUT ? CUTS : 1; left > 0; left--) {
        reset();
        prepare.run();
        try {
          failAt(failure, change, stop);
          check.run();
        } catch (AssertionError e) {
          throw new AssertionError(failure + " before change " + change + ": " + e.getMessage(), e);
        }
      }
    }
  }

  private void failAt(Failure failure, int change, FileStep stop) throws IOException {
    if (failure != Failure.FULL_DISK) {
      carrier.crashAfter(change, failure == Failure.POWER_CUT);
      stop.run();
      return;
    }
    AtomicInteger changes = new AtomicInteger();
    carrier.disk.beforeChange = () -> carrier.disk.full |= changes.getAndIncrement() == change;
    try {
      stop.run();
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("No space left");
    }
    assertThat(carrier.files()).noneMatch(file -> file.endsWith(".tmp"));
    carrier.disk.full = false;
  }

  private void assertAcknowledgedParcelsAreDurable() {
    Map<String, Bytes> synced = carrier.disk.syncedFiles();
    for (Bytes id : carrier.acknowledged) {
      String path = carrier.parcelFolder() + "/" + id.hex() + ".parcel";
      assertThat(synced.keySet()).contains(path);
      assertThat(synced.get(path).equals(carrier.disk.files().get(path)))
          .as("%s is synced", path)
          .isTrue();
    }
  }

  private void deliver() throws IOException {
    carrier.visit(base);
    assertThat(carrier.unloaded.damaged()).as("torn parcels").isZero();
    assertThat(carrier.files()).isEmpty();
    assertThat(base.staging.files().keySet()).isEmpty();
  }

  private void assertEmpty() throws IOException {
    assertThat(carrier.disk.files().keySet()).isEmpty();
    assertThat(carrier.usedBytes()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  @Needs.Time
  @Gate
  void aFailedLoadDeliversWhatWasAcknowledged(Failure failure) throws IOException {
    failEverywhere(
        failure,
        () -> send(SMALL, LARGE),
        () -> carrier.visit(station),
        () -> {
          assertAcknowledgedParcelsAreDurable();
          int acknowledged = carrier.acknowledged.size();
          deliver();
          assertThat(atBase.received)
              .hasSizeBetween(acknowledged, 2)
              .isEqualTo(List.of(SMALL, LARGE).subList(0, atBase.received.size()));
          if (atBase.received.contains(LARGE)) {
            assertEmpty();
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  @Needs.Time
  @Gate
  void theNextStopCompletesAFailedLoad(Failure failure) throws IOException {
    failEverywhere(
        failure,
        () -> send(SMALL, LARGE),
        () -> carrier.visit(station),
        () -> {
          carrier.visit(station);
          assertAcknowledgedParcelsAreDurable();
          carrier.crash(true);
          deliver();
          assertThat(atBase.received).containsExactly(SMALL, LARGE);
          assertEmpty();
        });
  }

  @ParameterizedTest
  @EnumSource
  @Needs.Time
  @Gate
  void theNextStopCompletesAFailedDelivery(Failure failure) throws IOException {
    failEverywhere(
        failure,
        () -> {
          send(SMALL, LARGE);
          carrier.visit(station);
        },
        () -> carrier.visit(base),
        () -> {
          assertAcknowledgedParcelsAreDurable();
          deliver();
          assertThat(atBase.received).containsOnly(SMALL, LARGE);
          assertEmpty();
        });
  }

  @ParameterizedTest
  @EnumSource
  @Needs.Time
  @Gate
  void aStatusIsDeletedOnlyOnceItsReplacementIsDurable(Failure failure) throws IOException {
    failEverywhere(
        failure,
        () -> {
          report(OLD_STATUS);
          carrier.visit(station);
          report(NEW_STATUS);
          carrier.disk.beforeDelete =
              (deleted, content) ->
                  assertThat(carrier.disk.syncedFiles().keySet())
                      .anyMatch(path -> path.endsWith(".parcel") && !path.equals(deleted));
        },
        () -> carrier.visit(station),
        () -> {
          assertThat(carrier.files()).anyMatch(path -> path.endsWith(".parcel"));
          carrier.visit(station);
          carrier.disk.beforeDelete = (deleted, content) -> {};
          carrier.crash(true);
          deliver();
          assertThat(atBase.received).containsExactly(NEW_STATUS);
        });
  }

  @Test
  void deliveredParcelsDoNotReturnAfterAPowerCut() throws IOException {
    send(SMALL, LARGE);
    carrier.visit(station);
    deliver();
    assertThat(carrier.disk.syncedFiles().keySet()).isEmpty();
  }

  @Test
  void aFullCarrierStartsAndDelivers() throws IOException {
    send(SMALL, LARGE);
    carrier.visit(station);
    carrier.disk.full = true;
    carrier.crash(true);
    deliver();
    assertThat(atBase.received).containsExactly(SMALL, LARGE);
  }
}
