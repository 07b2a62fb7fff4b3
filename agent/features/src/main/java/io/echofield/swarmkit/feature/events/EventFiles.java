package io.echofield.swarmkit.feature.events;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores events in two files, one JSON object per line. When the newer file is full, it replaces
 * the older one. Events that cannot be written stay in memory only. Not thread-safe.
 */
final class EventFiles {
  static final int FILE_BYTES_MAX = 1 << 19;
  private static final int LINE_CHARS_MAX = 16_384;

  private final Path currentFile;
  private final Path previousFile;
  private boolean hasAppended;

  EventFiles(Path folder) {
    this.currentFile = folder.resolve("events.jsonl");
    this.previousFile = folder.resolve("events.old.jsonl");
  }

  /** Returns the stored events, oldest first, without damaged lines. */
  List<FleetEvent> read() throws IOException {
    List<FleetEvent> all = new ArrayList<>();
    for (Path file : List.of(previousFile, currentFile)) {
      // Unlike Files.newBufferedReader, this reader tolerates invalid UTF-8.
      try (InputStream in = Files.newInputStream(file);
          BufferedReader lines =
              new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          parse(line).ifPresent(all::add);
        }
      } catch (NoSuchFileException e) {
        // The file does not exist yet.
      }
    }
    return all;
  }

  private static Optional<FleetEvent> parse(String line) {
    if (line.isEmpty() || line.length() > LINE_CHARS_MAX) {
      return Optional.empty();
    }
    try {
      return FleetEvent.read(JSON.std.mapFrom(line));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  void append(List<FleetEvent> events) throws IOException {
    Files.createDirectories(currentFile.getParent());
    if (Files.exists(currentFile) && Files.size(currentFile) > FILE_BYTES_MAX) {
      AtomicFile.rename(currentFile, previousFile);
    }
    // Starts on a new line: a crash may have left an incomplete one.
    StringBuilder lines = new StringBuilder(hasAppended ? "" : "\n");
    hasAppended = true;
    for (FleetEvent each : events) {
      lines.append(JSON.std.asString(each.toDocument())).append('\n');
    }
    Files.writeString(currentFile, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
