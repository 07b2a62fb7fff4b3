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
 * new permissions look the same, which costs a new epoch and a notice. It cannot detect a disk
 * image restored on the same machine, a snapshot of btrfs or zfs, or anything on a file system that
 * {@link FileIdentity} does not trust. Peers and brokers reveal those. Not thread-safe.
 */
public final class ContinuityFile implements ContinuityStore {
  /**
   * Maximum gap between the recorded write time and the change time. A larger gap means that
   * another program touched the file.
   */
  static final long LATE_MILLIS = 2_000;

  /** Maximum duration of a write for which the recorded write time is trusted. */
  private static final long SETTLE_MILLIS = 1_000;

  /**
   * Maximum number of attempts to write fast enough. After that, the file is written without a
   * write time.
   */
  private static final int TRIES = 3;

  private static final int ENTERED_BYTES_MAX = 64;

  private final Path file;
  private final MachineIdentity machine;
  private final Function<Path, FileIdentity> marks;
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
   * @param marks returns the inode number and change time of a path
   * @param host the name of the machine
   * @param node the name of the node
   * @param live whether an agent runs; a command that only opens the files does not rename the node
   */
  public ContinuityFile(
      Path file,
      MachineIdentity machine,
      Function<Path, FileIdentity> marks,
      LongSupplier wallMillis,
      String host,
      NodeId node,
      boolean live) {
    this.file = file.toAbsolutePath().normalize();
    this.machine = machine;
    this.marks = marks;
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
  public ContinuityFound look() {
    return record().entered(enteredMillis());
  }

  private long enteredMillis() {
    try {
      Path entered = new NodeFolders(file.getParent()).entered();
      return Files.exists(entered)
          ? Long.parseLong(PrivateText.read(entered, ENTERED_BYTES_MAX).strip())
          : 0;
    } catch (IOException | NumberFormatException e) {
      return 0; // The only effect is a needless notice when peers send this node's entries back.
    }
  }

  private ContinuityFound record() {
    if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      return ContinuityFound.nothing();
    }
    try {
      return ContinuityText.parse(PrivateText.read(file, ContinuityText.BYTES_MAX))
          .map(this::compare)
          .orElseGet(() -> ContinuityFound.damaged(detail("the file " + file + " is damaged")));
    } catch (IOException e) {
      String why = "the file " + file + " cannot be read: " + FileErrors.of(e);
      return ContinuityFound.damaged(detail(why));
    }
  }

  @Override
  public void keep(Continuity record) throws IOException {
    try {
      boolean settled = false;
      for (int i = 0; i < TRIES && !settled; i++) {
        long now = wallMillis.getAsLong();
        write(record, Optional.of(now));
        settled = marks.apply(file).changedMillis().map(at -> at - now).orElse(0L) <= SETTLE_MILLIS;
      }
      if (!settled) {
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
          FileIdentity mark = marks.apply(temporary);
          return new ContinuityText(
                  record,
                  mark.inode(),
                  marks.apply(file.getParent()).inode(),
                  mark.changedMillis().isPresent() ? writtenMillis : Optional.empty(),
                  path(),
                  host,
                  Optional.of(node),
                  machine)
              .render();
        });
  }

  private ContinuityFound compare(ContinuityText read) {
    host = read.host().or(() -> host);
    node = live ? node : read.node().orElse(node);
    Place place = place(read);
    String detail =
        switch (place) {
          case SAME -> "";
          case PUT_BACK -> "it or its file continuity was restored from a copy, or changed by hand";
          case COPIED -> "it is a copy of the one in " + read.path();
          case OTHER_MACHINE -> "it was written on another machine, in " + read.path();
        };
    return new ContinuityFound(false, Optional.of(read.record()), place, detail(detail));
  }

  private Place place(ContinuityText read) {
    FileIdentity mark = marks.apply(file);
    if (machine.differ(read.machine())) {
      return Place.OTHER_MACHINE;
    } else if (differ(read.file(), mark.inode())
        || differ(read.folder(), marks.apply(file.getParent()).inode())
        || late(read.writtenMillis(), mark.changedMillis())) {
      return read.path().equals(path()) ? Place.PUT_BACK : Place.COPIED;
    }
    return Place.SAME;
  }

  /** Whether two inode numbers are both known and differ. */
  private static boolean differ(Optional<String> said, Optional<String> has) {
    return said.isPresent() && has.isPresent() && !said.equals(has);
  }

  private static boolean late(Optional<Long> writtenMillis, Optional<Long> changedMillis) {
    return writtenMillis.isPresent()
        && changedMillis.isPresent()
        && changedMillis.get() - writtenMillis.get() > LATE_MILLIS;
  }

  private String path() {
    return Texts.withoutControls(file.getParent().toString());
  }

  private static String detail(String text) {
    String line = Texts.withoutControls(text);
    return line.substring(0, Math.min(line.length(), ContinuityBreak.DETAIL_CHARACTERS_MAX));
  }
}
