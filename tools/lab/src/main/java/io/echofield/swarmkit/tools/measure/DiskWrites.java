package io.echofield.swarmkit.tools.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * Counts written bytes; the difference between two calls is the result. Empty if the system has no
 * counters.
 *
 * <p>It does not use {@code write_bytes} of {@code /proc/self/io}: on kernels with large folios
 * that counts up to a megabyte for each changed page, while the device receives only the page (seen
 * on Linux 6.18 with ext4).
 */
public final class DiskWrites {
  private static final Path PROCESS = Path.of("/proc/self/io");
  private static final String WRITTEN_BYTES_KEY = "wchar";

  /**
   * Index of the "sectors written" field in a block device's statistics. Source: block/stat.rst of
   * Linux.
   */
  private static final int SECTORS_WRITTEN_INDEX = 6;

  private static final int SECTOR_BYTES = 512;

  private DiskWrites() {}

  /**
   * Bytes that this process wrote by system calls, without changes in mapped files. Source:
   * proc(5).
   */
  public static OptionalLong ofProcess() {
    try {
      return MeasuredMachine.firstValue(Files.readAllLines(PROCESS), WRITTEN_BYTES_KEY, ":")
          .stream()
          .mapToLong(Long::parseLong)
          .findFirst();
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }

  /** Bytes written to the device below a folder, by all processes and the file system. */
  public static OptionalLong ofDevice(Path folder) {
    try {
      long device = (long) Files.getAttribute(folder, "unix:dev");
      Path statistics = Path.of("/sys/dev/block", formatDeviceNumber(device), "stat");
      return OptionalLong.of(sectors(Files.readString(statistics)) * SECTOR_BYTES);
    } catch (IOException | UnsupportedOperationException e) {
      // There are no statistics on other operating systems, or for a file system without its own
      // device.
      return OptionalLong.empty();
    }
  }

  static long sectors(String statistics) {
    return Long.parseLong(List.of(statistics.strip().split(" +")).get(SECTORS_WRITTEN_INDEX));
  }

  /** Formats a device number as {@code major:minor}, from Linux's bit layout. */
  static String formatDeviceNumber(long device) {
    long major = ((device >>> 8) & 0xfff) | ((device >>> 32) & ~0xfffL);
    long minor = (device & 0xff) | ((device >>> 12) & 0xffffff00L);
    return major + ":" + minor;
  }
}
