package io.echofield.swarmkit.tools.crash;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The names in a folder on a disk that may lose its power.
 *
 * <p>After a power loss each change since the last force may be there or missing, in any
 * combination: POSIX guarantees no order. A rename is one change: either the new name exists and
 * the old one does not, or the reverse. A name always leads to the right file, whose content is
 * subject to its own losses.
 */
final class LostNames {
  /** The file or folder that a name refers to. */
  record Target(LostFile file, LostNames folder) {
    static Target of(LostFile file) {
      return new Target(file, null);
    }

    static Target of(LostNames folder) {
      return new Target(null, folder);
    }
  }

  private final SortedMap<String, Target> currentByName = new TreeMap<>();
  private final SortedMap<String, Target> durableByName = new TreeMap<>();
  private final List<SortedMap<String, Target>> pending = new ArrayList<>();

  /** Returns the target of a name, null if there is none. */
  Target get(String name) {
    return currentByName.get(name);
  }

  void put(String name, Target target) {
    change(new TreeMap<>(Map.of(name, target)));
  }

  void remove(String name) {
    SortedMap<String, Target> change = new TreeMap<>();
    change.put(name, null);
    change(change);
  }

  void rename(String from, String to) {
    SortedMap<String, Target> change = new TreeMap<>();
    change.put(from, null);
    change.put(to, currentByName.get(from));
    change(change);
  }

  void markDurable() {
    durableByName.clear();
    durableByName.putAll(currentByName);
    pending.clear();
  }

  /** Returns the names after a power loss. */
  SortedMap<String, Target> afterPowerLoss(UnsyncedDataLoss loss) {
    SortedMap<String, Target> names = new TreeMap<>(durableByName);
    for (SortedMap<String, Target> change : pending) {
      if (loss.survives()) {
        apply(change, names);
      }
    }
    return names;
  }

  private void change(SortedMap<String, Target> change) {
    pending.add(change);
    apply(change, currentByName);
  }

  private static void apply(SortedMap<String, Target> change, SortedMap<String, Target> names) {
    change.forEach((name, target) -> {
      if (target == null) {
        names.remove(name);
      } else {
        names.put(name, target);
      }
    });
  }
}
