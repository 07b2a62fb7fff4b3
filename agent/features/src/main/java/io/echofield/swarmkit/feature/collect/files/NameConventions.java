package io.echofield.swarmkit.feature.collect.files;

import io.echofield.swarmkit.data.io.TreePaths;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the name of a file says about the program that writes it. Has no side effects. */
public final class NameConventions {
  /** What SQLite, DuckDB and LMDB add to the name of a database for the files beside it. */
  public static final List<String> COMPANION_SUFFIXES =
      List.of("-wal", "-shm", "-journal", ".wal", "-lock");

  private static final List<String> COMPRESSIONS = List.of("gz", "bz2", "xz", "zst", "lz4", "zip");
  private static final Pattern COMPRESSION =
      Pattern.compile("\\.(" + String.join("|", COMPRESSIONS) + ")$");
  private static final Pattern SHOT =
      Pattern.compile(
          "(?i)([0-9]{3}|_[0-9]+)\\.(jpe?g|png|tiff?|heic|dng|raw|cr[23]|nef|arw|wav|flac|mp[34]|m4a|mov|avi|mkv)$");
  private static final Pattern LOG = Pattern.compile("(?i)(?<![a-z])log$");
  private static final Pattern NUMBERED = Pattern.compile("\\.[0-9]{1,3}$");
  private static final Pattern ROTATED = Pattern.compile("(\\.[0-9]{1,3}|[._-][0-9][0-9_-]{7,})$");

  /** A short number that names a device, because a date follows: the 2 in probe2-20270115.csv. */
  private static final Pattern DEVICE_NUMBER =
      Pattern.compile("^[^0-9]*[a-z]([0-9]{1,2})[^0-9]+20[0-9]{2}-?[01][0-9]");

  /** Random IDs, the names of months and days, and all that is not a letter. */
  private static final Pattern VARYING =
      Pattern.compile(
          "(?<![a-z])([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{8,}"
              + "|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|mon|tue|wed|thu|fri|sat|sun|am|pm"
              + ")(?![a-z])|\\P{L}");

  private NameConventions() {}

  /** Returns the path of the database whose companion this would be. */
  public static Optional<String> databaseOf(String path) {
    return COMPANION_SUFFIXES.stream()
        .filter(path::endsWith)
        .findFirst()
        .map(suffix -> path.substring(0, path.length() - suffix.length()));
  }

  public static boolean isCompressed(String path) {
    return COMPRESSION.matcher(path).find();
  }

  /** Returns a path without a suffix such as {@code .gz}. */
  public static String uncompressed(String path) {
    return COMPRESSION.matcher(path).replaceFirst("");
  }

  /** Whether a name is that of a log. The next file of that name is no newer version of it. */
  public static boolean isLog(String path) {
    return LOG.matcher(path).find();
  }

  /** Whether rotation gives this name to one log after the other, as with {@code app.log.7.gz}. */
  public static boolean isNumbered(String path) {
    return NUMBERED.matcher(uncompressed(path)).find();
  }

  /**
   * Like {@link #isNumbered}, but also accepts a number before the extension: {@code app.7.log}.
   */
  public static boolean mayBeNumbered(String path) {
    return isNumbered(path) || isNumbered(uncompressed(path).replaceFirst("\\.\\w+$", ""));
  }

  /** Returns the paths that rotation may give to a log first. */
  public static Stream<String> firstRotations(String path) {
    return Stream.concat(
        Stream.of(path + ".1"), COMPRESSIONS.stream().map(suffix -> path + ".1." + suffix));
  }

  /**
   * Whether a name is that of a counted picture or recording, as {@code IMG_0001.JPG}. The next one
   * of that name is no newer version of it.
   */
  public static boolean isShot(String path) {
    return SHOT.matcher(path).find();
  }

  /** Whether a path is in the standard folder of cameras, where no program updates a file. */
  public static boolean isInCameraFolder(String path) {
    return ("/" + path).contains("/DCIM/");
  }

  /**
   * Whether a name is that of an old log, and so says nothing about where its program writes now.
   */
  public static boolean isRotated(String path) {
    String name = uncompressed(TreePaths.name(path));
    return name.contains(".") && ROTATED.matcher(name).find();
  }

  /** Returns what the paths of one program's successive files have in common. */
  public static String series(String path) {
    String plain = uncompressed(path).toLowerCase(Locale.ROOT);
    Matcher device = DEVICE_NUMBER.matcher(plain);
    return VARYING.matcher(plain).replaceAll("") + (device.find() ? device.group(1) : "");
  }
}
