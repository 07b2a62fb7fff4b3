package io.echofield.swarmkit.app.membership;

import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A private file of distinct short lines. */
public final class LineSet {
  /** Further lines are dropped, so that a flood cannot displace the first ones. */
  private static final int LINES_MAX = 1_024;

  private static final int FILE_BYTES_MAX = 1 << 20;

  private LineSet() {}

  /** Returns the lines; none if the file is missing or unreadable. */
  public static List<String> read(Path file) {
    try {
      return PrivateText.read(file, FILE_BYTES_MAX).lines().toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Appends the lines that the file lacks. Writes nothing if there are none. */
  public static synchronized void add(Path file, List<String> lines) throws IOException {
    List<String> stored = read(file);
    List<String> all =
        Stream.concat(stored.stream(), lines.stream()).distinct().limit(LINES_MAX).toList();
    if (!all.equals(stored)) {
      PrivateText.write(file, String.join("\n", all) + "\n");
    }
  }
}
