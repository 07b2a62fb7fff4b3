package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.ScriptTexts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Looks up in this node's ledger which version of a shared script other machines receive. */
final class NewestScripts implements ScriptTexts {
  private final FeatureContext context;

  NewestScripts(FeatureContext context) {
    this.context = context;
  }

  @Override
  public Map<Author, Set<String>> textsByMachine(ActionName script, List<Author> machines) {
    NodeClient client = context.client();
    Map<Author, Set<String>> texts = new TreeMap<>();
    machines.forEach(machine -> texts.put(machine, new TreeSet<>()));
    List<Rollout> layers =
        SharedVersions.read(client).newest().sorted(Rollout.BY_PRECEDENCE).toList();
    for (Rollout share : layers) {
      client
          .query(share::intactContent)
          .map(content -> content.scripts().get(script.text()))
          .ifPresent(text -> client.run(node -> apply(node, share.label(), text, texts)));
    }
    return texts;
  }

  private static void apply(
      SwarmNode node, String label, String text, Map<Author, Set<String>> texts) {
    boolean targetsOneNode = label.startsWith(NodeSettings.NODE_LABEL + "=");
    texts.forEach((machine, candidates) -> {
      Optional<NodeProfile> profile = node.profile(machine);
      if (Rollout.matches(
          label, node.nameOf(machine), profile.orElse(NodeProfile.BLANK).labels())) {
        candidates.clear();
        candidates.add(text);
      } else if (profile.isEmpty() && !targetsOneNode) {
        candidates.add(text);
      }
    });
  }
}
