package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.folder.ContinuityText;
import io.echofield.swarmkit.app.folder.FileIdentity;
import io.echofield.swarmkit.app.folder.MachineIdentity;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.ContinuityFound.Place;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.ContinuityStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Stores the continuity record beside the store, in a file of the data folder (0600). The file also
 * contains the machine, the folder's path, the inode numbers of itself and its folder, and the time
 * of writing.
 *
 * <p>If the inode number differs from the one in the file, or the file was changed after the time
 * in it, it was copied or restored; a move within the file system changes neither. A new owner or
 * new permissions look the same, which causes a new epoch and a notice. It cannot detect a disk
 * image restored on the same machine, a snapshot of btrfs or zfs, or anything on a file system that
 * {@link FileIdentity} does not trust. Peers and brokers reveal those. Not thread-safe.
 */
public final class ContinuityFile implements ContinuityStore {
  /**
   * Maximum gap between the recorded write time and the change time. A larger gap means that
   * another program touched the file.
   */
  static final long CHANGE_TOLERANCE_MILLIS = 2_000;

  /** Maximum duration of a write for which the recorded write time is trusted. */
  private static final long WRITE_MILLIS_MAX = 1_000;

  /**
   * Maximum number of attempts to write fast enough. After that, the file is written without a
   * write time.
   */
  private static final int WRITE_ATTEMPTS_MAX = 3;

  private static final int JOIN_TIME_BYTES_MAX = 64;

  private final Path file;
  private final MachineIdentity machine;
  private final Function<Path, FileIdentity> identityReader;
  private final LongSupplier wallMillis;
  private final boolean live;

  /** The host name when the folder was created. */
  private Optional<String> host;

  /** The node's most recent name. */
  private NodeId node;

  /**
   * Creates the store without accessing the file.
   *
   * @param machine identifies the machine
   * @param identityReader returns the inode number and change time of a path
   * @param host the name of the machine
   * @param node the name of the node
   * @param live whether an agent runs; a command that only opens the files does not rename the node
   */
  public ContinuityFile(
      Path file,
      MachineIdentity machine,
      Function<Path, FileIdentity> identityReader,
      LongSupplier wallMillis,
      String host,
      NodeId node,
      boolean live) {
    this.file = file.toAbsolutePath().normalize();
    this.machine = machine;
    this.identityReader = identityReader;
    this.wallMillis = wallMillis;
    this.node = node;
    this.live = live;
    this.host = Optional.of(Texts.withoutControls(host)).filter(name -> !name.isBlank());
  }

  /** Returns the continuity file of a node on this machine. */
  public static ContinuityFile of(Path file, NodeId node, boolean live) {
    return new ContinuityFile(
        file,
        MachineIdentity.ofThisMachine(),
        FileIdentity::of,
        System::currentTimeMillis,
        Surroundings.hostNameOfThisMachine(),
        node,
        live);
  }

  @Override
  public ContinuityFound load() {
    return readRecord().withEnteredTime(readJoinTimeMillis());
  }

  private long readJoinTimeMillis() {
    try {
      Path entered = new NodeFolders(file.getParent()).joinTimeFile();
      return Files.exists(entered)
          ? Long.parseLong(PrivateText.read(entered, JOIN_TIME_BYTES_MAX).strip())
          : 0;
    } catch (IOException | NumberFormatException e) {
      return 0; // The only effect is a needless notice when peers send this node's entries back.
    }
  }

  private ContinuityFound readRecord() {
    if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      return ContinuityFound.none();
    }
    try {
      return ContinuityText.parse(PrivateText.read(file, ContinuityText.BYTES_MAX))
          .map(this::compare)
          .orElseGet(
              () -> ContinuityFound.damaged(sanitiseDetail("the file " + file + " is damaged")));
    } catch (IOException e) {
      String why = "the file " + file + " cannot be read: " + FileErrors.of(e);
      return ContinuityFound.damaged(sanitiseDetail(why));
    }
  }

  @Override
  public void save(Continuity record) throws IOException {
    try {
      boolean fastEnough = false;
      for (int i = 0; i < WRITE_ATTEMPTS_MAX && !fastEnough; i++) {
        long now = wallMillis.getAsLong();
        write(record, Optional.of(now));
        fastEnough =
            identityReader.apply(file).changedMillis().map(at -> at - now).orElse(0L)
                <= WRITE_MILLIS_MAX;
      }
      if (!fastEnough) {
        write(record, Optional.empty());
      }
    } catch (IOException e) {
      throw new IOException("cannot write " + file + ": " + FileErrors.of(e), e);
    }
  }

  private void write(Continuity record, Optional<Long> writtenMillis) throws IOException {
    PrivateText.write(
        file,
        temporary -> {
          FileIdentity identity = identityReader.apply(temporary);
          return new ContinuityText(
                  record,
                  identity.inode(),
                  identityReader.apply(file.getParent()).inode(),
                  identity.changedMillis().isPresent() ? writtenMillis : Optional.empty(),
                  folderPath(),
                  host,
                  Optional.of(node),
                  machine)
              .render();
        });
  }

  private ContinuityFound compare(ContinuityText stored) {
    host = stored.host().or(() -> host);
    node = live ? node : stored.node().orElse(node);
    Place place = detectPlace(stored);
    String detail =
        switch (place) {
          case SAME -> "";
          case PUT_BACK -> "it or its file continuity was restored from a copy, or changed by hand";
          case COPIED -> "it is a copy of the one in " + stored.path();
          case OTHER_MACHINE -> "it was written on another machine, in " + stored.path();
        };
    return new ContinuityFound(false, Optional.of(stored.record()), place, sanitiseDetail(detail));
  }

  private Place detectPlace(ContinuityText stored) {
    FileIdentity identity = identityReader.apply(file);
    if (machine.differsFrom(stored.machine())) {
      return Place.OTHER_MACHINE;
    } else if (inodesDiffer(stored.file(), identity.inode())
        || inodesDiffer(stored.folder(), identityReader.apply(file.getParent()).inode())
        || wasChangedAfterWrite(stored.writtenMillis(), identity.changedMillis())) {
      return stored.path().equals(folderPath()) ? Place.PUT_BACK : Place.COPIED;
    }
    return Place.SAME;
  }

  /** Whether two inode numbers are both known and differ. */
  private static boolean inodesDiffer(Optional<String> recorded, Optional<String> actual) {
    return recorded.isPresent() && actual.isPresent() && !recorded.equals(actual);
  }

  private static boolean wasChangedAfterWrite(
      Optional<Long> writtenMillis, Optional<Long> changedMillis) {
    return writtenMillis.isPresent()
        && changedMillis.isPresent()
        && changedMillis.get() - writtenMillis.get() > CHANGE_TOLERANCE_MILLIS;
  }

  private String folderPath() {
    return Texts.withoutControls(file.getParent().toString());
  }

  private static String sanitiseDetail(String text) {
    String line = Texts.withoutControls(text);
    return line.substring(0, Math.min(line.length(), ContinuityBreak.DETAIL_CHARACTERS_MAX));
  }
}
