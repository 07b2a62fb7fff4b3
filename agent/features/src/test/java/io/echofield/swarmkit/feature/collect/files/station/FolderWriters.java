package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/** The programs that use a source's folder: a camera, loggers, a recorder, a cleaner and others. */
final class FolderWriters {
  private static final List<String> REWRITTEN_PATHS = List.of("a", "b", "day/a", "day/deep/c");
  private static final String PICTURE = "picture-";
  private static final String LOG = "log";
  private static final int ROTATED_LOGS = 2;
  private static final int HEADER_BYTES = 44;
  private static final long EPOCH_SECONDS = 1_800_000_000;

  private final SourceAudit audit;
  private final WrittenFolder folder;
  private final AuditedStation station;
  private final Hardship hardship;
  private final RandomGenerator random;
  private final IntSupplier sizes;
  private final boolean hasClock;
  private String album = "album";
  private String recording = "recording";
  private int names;

  /** {@code sizes} returns how many bytes a program writes. */
  FolderWriters(SourceAudit audit, Hardship hardship, RandomGenerator random, IntSupplier sizes) {
    this.audit = audit;
    this.folder = audit.folder;
    this.station = folder.station;
    this.hardship = hardship;
    this.random = random;
    this.sizes = sizes;
    this.hasClock = hardship == Hardship.PLAIN_LOSSES || random.nextBoolean();
    station.folder().reusesInodes = random.nextBoolean();
  }

  /** Lets one program act, sometimes without events or while the agent is stopped. */
  void act() {
    folder.sendsEvents = random.nextInt(8) > 0;
    if (!folder.sendsEvents) {
      station.log("the kernel sends no events");
    }
    if (random.nextInt(16) == 0) {
      station.log("the agent is killed");
      station.agent().stop(false);
    }
    switch (random.nextInt(24)) {
      case 0, 1, 2, 3 -> takePicture();
      case 4, 5 -> append(LOG, fresh());
      case 6 -> rotateLogs();
      case 7, 8, 9 -> recordSound();
      case 10 -> anyFile().ifPresent(this::changeAttributes);
      case 11 ->
          anyFile()
              .filter(file -> !file.justRewritten)
              .ifPresent(file -> folder.move(file.path(), "renamed-" + ++names));
      case 12 -> renameAlbum();
      case 13 -> writeShortLivedFile();
      case 14 -> openOrCloseFile();
      case 15 -> fillDisk(random.nextBoolean());
      case 16, 17, 18 -> clean();
      default -> rewrite(REWRITTEN_PATHS.get(random.nextInt(REWRITTEN_PATHS.size())));
    }
  }

  /** Ends all programs. From now on, a source that deletes has no reason to keep a file. */
  void finish() {
    station.disks().openPaths.clear();
    fillDisk(station.source().deletion().filter(rule -> !rule.isTimed()).isPresent());
  }

  private void takePicture() {
    write((random.nextBoolean() ? album + "/" : "") + PICTURE + ++names, fresh());
  }

  private void renameAlbum() {
    if (station.folder().stat(album).isPresent()) {
      String old = album;
      album = "album-" + ++names;
      folder.move(old, album);
    }
  }

  private void rotateLogs() {
    Optional<WrittenFile> oldest = folder.find(LOG + "." + ROTATED_LOGS);
    if (oldest.isPresent() && hardship != Hardship.ANYTHING && !audit.isAtHome(oldest.get())) {
      return;
    }
    oldest.ifPresent(folder::remove);
    for (int number = ROTATED_LOGS; number > 0; number--) {
      String from = number == 1 ? LOG : LOG + "." + (number - 1);
      if (folder.find(from).isPresent()) {
        folder.move(from, LOG + "." + number);
      }
    }
    write(LOG, fresh());
  }

  /** Continues a recording, or ends it by filling in its header. */
  private void recordSound() {
    Bytes old = contentOf(recording);
    if (old.isEmpty() || random.nextBoolean()) {
      append(recording, randomBytes(12_000 + sizes.getAsInt()));
    } else {
      Bytes trailer = random.nextBoolean() ? fresh() : Bytes.EMPTY;
      write(
          recording,
          randomBytes(HEADER_BYTES).concat(old.slice(HEADER_BYTES, old.size())).concat(trailer));
      recording = "recording-" + ++names;
    }
  }

  /**
   * Acts as chmod or touch. Pictures keep their time, so that they have no reason to travel twice.
   */
  private void changeAttributes(WrittenFile file) {
    boolean keepsTime = file.path().contains(PICTURE) || random.nextBoolean();
    folder.write(
        file.path(), file.content, keepsTime ? folder.modifiedSeconds(file.path()) : time());
  }

  private void writeShortLivedFile() {
    String path = "scratch-" + ++names;
    write(path, fresh());
    folder.find(path).ifPresent(folder::remove);
  }

  private void openOrCloseFile() {
    Set<String> open = station.disks().openPaths;
    if (open.isEmpty()) {
      anyFile().ifPresent(file -> open.add(file.path()));
    } else {
      open.clear();
    }
    station.log("open files: " + open);
  }

  private void fillDisk(boolean full) {
    station.log(full ? "the disk needs room" : "the disk has room");
    station.disks().isFull = () -> full;
  }

  /** Removes a few files. The camera may reuse an inode number before the agent has noticed. */
  private void clean() {
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      anyFile().filter(this::mayRemove).ifPresent(folder::remove);
    }
    if (random.nextBoolean()) {
      takePicture();
    }
  }

  private boolean mayRemove(WrittenFile file) {
    return switch (hardship) {
      case ORDINARY -> audit.isAtHome(file) || audit.isShortLived(file);
      case PLAIN_LOSSES -> file.atRest;
      case ANYTHING -> true;
    };
  }

  private void rewrite(String path) {
    Bytes old = contentOf(path);
    boolean anything = hardship == Hardship.ANYTHING;
    switch (old.isEmpty() && !anything ? 0 : random.nextInt(anything ? 7 : 5)) {
      case 0, 1 -> write(path, fresh());
      case 2, 3 -> append(path, fresh());
      case 4 -> write(path, randomBytes(old.size()));
      case 5 -> write(path, old.slice(0, old.size() / 2));
      default -> {
        // Only the comparison before a deletion finds such a change.
        if (!old.isEmpty() && station.source().deletion().isPresent()) {
          folder.find(path).ifPresent(folder::writeThroughMapping);
        }
      }
    }
  }

  private Optional<WrittenFile> anyFile() {
    List<WrittenFile> files = folder.present();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(files.get(random.nextInt(files.size())));
  }

  private Bytes contentOf(String path) {
    return station.folder().files().getOrDefault(path, Bytes.EMPTY);
  }

  private void append(String path, Bytes more) {
    write(path, contentOf(path).concat(more));
  }

  private void write(String path, Bytes content) {
    folder.write(path, content, time());
  }

  private long time() {
    return EPOCH_SECONDS + (hasClock ? station.now() / 1_000 : 10L * random.nextInt(3));
  }

  /** Returns bytes that no other file has. */
  private Bytes fresh() {
    return randomBytes(Long.BYTES + sizes.getAsInt());
  }

  private Bytes randomBytes(int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return Bytes.copyOf(bytes);
  }
}
