package io.echofield.swarmkit.feature.carry.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.data.io.FileModes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.carry.bundle.MediumFinder;
import io.echofield.swarmkit.feature.carry.parcel.Carrier;
import io.echofield.swarmkit.feature.carry.parcel.RecordingCargo;
import io.echofield.swarmkit.feature.carry.parcel.SignedParcel;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedMember;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedRoster;
import io.echofield.swarmkit.feature.carry.parcel.Staging;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.machine.FolderListing;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A {@link DriveCarrier} on the real file system. */
class MountedDriveTest {
  private static final Bytes CONTENT = RecordingCargo.text(1, 2_000);

  @TempDir Path folder;
  private Path mountPoint;
  private Path parcels;
  private DriveCarrier carrier;
  private Shipment.Packed packed;
  private SignedParcel parcel;
  private FileStep progress = () -> {};

  @BeforeEach
  void mount() throws IOException {
    SimulatedMember base = new SimulatedMember(folder, "base");
    mountPoint = folder.toRealPath().resolve("drive");
    parcels = Files.createDirectories(mountPoint.resolve("echofield")).resolve("parcels-00000000");
    MediumFinder.Medium medium = new MediumFinder.Medium(mountPoint, false, Optional.empty());
    carrier =
        new DriveCarrier(
            new MountedDrive(medium, () -> progress.run()),
            SimulatedRoster.SWARM,
            base.roster,
            Staging.in(folder));
    packed = Shipment.Packed.of(0, 1, Bytes.EMPTY, CONTENT);
    parcel = base.signer.sign(RecordingCargo.heading(base, "pictures"), packed).orElseThrow();
  }

  private void load() throws IOException {
    assertThat(carrier.load(parcel, packed).await()).isEqualTo(Carrier.LoadResult.STORED);
  }

  private Path file() {
    return parcels.resolve(parcel.id().hex() + ".parcel");
  }

  private void fetch() throws IOException {
    try (FileTree.Handle copy = carrier.fetch(parcel).orElseThrow()) {
      assertThat(copy.read(0, CONTENT.size())).isEqualTo(CONTENT);
    }
  }

  @Test
  void nothingStaysOpenBetweenTwoCalls() throws IOException {
    for (FileStep call :
        List.<FileStep>of(
            this::load,
            () -> assertThat(carrier.list()).hasSize(1),
            this::fetch,
            () -> carrier.remove(parcel),
            carrier::onLoadedAll)) {
      call.run();
      for (Path descriptor : FolderListing.of(Path.of("/proc/self/fd"))) {
        try {
          assertThat(Files.readSymbolicLink(descriptor).toString())
              .doesNotStartWith(mountPoint.getParent() + "/");
        } catch (NoSuchFileException e) {
          // It was closed after the listing.
        }
      }
    }
    assertThat(folder.resolve(Staging.FOLDER)).isEmptyDirectory();
  }

  @Test
  void parcelsGetThePermissionsOfTheSwarmsFolder() throws IOException {
    Files.setPosixFilePermissions(parcels.getParent(), FileModes.permissions(0777));
    load();
    assertThat(Files.getPosixFilePermissions(parcels)).isEqualTo(FileModes.permissions(0777));
    assertThat(Files.getPosixFilePermissions(file())).containsAll(FileModes.permissions(0644));
  }

  @ParameterizedTest
  @ValueSource(strings = {"echofield", "echofield/parcels-00000000"})
  void aLinkInPlaceOfAFolderIsNotFollowed(String name) throws IOException {
    load();
    Path link = mountPoint.resolve(name);
    Files.createSymbolicLink(link, Files.move(link, folder.resolve("elsewhere")));
    assertThat(carrier.list()).isEmpty();
    assertThatThrownBy(this::load).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> carrier.remove(parcel)).isInstanceOf(IOException.class);
    assertThat(file()).exists();
  }

  @Test
  void aLinkInPlaceOfTheDraftIsNotFollowed() throws IOException {
    Path outside = Files.writeString(folder.resolve("outside"), "kept");
    Files.createSymbolicLink(Files.createDirectory(parcels).resolve("parcel.tmp"), outside);
    load();
    assertThat(outside).hasContent("kept");
  }

  @Test
  void aFailedReadIsDamageOnlyIfTheDriveIsStillThere() throws IOException {
    load();
    Files.write(file(), new byte[10]);
    assertThat(carrier.fetch(parcel)).isEmpty();
    progress = () -> Files.move(mountPoint, folder.resolve("pocket"));
    assertThatThrownBy(this::fetch).isInstanceOf(EOFException.class);
  }

  @Test
  void nothingIsWrittenBelowAnEmptyMountPoint() throws IOException {
    Files.delete(parcels.getParent());
    assertThat(carrier.list()).isEmpty();
    assertThatThrownBy(this::load).isInstanceOf(IOException.class);
    assertThat(mountPoint).isEmptyDirectory();
  }
}
