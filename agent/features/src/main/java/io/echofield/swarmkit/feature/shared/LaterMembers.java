package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.ShellWord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Members that match the pattern with which a file was shared, but did not get it, because a
 * pattern stands only for the members of that moment.
 *
 * @param share the newest settings with that pattern
 */
record LaterMembers(Rollout share, List<String> names) {
  private static final String NODE_LABEL_PREFIX = NodeSettings.NODE_LABEL + "=";

  /**
   * Finds them. Omits members for which a file was ever shared by name. Call on the driver thread.
   */
  static List<LaterMembers> find(SwarmNode node, SharedVersions versions) {
    Map<String, Member> unserved = new TreeMap<>(NaturalOrder.NAMES);
    node.roster()
        .members()
        .forEach(one -> unserved.put(NODE_LABEL_PREFIX + one.name().text(), one));
    Map<String, Rollout> byPattern = new LinkedHashMap<>();
    for (Rollout share : versions.shares()) {
      if (unserved.remove(share.label()) != null && !share.pattern().isEmpty()) {
        byPattern.putIfAbsent(share.pattern(), share);
      }
    }
    List<LaterMembers> found = new ArrayList<>();
    for (Rollout share : byPattern.values()) {
      MachineChoice choice = MachineChoice.ofPattern(share.pattern());
      List<String> names =
          unserved.values().stream()
              .filter(one -> choice.includes(node, one.author()))
              .map(one -> one.name().text())
              .toList();
      names.forEach(name -> unserved.remove(NODE_LABEL_PREFIX + name));
      if (!names.isEmpty()) {
        found.add(new LaterMembers(share, names));
      }
    }
    return found;
  }

  /** Returns the problem. Its command names them, because others may have another file by now. */
  Reason problem() {
    return SharedProblem.SHARED_SETTINGS_MISSING
        .reason()
        .with("nodes", names)
        .with("file", ShellWord.of(share.file()))
        .with("pattern", share.pattern())
        .with("on", String.join(",", names));
  }

  Map<String, Object> row() {
    return new Row()
        .with("nodes", names)
        .with("text", MessageCatalog.of(problem()))
        .with("command", MessageCatalog.of(problem(), MessageCatalog.COMMAND));
  }
}
