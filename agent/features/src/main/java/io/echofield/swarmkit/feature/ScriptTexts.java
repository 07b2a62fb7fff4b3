package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells other features what the shared settings say about scripts. Any thread but the node's. */
public interface ScriptTexts {
  /**
   * Returns for each machine the newest text of a script: none if it is not shared with it, and
   * several if that depends on labels that are unknown here.
   */
  Map<Author, Set<String>> of(ActionName script, List<Author> machines);
}
