package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.LinkName;
import java.nio.file.Path;
import java.util.SortedMap;

/**
 * Persists the folders of {@code sync inbox} across restarts. Methods throw {@code CallRefusal} on
 * failure.
 */
public interface InboxStore {
  /** Returns the folders by the names of their links. */
  SortedMap<LinkName, Path> all();

  /** Stores a folder that is not stored yet. */
  void add(Path folder);
}
