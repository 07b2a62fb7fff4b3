package io.echofield.swarmkit.feature.alerts;

import com.fasterxml.jackson.jr.ob.JSON;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A JSON list in a private file, replaced durably as a whole. If it cannot be written, the list
 * stays in memory. Thread-safe.
 */
final class JsonListFile {
  private static final Logger LOG = LoggerFactory.getLogger(JsonListFile.class);
  private static final long BYTES_MAX = 4 << 20;

  private final Path file;

  @GuardedBy("this")
  private String lastWritten = "[]";

  @GuardedBy("this")
  private boolean writeFailing;

  JsonListFile(Path file) {
    this.file = file;
  }

  synchronized List<Map<?, ?>> read() {
    List<Map<?, ?>> rows = new ArrayList<>();
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw new IOException("more than " + BYTES_MAX + " bytes");
      }
      lastWritten = Files.readString(file);
      for (Object row : JSON.std.listFrom(lastWritten)) {
        if (row instanceof Map<?, ?> map) {
          rows.add(map);
        }
      }
    } catch (NoSuchFileException e) {
      // Nothing was queued.
    } catch (IOException e) {
      LOG.warn("notices=not-read file={} reason=\"{}\"", file, e.getMessage());
    }
    return rows;
  }

  synchronized void write(List<Map<String, Object>> rows) {
    try {
      String text = JSON.std.asString(rows);
      if (text.equals(lastWritten)) {
        return;
      }
      AtomicFile.createFolders(file.getParent());
      PrivateText.write(file, text); // Destination addresses are secrets.
      lastWritten = text;
      writeFailing = false;
    } catch (ClosedByInterruptException e) {
      // Write despite the interrupt, because a stopping node must still save its delivery state.
      Thread.interrupted();
      write(rows);
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      if (!writeFailing) {
        LOG.warn("notices=not-kept file={} reason=\"{}\"", file, e.toString());
      }
      writeFailing = true;
    }
  }
}
