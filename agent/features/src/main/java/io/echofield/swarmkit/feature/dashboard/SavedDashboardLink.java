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
 * What keeps the link of the dashboard the same after a restart.
 *
 * @param port where the agent listened last; 0 if it never did
 */
public record SavedDashboardLink(ReaderKey key, int port) {
  private static final Logger LOG = LoggerFactory.getLogger(SavedDashboardLink.class);
  private static final String FILE = "page";
  private static final int FILE_BYTES_MAX = 256;

  /** A new key if there is none, or none that can be read. */
  public static SavedDashboardLink read(Path dataDir) {
    try {
      List<String> lines = PrivateText.read(dataDir.resolve(FILE), FILE_BYTES_MAX).lines().toList();
      Optional<ReaderKey> key = lines.size() == 2 ? ReaderKey.of(lines.get(0)) : Optional.empty();
      if (key.isPresent()) {
        return new SavedDashboardLink(key.get(), port(lines.get(1)));
      }
    } catch (IOException e) {
      // The first start of this node, or a file that was damaged: then the dashboard has a new
      // link.
    }
    return new SavedDashboardLink(ReaderKey.random(), 0);
  }

  private static int port(String text) {
    return text.matches("[0-9]{1,5}") ? Integer.parseInt(text) % 65_536 : 0;
  }

  /** On a full disk the link is valid until the next restart. */
  public void write(Path dataDir) {
    try {
      PrivateText.write(dataDir.resolve(FILE), key.text() + "\n" + port + "\n");
    } catch (IOException e) {
      LOG.info("page=link-not-kept reason=\"{}\"", FileErrors.of(e));
    }
  }
}
