package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.store.state.SavedFile;
import java.nio.file.Path;

/**
 * The saved key and port, which keep the dashboard's link the same across restarts.
 *
 * @param port the port on which the agent last listened; 0 if it never did
 */
public record SavedDashboardLink(ReaderKey key, int port) {
  private static final String FILE = "page";
  private static final int FILE_BYTES_MAX = 256;

  /** Reads the saved link. Returns one with a new key if the file is missing or unreadable. */
  public static SavedDashboardLink read(Path dataDir) {
    return file(dataDir)
        .readText(text -> text.lines().toList())
        .filter(lines -> lines.size() == 2)
        .flatMap(lines ->
            ReaderKey.of(lines.get(0)).map(key -> new SavedDashboardLink(key, port(lines.get(1)))))
        .orElseGet(() -> new SavedDashboardLink(ReaderKey.random(), 0));
  }

  private static SavedFile file(Path dataDir) {
    return SavedFile.at(dataDir.resolve(FILE), FILE_BYTES_MAX);
  }

  private static int port(String text) {
    return text.matches("[0-9]{1,5}") ? Integer.parseInt(text) % 65_536 : 0;
  }

  /** Saves the link. If that fails, as on a full disk, the link is valid until the next restart. */
  public void write(Path dataDir) {
    file(dataDir).save(key.text() + "\n" + port + "\n");
  }
}
