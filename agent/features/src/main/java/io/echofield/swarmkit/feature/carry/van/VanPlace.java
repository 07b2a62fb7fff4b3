package io.echofield.swarmkit.feature.carry.van;

import io.echofield.swarmkit.core.id.Author;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where a van is.
 *
 * @param strangers the members that it is meeting away from the base
 * @param residents the members that it has found to be at the base themselves
 */
public record VanPlace(NearMembers near, Set<Author> strangers, Set<Author> residents) {
  static final VanPlace NOWHERE =
      new VanPlace(new NearMembers(Map.of(), false), Set.of(), Set.of());

  /**
   * Returns the near members that have lost the base together with the van; see {@link Companions}.
   */
  public List<Author> companions() {
    return near.atHome()
        ? List.of()
        : near.members().stream().filter(member -> !strangers.contains(member)).toList();
  }
}
