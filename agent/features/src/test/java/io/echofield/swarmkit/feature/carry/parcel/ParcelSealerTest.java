package io.echofield.swarmkit.feature.carry.parcel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.cargo.Sealing;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.carry.drive.SimulatedDrive;
import io.echofield.swarmkit.feature.carry.van.SimulatedVan;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Shows("Y-32")
class ParcelSealerTest {
  private static final String CAMERA = "collect/camera";
  private static final Bytes SMALL = RecordingCargo.text(1, 100);
  private static final Bytes LARGE = RecordingCargo.text(2, 200_000);
  private static final Bytes PATH = RecordingCargo.text(3, 30);

  @TempDir Path folder;
  private SimulatedMember base;
  private SimulatedMember station;
  private SimulatedVan van;
  private RecordingCargo atBase;

  @BeforeEach
  void createSwarm() throws IOException {
    base = new SimulatedMember(folder, "base");
    station = new SimulatedMember(folder, "station");
    van = new SimulatedVan(folder, "van", () -> 0);
    SimulatedMember.introduce(List.of(base, station, van.self));
    atBase = collecting(base);
    collecting(station).send(base, List.of(SMALL, LARGE));
  }

  private static RecordingCargo collecting(SimulatedMember member) {
    RecordingCargo cargo = new RecordingCargo(member);
    cargo.kind = Parcel.COLLECT;
    cargo.details = PATH;
    return cargo;
  }

  private Shipment.Packed seal(SimulatedMember origin, Shipment.Packed plain) {
    ParcelSealer sealer = origin.depot().sealer();
    return sealer.seal(CAMERA, plain, recipient(sealer)).orElseThrow();
  }

  private ParcelSealer.Recipient recipient(ParcelSealer sealer) {
    return sealer.recipientOf(CAMERA, base.member, Sealing.OWN_AND_AUTHORITY_KEY).orElseThrow();
  }

  private static Bytes all(Shipment.Packed packed) throws IOException {
    return packed.content().read(0, (int) packed.manifest().size());
  }

  /** Returns what a thief gets from the van's files, and from opening them with its keys. */
  private String loot() throws IOException {
    StringBuilder loot = new StringBuilder();
    van.disk.files().values().forEach(file -> loot.append(text(file)));
    for (SignedParcel parcel : van.store.all()) {
      van.self
          .depot()
          .sealer()
          .open(parcel, any -> Optional.of(base.member))
          .ifPresent(opened -> loot.append(opened.label()));
    }
    return loot.toString();
  }

  private static String text(Bytes bytes) {
    return new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
  }

  @Test
  void aStolenVanRevealsNeitherContentNorLabelsUnlessTheBaseRunsTheLastRelease()
      throws IOException {
    van.visit(station);
    assertThat(van.files()).hasSize(2);
    assertThat(loot()).doesNotContain("SECRET");
    van.visit(base);
    assertThat(atBase.received).containsExactly(SMALL, LARGE);

    base.setSeals(false);
    van.visit(base);
    van.visit(station);
    assertThat(loot()).contains("SECRET-1", "SECRET-2", "SECRET-3");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1_520, 1_521, 131_071, 131_072, 131_073, 400_000})
  void anyPartOfAnyContentOpensAsItWas(int size) throws IOException {
    SplittableRandom random = new SplittableRandom(size);
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    Bytes content = Bytes.copyOf(bytes);
    Shipment.Packed sealed = seal(station, Shipment.Packed.of(3, 4, PATH, content));
    Shipment.Heading heading = RecordingCargo.heading(base, "").withName("sealed/collect.camera");
    SignedParcel carried = station.signer.sign(heading, sealed).orElseThrow();

    for (SimulatedMember reader : List.of(base, station)) {
      SignedParcel parcel =
          carried.withOpened(
              reader.depot().sealer().open(carried, any -> Optional.empty()).orElseThrow());
      assertThat(parcel.parcel())
          .isEqualTo(new Parcel(station.author(), base.author(), CAMERA, 3, 4, size, PATH, 0));
      Manifest.Content opened = parcel.plainContent(sealed.content());
      assertThat(opened.read(0, size)).isEqualTo(content);
      for (int i = 0; i < 10; i++) {
        int from = random.nextInt(size + 1);
        int to = random.nextInt(from, size + 1);
        assertThat(opened.read(from, to - from)).isEqualTo(content.slice(from, to));
      }
    }
  }

  @Test
  void aCloneRepeatsTheSameBytesButNoKeyForOtherContent() throws IOException {
    SimulatedMember clone = new SimulatedMember(folder, "station");
    clone.roster.syncWith(station.roster);
    Shipment.Packed first = seal(station, Shipment.Packed.of(0, 1, PATH, LARGE));
    Shipment.Packed again = seal(clone, Shipment.Packed.of(0, 1, PATH, LARGE));
    assertThat(List.of(again.details(), all(again))).containsExactly(first.details(), all(first));

    Bytes endsOtherwise = LARGE.slice(0, LARGE.size() - 1).concat(Bytes.ofHex("00"));
    for (Shipment.Packed other :
        List.of(
            Shipment.Packed.of(0, 1, PATH, endsOtherwise),
            Shipment.Packed.of(0, 1, Bytes.EMPTY, LARGE),
            Shipment.Packed.of(0, 2, PATH, LARGE))) {
      assertThat(all(seal(clone, other)).slice(0, 16)).isNotEqualTo(all(first).slice(0, 16));
    }
  }

  @Test
  void contentThatChangesIsNeverSealedWithTheOldKey() throws IOException {
    AtomicReference<Bytes> file = new AtomicReference<>(LARGE);
    Shipment.Packed plain =
        new Shipment.Packed(
            0,
            1,
            PATH,
            Manifest.of(LARGE.size(), Manifest.readable(LARGE)),
            (offset, length) -> Manifest.readable(file.get()).read(offset, length));
    Shipment.Packed sealed = seal(station, plain);

    file.set(RecordingCargo.text(4, LARGE.size()));

    assertThatThrownBy(() -> sealed.content().read(0, 1)).hasMessage("it has changed");
    ParcelSealer sealer = station.depot().sealer();
    assertThat(sealer.seal(CAMERA, plain, recipient(sealer))).isEmpty();
  }

  @Test
  void aNewBaseOpensCollectedDataButNothingElseOfTheFormerOne() throws IOException {
    new RecordingCargo(station).send(base, List.of(SMALL));
    van.visit(station);
    ParcelSealer heir = new SimulatedMember(folder, "base-2").depot().sealer();

    List<String> opened = new ArrayList<>();
    for (SignedParcel parcel : van.store.all()) {
      heir.open(parcel, any -> Optional.empty())
          .ifPresent(any -> opened.add(parcel.parcel().kind()));
    }

    assertThat(van.files()).hasSize(3);
    assertThat(opened).containsExactly(Parcel.COLLECT, Parcel.COLLECT);
  }

  @Test
  void aParcelOpensOnlyAsWhatItsOriginHasSealed() throws IOException {
    Shipment.Packed sealed = seal(station, Shipment.Packed.of(0, 1, PATH, SMALL));
    Shipment.Heading heading = RecordingCargo.heading(base, "").withName("sealed/collect.camera");

    for (Optional<SignedParcel> relabelled :
        List.of(
            van.self.signer.sign(heading, sealed),
            station.signer.sign(heading.withName("sealed/collect.other"), sealed))) {
      assertThat(base.depot().sealer().open(relabelled.orElseThrow(), any -> Optional.empty()))
          .isEmpty();
    }
  }

  @Test
  void aBaseWithoutItsAuthorityKeyLeavesTheParcelsAndSaysWhy() throws IOException {
    van.visit(station);
    base.hasLostAuthorityKey = true;
    van.visit(base);
    assertThat(van.unloaded.keptReason())
        .contains("it is sealed for a key that this machine lacks");

    base.hasLostAuthorityKey = false;
    van.visit(base);
    assertThat(atBase.received).containsExactly(SMALL, LARGE);
  }

  @Test
  void aBaseThatSaysItLacksTheAuthorityKeyGetsTheDataForItsOwn() throws IOException {
    van.visit(station);
    base.hasLostAuthorityKey = true;
    base.setSeals(true);

    for (SimulatedMember stop : List.of(base, station, base)) {
      van.visit(stop);
    }

    assertThat(atBase.received).containsExactly(SMALL, LARGE);
  }

  @Test
  void nothingIsLoadedForABaseThatIsRemovedDuringTheStop() throws IOException {
    Depot depot = station.depot();
    List<Shipment> waiting = depot.waiting();
    Carrier present = van.arriveAt(station);
    station.roster.remove(base.author());

    assertThat(new Loader(present, new CarrierContents(present, depot), depot).run(waiting).delay())
        .isEmpty();

    assertThat(van.files()).isEmpty();
  }

  @ParameterizedTest(name = "full drive: {0}")
  @ValueSource(booleans = {false, true})
  void afterARollbackTheDataComesAgainWithoutASeal(boolean isFull) throws IOException {
    SimulatedDrive drive = new SimulatedDrive(folder.resolve("drive"));
    drive.visit(station);
    drive.setLimit(isFull ? 550_000 : 5_000_000);
    base.setSeals(false);
    drive.visit(base);
    assertThat(atBase.received).isEmpty();

    drive.visit(station);
    drive.visit(base);

    assertThat(atBase.received).containsExactly(SMALL, LARGE);
    assertThat(drive.files())
        .as("sealed copies, which may be the only ones")
        .hasSize(isFull ? 1 : 2);
  }
}
