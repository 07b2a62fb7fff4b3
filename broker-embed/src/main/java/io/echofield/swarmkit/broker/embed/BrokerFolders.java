package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.BrokerException.Reason;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.UnixPermissions;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders of a broker, all below one folder.
 *
 * @param configuration contains the written {@code config.xml}
 * @param data sessions and retained messages
 * @param extensions stays empty, because the only extension is built in
 * @param temporary unpacked native libraries; may be emptied whenever the broker is down
 */
record BrokerFolders(Path configuration, Path data, Path extensions, Path temporary) {
  private static final Logger LOG = LoggerFactory.getLogger(BrokerFolders.class);

  /** With less free space, the broker cannot rely on its store. */
  static final long FREE_BYTES_MIN = 1_000_000;

  /** More files than a start creates beside an existing store. */
  private static final int PROBE_FILES = 8;

  static BrokerFolders of(Path folder) {
    Path root = folder.toAbsolutePath();
    return new BrokerFolders(
        root.resolve("conf"),
        root.resolve("data"),
        root.resolve("extensions"),
        root.resolve("tmp"));
  }

  Path subscribersFile() {
    return configuration.resolve("subscribers");
  }

  Path configurationFile() {
    return configuration.resolve("config.xml");
  }

  /**
   * Creates missing folders and checks that each accepts a file. Removes the access of other users,
   * because the broker's own files are readable for everyone.
   *
   * @throws BrokerException with {@code FOLDER_NOT_WRITABLE}
   */
  void prepare() throws BrokerException {
    for (Path folder : new Path[] {configuration, data, extensions, temporary}) {
      try {
        Files.createDirectories(folder);
        if (UnixPermissions.areSupported(folder)) {
          Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
        Files.delete(Files.createTempFile(folder, "probe", null));
      } catch (IOException e) {
        throw new BrokerException(
            Reason.FOLDER_NOT_WRITABLE, "cannot write to broker folder " + folder, e);
      }
    }
  }

  /**
   * Deletes temporary files left by killed brokers. Files that cannot be deleted are retried at the
   * next start.
   */
  void sweepTemporary() {
    try (Stream<Path> files = Files.walk(temporary)) {
      files
          .sorted(Comparator.reverseOrder())
          .filter(file -> !file.equals(temporary))
          .forEach(file -> file.toFile().delete());
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("broker folder={} sweep=failed reason=\"{}\"", temporary, e.getMessage());
    }
  }

  /** Whether the disk has less free space than this. Some network file systems report no size. */
  boolean lacksBytes(long bytes) {
    File folder = FileErrors.nearestFolder(temporary).toFile();
    return folder.getUsableSpace() < bytes && folder.getTotalSpace() > 0;
  }

  /** Whether a writable disk refuses new files, as without free inodes or beyond a quota. */
  boolean refusesFiles() {
    Path folder = FileErrors.nearestFolder(temporary);
    List<Path> probes = new ArrayList<>();
    try {
      for (int i = 0; i < PROBE_FILES; i++) {
        probes.add(Files.createTempFile(folder, "probe", null));
        Files.write(probes.get(i), new byte[1]);
      }
      return false;
    } catch (IOException e) {
      return Files.isWritable(folder);
    } finally {
      probes.forEach(probe -> probe.toFile().delete());
    }
  }
}
