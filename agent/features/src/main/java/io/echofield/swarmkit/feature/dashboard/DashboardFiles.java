package io.echofield.swarmkit.feature.dashboard;

import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the dashboard's static files from the program's jar. They contain nothing secret. */
final class DashboardFiles {
  private static final String ROOT = "/io/echofield/swarmkit/page";

  /**
   * Matches valid paths. The only dot allowed is before the extension, which prevents path
   * traversal.
   */
  private static final Pattern VALID_PATH = Pattern.compile("(/[a-zA-Z0-9_-]+)+\\.([a-z0-9]+)");

  private static final Map<String, String> MEDIA_TYPE_BY_EXTENSION =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml",
          "txt", "text/plain; charset=utf-8");

  private DashboardFiles() {}

  /** A file and its media type. */
  record StaticFile(Bytes content, String type) {}

  /** Returns the file for a path such as {@code /app.js}; {@code /} is the page itself. */
  static Optional<StaticFile> find(String path) throws IOException {
    String name = path.equals("/") ? "/index.html" : path;
    var matcher = VALID_PATH.matcher(name);
    String type = matcher.matches() ? MEDIA_TYPE_BY_EXTENSION.get(matcher.group(2)) : null;
    if (type == null) {
      return Optional.empty();
    }
    try (InputStream in = DashboardFiles.class.getResourceAsStream(ROOT + name)) {
      return in == null
          ? Optional.empty()
          : Optional.of(new StaticFile(Bytes.copyOf(in.readAllBytes()), type));
    }
  }
}
