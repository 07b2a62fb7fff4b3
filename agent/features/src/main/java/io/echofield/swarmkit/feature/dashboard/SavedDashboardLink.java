package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The saved key and port, which keep the dashboard's link the same across restarts.
 *
 * @param port the port on which the agent last listened; 0 if it never did
 */
public record SavedDashboardLink(ReaderKey key, int port) {
  private static final Logger LOG = LoggerFactory.getLogger(SavedDashboardLink.class);
  private static final String FILE = "page";
  private static final int FILE_BYTES_MAX = 256;

  /** Reads the saved link. Returns one with a new key if the file is missing or unreadable. */
  public static SavedDashboardLink read(Path dataDir) {
    try {
      List<String> lines = PrivateText.read(dataDir.resolve(FILE), FILE_BYTES_MAX).lines().toList();
      Optional<ReaderKey> key = lines.size() == 2 ? ReaderKey.of(lines.get(0)) : Optional.empty();
      if (key.isPresent()) {
        return new SavedDashboardLink(key.get(), port(lines.get(1)));
      }
    } catch (IOException e) {
      // The file is missing (first start) or damaged, so the dashboard gets a new link.
    }
    return new SavedDashboardLink(ReaderKey.random(), 0);
  }

  private static int port(String text) {
    return text.matches("[0-9]{1,5}") ? Integer.parseInt(text) % 65_536 : 0;
  }

  /** Saves the link. If that fails, as on a full disk, the link is valid until the next restart. */
  public void write(Path dataDir) {
    try {
      PrivateText.write(dataDir.resolve(FILE), key.text() + "\n" + port + "\n");
    } catch (IOException e) {
      LOG.info("page=link-not-kept reason=\"{}\"", FileErrors.of(e));
    }
  }
}
