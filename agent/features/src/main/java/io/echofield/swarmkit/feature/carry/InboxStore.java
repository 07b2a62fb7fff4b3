package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.LinkName;
import java.nio.file.Path;
import java.util.SortedMap;

/** Port: keeps the folders of {@code sync inbox} for the next start. Throws {@code CallRefusal}. */
public interface InboxStore {
  /** Returns the folders by the names of their links. */
  SortedMap<LinkName, Path> all();

  /** Stores a folder that is not stored yet. */
  void add(Path folder);
}
