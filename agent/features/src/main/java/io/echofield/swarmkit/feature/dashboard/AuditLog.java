package io.echofield.swarmkit.feature.dashboard;

import com.fasterxml.jackson.jr.ob.JSON;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.store.state.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the latest requests from logged-in browsers. Each is written before it is executed, so that
 * a request repeated after a restart is recognised. Thread-safe.
 */
final class AuditLog {
  private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

  static final int ROWS_MAX = 200;
  private static final int TEXT_CHARACTERS_MAX = 200;
  private static final int FILE_BYTES_MAX = 1 << 20;
  private static final String UNKNOWN_RESULT = "no answer";

  private final SavedFile file;

  /** Rows by request ID, oldest first. Loaded on first use. Guarded by this object's monitor. */
  @GuardedBy("this")
  private Map<String, Map<String, Object>> rows;

  AuditLog(Path dataDir) {
    this.file = SavedFile.at(dataDir.resolve("page-audit"), FILE_BYTES_MAX);
  }

  /** Records a request; returns false if it was recorded before and not refused. */
  synchronized boolean begin(String request, String name, String call, String subject) {
    Map<String, Object> before = rows().get(request);
    if (before != null && !before.containsKey("error")) {
      return false;
    }
    rows.remove(request);
    rows.put(
        request,
        new Row()
            .with("request", request)
            .with("time", Documents.time(System.currentTimeMillis()))
            .with("name", name)
            .with("call", call)
            .with("subject", oneLine(subject))
            .with("result", UNKNOWN_RESULT));
    save();
    return true;
  }

  synchronized void end(String request, ApiAnswer answer) {
    Map<String, Object> row = rows().get(request);
    if (row == null) {
      return;
    }
    row.put("result", answer.isError() ? "refused" : "accepted");
    if (answer.isError()) {
      row.put("error", oneLine(answer.text("error")));
    } else if (answer.document().get("id") instanceof String task) {
      row.put("task", task);
    }
    LOG.info(
        "page=request login=\"{}\" call={} subject=\"{}\" result={}",
        row.get("name"),
        row.get("call"),
        row.get("subject"),
        row.get("result"));
    save();
  }

  /** Returns the requests, the newest first. */
  synchronized List<Map<String, Object>> newestFirst() {
    List<Map<String, Object>> newest = new ArrayList<>();
    rows().values().forEach(row -> newest.add(0, new LinkedHashMap<>(row)));
    return newest;
  }

  private static String oneLine(String text) {
    String line = text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ").replace('"', '\'');
    int[] points = line.codePoints().limit(TEXT_CHARACTERS_MAX).toArray();
    return new String(points, 0, points.length);
  }

  @GuardedBy("this")
  private Map<String, Map<String, Object>> rows() {
    if (rows == null) {
      rows = BoundedMap.fifo(ROWS_MAX);
      try {
        String text = file.readText(all -> all).orElse("");
        for (String line : text.lines().toList()) {
          Map<String, Object> row = JSON.std.mapFrom(line);
          if (row != null && row.get("request") instanceof String request) {
            rows.put(request, new LinkedHashMap<>(row));
          }
        }
      } catch (IOException e) {
        LOG.warn("page=audit-damaged reason=\"{}\"", FileErrors.of(e));
      }
    }
    return rows;
  }

  /**
   * Saves the log, ignoring failures: a full disk must not block the order that frees space, and
   * the agent's log also has the request.
   */
  @GuardedBy("this")
  private void save() {
    file.save(
        rows.values().stream()
            .map(row -> SavedFile.json(row) + "\n")
            .collect(Collectors.joining()));
  }
}
