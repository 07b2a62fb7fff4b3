package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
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
      if (lines.size() == 2 && ReaderKey.isLegal(lines.get(0))) {
        return new SavedDashboardLink(ReaderKey.of(lines.get(0)), port(lines.get(1)));
      }
    } catch (IOException e) {
      // The first start of this node, or a file that was damaged: then the dashboard has a new
      // link.
    }
    return new SavedDashboardLink(ReaderKey.random(new SecureRandom()), 0);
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
