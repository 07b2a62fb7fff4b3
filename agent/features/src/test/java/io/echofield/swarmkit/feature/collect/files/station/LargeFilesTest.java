package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.cargo.Shipment;
import io.echofield.swarmkit.feature.carry.parcel.SimulatedCarrier;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a carrier gets first, and what the station reads while the carrier waits. */
class LargeFilesTest {
  private static final int LARGE_BYTES = 1_000_000;
  private static final int PIECE_BYTES = 256 * 1_024;

  @TempDir Path folder;
  private CarrySimulation sim;
  private CarryStation station;

  @BeforeEach
  void startStation() throws IOException {
    sim = new CarrySimulation(folder, 1);
    station = sim.stations.get(2);
    station.largeBytes = LARGE_BYTES;
    restart();
  }

  private void restart() {
    station.stop(true);
    sim.pass(0);
  }

  private void write(String path, int bytes) {
    station.write(path, sim.randomBytes(bytes));
  }

  private void append(String path, int bytes) {
    station.write(path, station.folder.files().get(path).concat(sim.randomBytes(bytes)));
  }

  /** Lets time pass, with enough steps to read a few files. */
  private void waitSeconds(int seconds) {
    sim.pass(seconds);
    for (int i = 0; i < 50; i++) {
      station.step();
    }
  }

  private Optional<Shipment.Packed> pack(long number) throws IOException {
    return station.sender.pack(sim.base.self.author(), number, 0);
  }

  private long bytesReadForFirstPiece() throws IOException {
    long before = station.folder.readBytes;
    assertThat(pack(0)).isPresent();
    return station.folder.readBytes - before;
  }

  private List<String> pathsIn(long number) throws IOException {
    Shipment.Packed piece = pack(number).orElseThrow();
    return PieceFormat.readHeader(piece.content(), piece.manifest().size())
        .orElseThrow()
        .getSegmentsList()
        .stream()
        .map(segment -> segment.getPath())
        .toList();
  }

  private List<String> packedPaths() throws IOException {
    List<String> paths = new ArrayList<>();
    for (int number = 0; pack(number).isPresent(); number++) {
      paths.addAll(pathsIn(number));
    }
    return paths.stream().distinct().toList();
  }

  private void assertArrives(String path) throws IOException {
    sim.drive(sim.carriers.get(2), station, sim.base);
    Bytes content = station.folder.files().get(path);
    assertThat(content.equals(sim.base.collected.files().get(station.pathAtBase(path)))).isTrue();
  }

  @Test
  void aStopReadsOnlyWhatItTakesAlsoAfterAPowerCut() throws IOException {
    write("film", 3 * LARGE_BYTES);
    waitSeconds(60);
    restart();
    sim.pass(60);
    assertThat(bytesReadForFirstPiece()).isLessThan(2 * PIECE_BYTES);
    assertArrives("film");
  }

  @Test
  void aRecordingIsHashedOnceItEndsAlthoughItWasSmallWhenItBecameReady() throws IOException {
    write("film", 1_000);
    for (int i = 0; i < 30; i++) {
      waitSeconds(10);
      append("film", 100_000);
    }
    assertThat(station.folder.readBytes).isLessThan(LARGE_BYTES);
    waitSeconds(60);
    assertThat(bytesReadForFirstPiece()).isLessThan(2 * PIECE_BYTES);
    assertArrives("film");
  }

  @Test
  void aStopFinishesAReadingThatHasBegun() throws IOException {
    write("film", 3 * LARGE_BYTES);
    sim.pass(60);
    while (station.folder.readBytes < 2 * LARGE_BYTES) {
      station.step();
    }
    assertThat(bytesReadForFirstPiece()).isLessThan(LARGE_BYTES + 2 * PIECE_BYTES);
    assertArrives("film");
  }

  @Test
  void smallFilesGoFirstAndAFileThatMustBeReadGoesLast() throws IOException {
    write("log", LARGE_BYTES);
    waitSeconds(60);
    write("film", LARGE_BYTES);
    waitSeconds(60);
    write("picture", 1_000);
    waitSeconds(120);
    append("log", 10);
    assertThat(packedPaths()).containsExactly("picture", "film", "log");
  }

  @Test
  void newSmallFilesOvertakeALargeOneWhichThenContinues() throws IOException {
    SimulatedCarrier drive = sim.carriers.get(2);
    write("first", 10);
    waitSeconds(60);
    sim.drive(drive, station, sim.base, station);
    write("film", 3 * LARGE_BYTES);
    waitSeconds(60);
    assertThat(pack(1)).isPresent();
    write("needs two pieces", PIECE_BYTES + 1);
    write("picture", 1_000);
    waitSeconds(60);
    restart();
    waitSeconds(60);

    assertThat(pathsIn(2)).containsExactly("picture");
    assertThat(pathsIn(3)).containsExactly("film");
    assertArrives("film");
    assertThat(sim.base.receivedSources().get(0).getArrivedFiles()).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"31, film", "32, log"})
  void aSmallerFileIsOvertakenOnlyIfItNeedsManyPieces(int pieces, String second)
      throws IOException {
    station.largeBytes = Integer.MAX_VALUE;
    restart();
    write("first", 10);
    waitSeconds(60);
    sim.drive(sim.carriers.get(2), station, sim.base, station);
    write("film", pieces * PIECE_BYTES);
    waitSeconds(60);
    assertThat(pathsIn(1)).containsExactly("film");
    write("log", 1_000);
    waitSeconds(60);

    assertThat(pathsIn(2)).containsExactly(second);
    assertThat(pathsIn(3)).containsExactly("film");
  }

  @Test
  void nothingOvertakesUntilTheBaseIsKnownToKeepTheLargeFile() throws IOException {
    write("film", 3 * LARGE_BYTES);
    waitSeconds(60);
    assertThat(pack(0)).isPresent();
    write("picture", 1_000);
    waitSeconds(60);
    assertThat(pathsIn(1)).containsExactly("film");
  }

  @Test
  void aFileThatWasReplacedSinceItsReadingArrivesWithTheFirstCarrier() throws IOException {
    write("film", LARGE_BYTES);
    waitSeconds(60);
    station.stop(false);
    write("film", LARGE_BYTES);
    sim.pass(1);
    sim.pass(60);
    assertArrives("film");
  }

  @Test
  void aFileThatIsPartlySentIsNotReadAgain() throws IOException {
    write("film", 3 * LARGE_BYTES);
    waitSeconds(60);
    assertThat(pack(0)).isPresent();
    restart();
    long before = station.folder.readBytes;
    waitSeconds(600);
    assertThat(station.folder.readBytes - before).isLessThan(PIECE_BYTES);
  }

  @Test
  void aLogThatGrowsEveryMinuteIsReadAtALimitedRate() {
    write("log", 40 * LARGE_BYTES);
    for (int minute = 0; minute < 6; minute++) {
      sim.pass(60);
      for (int i = 0; i < 400; i++) {
        station.step();
      }
      append("log", 10);
    }
    assertThat(station.folder.readBytes).isBetween(80L * LARGE_BYTES, 90L * LARGE_BYTES);
  }
}
