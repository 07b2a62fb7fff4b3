package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.testing.Seeded;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FileIndexTest {
  private final SimulatedTree disk = new SimulatedTree(new SplittableRandom(1));

  private static TrackedFile delivered(long piece) {
    return new TrackedFile(
        TrackedFile.Stage.AGING,
        Set.of(TrackedFile.Mark.LASTING),
        new Sighting(3, 4, 10, 1, 0, 12),
        5,
        6,
        7,
        piece,
        new TrackedFile.Delivered(piece, 9, 11, Bytes.ofHex("ab".repeat(32)), 13, false));
  }

  private static FileIndex open(FileTree tree) throws IOException {
    FileIndex index = new FileIndex(tree);
    index.reset((key, file) -> Optional.of(file));
    return index;
  }

  @Seeded(count = 4)
  void itAgreesWithAMapWhileItGrowsAndAfterAPowerCut(long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Map<String, TrackedFile> model = new HashMap<>();
    FileIndex index = open(disk);
    for (int step = 1; step < 3_000; step++) {
      String path = "file-" + random.nextInt(1_500);
      if (random.nextInt(4) == 0) {
        index.remove(FileIndex.Key.of(path));
        model.remove(path);
      } else {
        assertThat(index.put(FileIndex.Key.of(path), delivered(step))).isTrue();
        model.put(path, delivered(step));
      }
    }
    assertThat(index.count()).isEqualTo(model.size());
    index.sync();
    disk.losePower();

    FileIndex reopened = open(disk);
    assertThat(reopened.count()).isEqualTo(model.size());
    model.forEach((path, file) -> assertThat(reopened.get(path)).isEqualTo(file));
  }

  @Test
  void aSlotHasTheReleasedLayout() throws IOException {
    assertThat(open(disk).put(FileIndex.Key.of("a"), delivered(8))).isTrue();

    // The SHA-256 of "a" begins with 0xc, which selects page 12 of 16.
    assertThat(disk.files().get("index").slice(12 * 4_096, 12 * 4_096 + 124).hex())
        .isEqualTo(
            "ca978112ca1bbdcafac231b39a23dc4d"
                + Texts.format("%02x%08x%016x%016x%016x%016x%02x", 4, 2, 3, 4, 5, 6, 7)
                + "ab".repeat(32)
                + Texts.format("%016x%016x%016x%016x", 8, 9, 10, 11)
                + "a040000c000d");
  }

  @Test
  void aDamagedSlotCountsAsUnknownAndHarmsNoOther() throws IOException {
    FileIndex index = open(disk);
    assertThat(
            index.put(FileIndex.Key.of("a"), delivered(1))
                && index.put(FileIndex.Key.of("b"), delivered(2)))
        .isTrue();
    try (FileTree.Handle file = disk.openToWrite("index", FileTree.PRIVATE)) {
      file.write(12 * 4_096 + 60, Bytes.ofHex("00"));
    }

    assertThat(index.get("a")).isEqualTo(TrackedFile.UNKNOWN);
    assertThat(index.get("b")).isEqualTo(delivered(2));
  }

  @Test
  void onAFullDiskItStopsGrowingButStillChangesRecords() throws IOException {
    FileIndex index = open(disk);
    disk.full = true;
    int count = 0;
    while (index.put(FileIndex.Key.of("file-" + count), delivered(1))) {
      count++;
    }

    assertThat(count).isBetween(256, 512);
    assertThat(index.put(FileIndex.Key.of("file-0"), delivered(2))).isTrue();
    assertThat(open(disk).get("file-0")).isEqualTo(delivered(2));

    disk.full = false;
    index.reset((key, file) -> Optional.of(file));
    assertThat(index.put(FileIndex.Key.of("file-" + count), delivered(1))).isTrue();
  }

  @Test
  void aPowerCutBringsBackNoDiscardedRecord() throws IOException {
    FileIndex index = open(disk);
    assertThat(
            index.put(FileIndex.Key.of("a"), delivered(1))
                && index.put(FileIndex.Key.of("b"), delivered(2)))
        .isTrue();
    index.sync();

    index.reset((key, file) -> Optional.of(file).filter(kept -> kept.delivered().piece() < 2));

    assertThat(disk.syncedFiles()).isEqualTo(disk.files());
    assertThat(index.get("a")).isEqualTo(delivered(1));
    assertThat(index.get("b")).isEqualTo(TrackedFile.UNKNOWN);
  }

  @Test
  void aSlotWithoutFlagsKeepsItsDeliveryButNamesNoDisk() {
    ByteBuffer slot = ByteBuffer.allocate(108);
    SlotFormat.write(delivered(8).withSighting(new Sighting(11, 9, 10, 1, 2, 3)), slot);

    TrackedFile file = SlotFormat.read(slot.put(102, new byte[6]).rewind());

    assertThat(file.isDelivered()).isTrue();
    assertThat(file.homePiece()).isEqualTo(8);
    assertThat(file.seen().hasDisk()).isFalse();
  }

  @Test
  void withoutItsFlagsARenamedFileMatchesNoDeliveredVersion() {
    TrackedFile.Delivered version = delivered(8).delivered().asRenamed();
    ByteBuffer slot = ByteBuffer.allocate(108);
    SlotFormat.write(delivered(8).withDelivered(version, 3), slot);

    assertThat(SlotFormat.read(slot.rewind()).homePiece()).isEqualTo(3);
    assertThat(SlotFormat.read(slot.rewind()).delivered().hash()).isEqualTo(version.hash());
    assertThat(SlotFormat.read(slot.put(102, new byte[6]).rewind()).delivered().hash())
        .isNotEqualTo(version.hash());
  }
}
