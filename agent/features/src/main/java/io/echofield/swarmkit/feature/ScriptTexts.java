package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives other features access to the scripts in the shared settings. Must not be called on the
 * driver thread.
 */
public interface ScriptTexts {
  /**
   * Returns the latest text of a script for each machine. The set is empty if the script is not
   * shared with that machine, and has several texts if the choice depends on labels that this node
   * does not know.
   */
  Map<Author, Set<String>> textsByMachine(ActionName script, List<Author> machines);
}
