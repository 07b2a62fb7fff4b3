package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.Crc;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.wire.BundleManifest;
import io.echofield.swarmkit.wire.BundleReader;
import io.echofield.swarmkit.wire.BundleWriter;
import io.echofield.swarmkit.wire.EntryWire;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.slf4j.LoggerFactory;

/**
 * The archive in the data folder. Each retention floor has a bundle file and a file that lists its
 * task keys.
 *
 * <p>Each volume is self-contained, so users may move or delete old volumes. A missing or damaged
 * key file only slows down lookups. Thread-safe with a single writer.
 */
public final class ArchiveFolder implements Archive {
  private static final String BUNDLE_SUFFIX = ".bundle";
  private static final String KEYS_SUFFIX = ".keys";
  private static final String DRAFT = "draft.tmp";
  private static final Pattern NAME = Pattern.compile("[0-9]{6,10}-[0-9a-f]{8}\\.bundle");
  private static final int BUFFER_BYTES = 1 << 16;

  private final Path folder;
  private final SwarmId swarm;
  private final Signer signer;

  public ArchiveFolder(Path dataDir, SwarmId swarm, Signer signer) {
    this.folder = pathIn(dataDir);
    this.swarm = swarm;
    this.signer = signer;
  }

  /** Returns the archive's path in a data folder. */
  public static Path pathIn(Path dataDir) {
    return dataDir.resolve("archive");
  }

  /** Returns the volumes, the newest first. */
  List<Path> volumes() throws IOException {
    return FolderListing.orEmpty(folder).stream()
        .filter(file -> NAME.matcher(file.getFileName().toString()).matches())
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /** Returns the floor numbers up to {@code floorNumber} that have no volume in this archive. */
  List<SeqRanges.Range> missingVolumes(long floorNumber) throws IOException {
    List<Long> numbers =
        volumes().stream()
            .map(volume -> Long.parseLong(volume.getFileName().toString().split("-", 2)[0]))
            .filter(number -> number > 0)
            .sorted()
            .distinct()
            .toList();
    return SeqRanges.ofAscending(numbers).missing(1, floorNumber, Integer.MAX_VALUE);
  }

  /** Reads all volumes, and returns an error message for each that is unreadable or damaged. */
  public List<String> verify(Progress progress) {
    List<String> faults = new ArrayList<>();
    List<Path> volumes = List.of();
    try {
      volumes = volumes();
    } catch (IOException e) {
      faults.add(FileErrors.of(e));
    }
    for (int i = 0; i < volumes.size(); i++) {
      progress.report("checking the archive", i, volumes.size());
      try {
        read(volumes.get(i), task -> {});
      } catch (IOException e) {
        faults.add(FileErrors.of(e));
      }
    }
    return faults;
  }

  /**
   * Passes the entries of a volume to the consumer, one task at a time.
   *
   * @throws IOException if the volume is unreadable or damaged
   */
  void read(Path volume, Consumer<List<Entry>> task) throws IOException {
    List<Entry> run = new ArrayList<>();
    BundleReader.Visitor grouping =
        entries -> {
          for (Entry entry : entries) {
            if (!run.isEmpty() && !run.getFirst().key().equals(entry.key())) {
              task.accept(List.copyOf(run));
              run.clear();
            }
            run.add(entry);
          }
        };
    try (InputStream in = new BufferedInputStream(Files.newInputStream(volume), BUFFER_BYTES)) {
      if (new BundleReader(in, swarm, new EntryWire(new SwarmHash(swarm))).read(grouping)
          instanceof BundleReader.Broken broken) {
        throw new IOException(
            Texts.format("%s is damaged at byte %d: %s", volume, broken.offset(), broken.reason()));
      }
    }
    if (!run.isEmpty()) {
      task.accept(run);
    }
  }

  /** Returns all entries of the tasks whose keys pass a test, the oldest volume's first. */
  List<Entry> entries(LongPredicate wanted) throws IOException {
    return entries(wanted, entry -> false);
  }

  /**
   * Returns the entries of the wanted tasks, and of other tasks in the same volumes that have an
   * entry matching {@code alsoInclude}.
   */
  List<Entry> entries(LongPredicate wanted, Predicate<Entry> alsoInclude) throws IOException {
    Set<Entry> found = new LinkedHashSet<>();
    List<Path> volumes = volumes();
    for (int i = volumes.size() - 1; i >= 0; i--) {
      if (readKeys(volumes.get(i)).map(keys -> Arrays.stream(keys).anyMatch(wanted)).orElse(true)) {
        read(
            volumes.get(i),
            task -> {
              if (task.getFirst()
                      .key()
                      .filter(key -> wanted.test(key.bytes().longAt(0)))
                      .isPresent()
                  || task.stream().anyMatch(alsoInclude)) {
                found.addAll(task);
              }
            });
      }
    }
    return List.copyOf(found);
  }

  /**
   * Returns an empty list if a volume is damaged, so that retention continues and merely keeps the
   * affected entries.
   */
  @Override
  public List<Entry> findCreateEntries(Set<TaskKey> tasks) {
    long[] wanted = tasks.stream().mapToLong(key -> key.bytes().longAt(0)).sorted().toArray();
    try {
      return wanted.length == 0
          ? List.of()
          : entries(key -> Arrays.binarySearch(wanted, key) >= 0).stream()
              .filter(entry -> entry.body() instanceof Body.Create)
              .toList();
    } catch (IOException e) {
      LoggerFactory.getLogger(ArchiveFolder.class)
          .warn("archive=unreadable reason=\"{}\"", e.getMessage());
      return List.of();
    }
  }

  private static Path keysFile(Path volume) {
    return volume.resolveSibling(
        volume.getFileName().toString().replace(BUNDLE_SUFFIX, KEYS_SUFFIX));
  }

  /**
   * Reads a volume's key file: the keys in ascending order as signed numbers, then their CRC-32C.
   * Empty if it is missing or damaged.
   */
  private static Optional<long[]> readKeys(Path volume) {
    try {
      ByteBuffer all = ByteBuffer.wrap(Files.readAllBytes(keysFile(volume)));
      long[] keys = new long[all.remaining() / Long.BYTES];
      all.asLongBuffer().get(keys);
      return Optional.of(keys).filter(read -> ByteBuffer.wrap(encode(read)).equals(all));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static byte[] encode(long[] keys) {
    ByteBuffer all = ByteBuffer.allocate(keys.length * Long.BYTES + Integer.BYTES);
    Arrays.stream(keys).forEach(all::putLong);
    return all.putInt(Crc.of(all.array(), 0, all.position())).array();
  }

  @Override
  public Volume newVolume(long floorNumber) throws IOException {
    PrivateText.ensureFolder(folder);
    return new DraftVolume(floorNumber);
  }

  /** A volume under a temporary name. */
  private final class DraftVolume implements Volume {
    private final String number;
    private final AtomicFile draft = new AtomicFile(folder.resolve(DRAFT));
    private final OutputStream out = new BufferedOutputStream(draft.out(), BUFFER_BYTES);
    private final BundleWriter bundle;
    private final LongStream.Builder keys = LongStream.builder();

    DraftVolume(long floorNumber) throws IOException {
      this.number = Texts.format("%06d-", floorNumber);
      HybridTime now = HybridTime.ofWall(System.currentTimeMillis());
      this.bundle =
          new BundleWriter(
              out,
              new SwarmHash(swarm),
              swarm,
              signer,
              new BundleManifest(signer.author(), now, 0));
    }

    @Override
    public void add(List<Entry> entries) throws IOException {
      for (Entry entry : entries) {
        bundle.writeEntry(entry);
        entry.key().ifPresent(key -> keys.add(key.bytes().longAt(0)));
      }
    }

    @Override
    public void finish() throws IOException {
      bundle.end();
      out.flush();
      long[] sorted = keys.build().sorted().distinct().toArray();
      byte[] index = encode(sorted);
      int checksum = ByteBuffer.wrap(index).getInt(index.length - Integer.BYTES);
      Path volume = folder.resolve(number + Texts.format("%08x", checksum) + BUNDLE_SUFFIX);
      Files.write(keysFile(volume), index);
      draft.commit(volume);
      removeSuperseded(volume, sorted);
    }

    /**
     * Deletes volumes of the same floor whose tasks are all in the new one. A crash before a floor
     * is signed leaves such a volume.
     */
    private void removeSuperseded(Path volume, long[] sorted) throws IOException {
      for (Path other : volumes()) {
        if (!other.equals(volume)
            && other.getFileName().toString().startsWith(number)
            && readKeys(other)
                .filter(otherKeys ->
                    Arrays.stream(otherKeys).allMatch(key -> Arrays.binarySearch(sorted, key) >= 0))
                .isPresent()) {
          Files.delete(other);
          Files.delete(keysFile(other));
        }
      }
    }

    @Override
    public void close() throws IOException {
      draft.close();
    }
  }
}
