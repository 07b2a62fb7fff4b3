package io.echofield.swarmkit.feature.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.RandomWrites;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.wire.EntryWire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive is the only place that has the tasks that a swarm has forgotten. */
class ArchiveFolderTest {
  private static final SwarmId SWARM = new SwarmId(Bytes.ofHex("01".repeat(SwarmId.BYTES)));

  @TempDir Path data;
  private ArchiveFolder archive;
  private Entry first;
  private Entry second;
  private Entry third;

  @BeforeEach
  void createTasks() {
    archive = new ArchiveFolder(data, SWARM, Ed25519Signer.generate(new SplittableRandom(1)));
    RandomWrites writes = new RandomWrites(1, new EntryWire(new SwarmHash(SWARM)));
    List<Entry> creates = new ArrayList<>();
    while (creates.size() < 3) {
      for (Write write : writes.batch(10)) {
        if (write instanceof Write.Append append
            && append.stored().entry().body() instanceof Body.Create) {
          creates.add(append.stored().entry());
        }
      }
    }
    first = creates.get(0);
    second = creates.get(1);
    third = creates.get(2);
  }

  private void store(long floor, Entry... creates) throws IOException {
    try (Archive.Volume volume = archive.newVolume(floor)) {
      for (Entry create : creates) {
        volume.add(List.of(create));
      }
      volume.finish();
    }
  }

  private List<Entry> all() throws IOException {
    return archive.entries(key -> true);
  }

  private static Set<TaskKey> taskOf(Entry create) {
    return Set.of(create.key().orElseThrow());
  }

  private static Path keysOf(Path volume) {
    return Path.of(volume.toString().replace(".bundle", ".keys"));
  }

  @Test
  void aFloorThatIsWrittenAgainAfterACrashReplacesItsFirstVolume() throws IOException {
    store(1, first);
    store(1, first, second);

    Path volume = archive.volumes().get(0);
    assertThat(ArchiveFolder.pathIn(data).toFile().listFiles())
        .containsExactlyInAnyOrder(volume.toFile(), keysOf(volume).toFile());
    assertThat(all()).containsExactly(first, second);
  }

  @Test
  void aVolumeWithATaskThatTheNewOneLacksStays() throws IOException {
    store(1, first, second);
    store(1, second, third);

    assertThat(all()).containsExactlyInAnyOrder(first, second, third);
  }

  @Test
  void theVolumeOfAnotherFloorStays() throws IOException {
    store(1, first);
    store(3, first, second);

    assertThat(archive.missingVolumes(4))
        .containsExactly(new SeqRanges.Range(2, 2), new SeqRanges.Range(4, 4));
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "empty", "damaged"})
  void aVolumeWithoutItsKeysIsStillSearchedAndNeverRemoved(String keys) throws IOException {
    store(1, first);
    Path file = keysOf(archive.volumes().get(0));
    byte[] bytes = Files.readAllBytes(file);
    bytes[0] ^= 1;
    Files.delete(file);
    if (!keys.equals("missing")) {
      Files.write(file, keys.equals("empty") ? new byte[0] : bytes);
    }

    store(1, second);

    assertThat(archive.findCreateEntries(taskOf(first))).containsExactly(first);
    assertThat(archive.findCreateEntries(taskOf(second))).containsExactly(second);
  }

  @Test
  void anUnfinishedVolumeLeavesNothingAndRemovesNothing() throws IOException {
    store(1, first);
    try (Archive.Volume volume = archive.newVolume(1)) {
      volume.add(List.of(first));
      volume.add(List.of(second));
    }

    assertThat(all()).containsExactly(first);
    assertThat(ArchiveFolder.pathIn(data).toFile().list()).hasSize(2);
  }

  @Test
  void aDamagedVolumeIsReportedAndHidesNoTaskOfAnother() throws IOException {
    store(1, first);
    Path damaged = archive.volumes().get(0);
    store(2, second);
    Files.write(damaged, Arrays.copyOf(Files.readAllBytes(damaged), 40));

    assertThat(archive.verify(Progress.NONE))
        .singleElement()
        .asString()
        .startsWith(damaged + " is damaged");
    assertThatThrownBy(this::all).hasMessageContaining("is damaged");
    assertThat(archive.findCreateEntries(taskOf(first))).isEmpty();
    assertThat(archive.findCreateEntries(taskOf(second))).containsExactly(second);
  }
}
