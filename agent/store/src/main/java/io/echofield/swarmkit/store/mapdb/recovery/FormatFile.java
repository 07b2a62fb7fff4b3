package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.ledger.RosterEntries;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.checksum.CheckedText;
import io.echofield.swarmkit.store.mapdb.disk.StoreFailures;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of the folder's layout, in a file that is read before anything else is touched: one
 * line with the version, which every later release must be able to read, and a checksum line.
 *
 * <p>A program reads all released versions up to its own newest one, and refuses newer ones. A new
 * folder begins with the first version. It gets a newer one when something is written that earlier
 * releases cannot read ({@link ReadableFrom}), so they can open it until then. Version 1 was never
 * released.
 */
public final class FormatFile {
  static final int FIRST_VERSION = 2;

  /**
   * The format version from which the roster may have no live list; see {@link
   * RosterEntries#LIVE_LIST_MAX}.
   */
  static final int LONG_ROSTER_VERSION = 3;

  /** The format version from which log states may count entries that a floor has removed. */
  static final int FLOOR_VERSION = 4;

  public static final int NEWEST_VERSION = 4;
  private static final Pattern LINE = Pattern.compile("echofield-store ([0-9]{1,6})\n(?s:.*)");

  private FormatFile() {}

  /** Whether the folder has a format file; a new folder has none. */
  public static boolean exists(StoreFolder folder) {
    return folder.disk().exists(folder.format());
  }

  public static void set(StoreFolder folder, int version) throws IOException {
    folder.replace(folder.format(), text(version));
  }

  static String text(int version) {
    String line = "echofield-store " + version + "\n";
    return line + CheckedText.checksumLine(line);
  }

  /**
   * Whether the file is damaged and may be rewritten. It may not if it still names a newer version.
   */
  static boolean needsRewrite(StoreFolder folder, Scrubber scrubber) throws IOException {
    if (text(folder, scrubber).isPresent()) {
      return false;
    }
    Matcher line =
        LINE.matcher(new String(scrubber.read(folder.format()), StandardCharsets.ISO_8859_1));
    return !line.matches() || Integer.parseInt(line.group(1)) <= NEWEST_VERSION;
  }

  private static Optional<String> text(StoreFolder folder, Scrubber scrubber) throws IOException {
    // Version 1 had no second line.
    return scrubber.readText(
        folder.format(), t -> CheckedText.isIntact(t) || t.equals("echofield-store 1\n"));
  }

  /**
   * Checks that this program supports the layout.
   *
   * @return the folder's version
   * @throws StoreException TOO_NEW or DAMAGED
   */
  public static int check(StoreFolder folder, Scrubber scrubber)
      throws IOException, StoreException {
    Optional<String> text = text(folder, scrubber);
    Matcher line = LINE.matcher(text.orElse(""));
    if (!line.matches()) {
      throw StoreFailures.damaged(folder.format(), 0, "the file contains no format version");
    }
    int found = Integer.parseInt(line.group(1));
    if (found > NEWEST_VERSION) {
      throw new StoreException(
          StoreException.Reason.TOO_NEW,
          Texts.format(
              "the data folder %s has format %d but this release supports formats up to %d:"
                  + " use a newer release",
              folder.root(), found, NEWEST_VERSION));
    }
    if (found < FIRST_VERSION) {
      throw new StoreException(
          StoreException.Reason.DAMAGED,
          Texts.format(
              "the data folder %s has format %d, which only development versions wrote: move it away",
              folder.root(), found));
    }
    return found;
  }
}
