package io.echofield.swarmkit.feature.collect.files.base;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.wire.collect.FileSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArrivalLogTest {
  @TempDir Path folder;
  private RealFileTree tree;
  private ArrivalLog log;
  private long position;

  @BeforeEach
  void open() {
    tree = RealFileTree.creating(folder);
    log = new ArrivalLog(tree, new SourceKey("station", "camera"));
  }

  @AfterEach
  void close() throws IOException {
    tree.close();
  }

  /** Returns a version whose number is both its hash and its date. */
  private static FileSegment version(String path, long number) {
    return FileSegment.newBuilder()
        .setPath(path)
        .setHash(ByteString.copyFrom(ByteBuffer.allocate(32).putLong(number).array()))
        .setModified(number * 1_000_000_000)
        .build();
  }

  private void store(List<FileSegment> piece) throws IOException {
    log.add(position, ++position, piece);
  }

  private List<Long> lost() throws IOException {
    List<Long> numbers = new ArrayList<>();
    log.forEachFile(
        position,
        (file, lowest) -> {
          if (lowest < file.getPiece()) {
            numbers.add(file.getModified());
          }
        });
    return numbers;
  }

  @Test
  void whatARestoreTookStaysLostWhenItsPieceNumbersAreUsedAgain() throws IOException {
    for (long number = 1; number <= 4; number++) {
      store(List.of(version("file-" + number, number)));
    }
    position = 1;
    store(List.of());
    store(List.of(version("file-3", 3)));
    store(List.of(version("file-5", 5)));
    assertThat(lost()).containsExactly(4L, 2L);
  }

  @Test
  void aFileThatIsRewrittenAllDayTakesOneSlot() throws IOException {
    store(List.of(version("state", 1)));
    long size = Files.size(folder.resolve("station.camera"));
    for (long number = 2; number <= 20; number++) {
      store(List.of(version("state", number)));
    }
    position = 19;
    assertThat(lost()).containsExactly(20L);
    assertThat(folder.resolve("station.camera")).hasSize(size);
  }

  @Test
  void aDamagedOrTornSlotHidesNoOther() throws IOException {
    store(List.of(version("a", 1), version("b", 2), version("c", 3)));
    try (FileTree.Handle file = tree.openToWrite("station.camera", FileTree.PRIVATE)) {
      file.write(80, Bytes.ofHex("ffff"));
      file.write(file.size(), Bytes.ofHex("0000"));
    }
    store(List.of(version("d", 4)));
    position = 0;
    assertThat(lost()).containsExactly(4L, 3L, 1L);
  }

  @Test
  void aFullLogForgetsOnlyItsOlderHalf() throws IOException {
    int half = ArrivalLog.SLOTS_MAX;
    for (long first = 1; first <= 2 * half + 1; first += 1_024) {
      store(LongStream.range(first, first + 1_024).mapToObj(n -> version("f" + n, n)).toList());
    }
    position = 0;
    assertThat(lost()).hasSize(half + 1_024).endsWith(half + 1L);
  }
}
