package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.plugins.Plugins;
import io.echofield.swarmkit.app.settings.shared.ConfigDocument;
import io.echofield.swarmkit.app.settings.shared.SharedLayers;
import io.echofield.swarmkit.app.settings.shared.SharedReader;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.feature.shared.NodeConfiguration;
import io.echofield.swarmkit.feature.shared.SharedText;
import io.echofield.swarmkit.remedy.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/** Reads shared texts with the parser of the configuration file, and applies them to a node. */
record SharedConfiguration(AgentNode node) implements NodeConfiguration {
  @Override
  public SortedMap<String, String> labels() {
    return node.settings().labels();
  }

  @Override
  public Checked check(String file, String yaml, Predicate<String> elsewhere) {
    Faults faults = new Faults();
    List<Action> known =
        node.settings().own().remediation().actions().stream()
            .filter(action -> !action.ownRulesOnly())
            .toList();
    SharedReader.Read read = SharedReader.read(file, yaml, known, elsewhere, faults);
    if (faults.isEmpty() && read.layer().isEmpty()) {
      faults.add(Origin.file(file), "has no checks, limits or rules; to stop sharing, use --stop");
    }
    return new Checked(
        faults.inOrder().stream().map(ConfigDocument::of).toList(),
        read.checks().size(),
        read.rules().size());
  }

  @Override
  public Map<String, Object> fileFault(String file, String message) {
    return ConfigDocument.of(new Fault(Origin.file(file), message));
  }

  @Override
  public int rules(String yaml) {
    return SharedReader.read("", yaml, List.of(), ActionName::isLegal, new Faults()).rules().size();
  }

  @Override
  public Optional<String> fault(SharedText text) {
    return SharedLayers.fault(text);
  }

  @Override
  public Map<SharedText, List<String>> remarks(List<SharedText> texts) {
    SharedLayers layers = new SharedLayers(node.settings().own(), Map.of(), texts);
    Map<SharedText, List<String>> remarks = new HashMap<>();
    texts.forEach(text -> remarks.put(text, layers.remarks(text)));
    return remarks;
  }

  @Override
  public boolean use(List<SharedText> texts) throws Unusable {
    try {
      return node.use(texts);
    } catch (RuntimeException e) {
      throw new Unusable(Plugins.reason(e), e);
    }
  }
}
