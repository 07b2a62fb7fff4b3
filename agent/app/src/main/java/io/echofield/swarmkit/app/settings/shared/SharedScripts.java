package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.OrderSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.feature.shared.RolloutRemarks;
import io.echofield.swarmkit.feature.shared.SharedText;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.host.ScriptFolder;
import io.echofield.swarmkit.remedy.host.SharedScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the shared scripts that one machine accepts. A later script replaces an earlier one of
 * the same name.
 */
final class SharedScripts {
  private final Settings localSettings;
  private final Map<String, EffectiveSetting> effectiveByKey;
  private final SortedMap<ActionName, Action> scripts = new TreeMap<>();

  /** Creates an empty collection. {@code effectiveByKey} receives the origin of each script. */
  SharedScripts(Settings localSettings, Map<String, EffectiveSetting> effectiveByKey) {
    this.localSettings = localSettings;
    this.effectiveByKey = effectiveByKey;
  }

  /**
   * Adds the scripts of a shared configuration, and returns a remark for each one that is skipped.
   *
   * @param isAction whether the machine has an action of this name
   */
  List<String> add(
      List<ScriptList.Script> listed, SharedText text, Predicate<ActionName> isAction) {
    List<String> remarks = new ArrayList<>();
    for (ScriptList.Script script : listed) {
      ActionName name = script.name();
      String content = text.scripts().get(name.text());
      Decoded<Action> order;
      if (isAction.test(name) || isLocal(name)) {
        order = new Decoded.Rejected<>("this machine has an action of that name");
      } else {
        order =
            content == null
                ? new Decoded.Rejected<>("it was not sent")
                : SharedScript.toAction(name, content);
      }
      if (order instanceof Decoded.Accepted<Action> good) {
        scripts.put(name, good.value());
        effectiveByKey.put(
            ScriptList.KEY + "." + name,
            new EffectiveSetting(good.value().help(), script.origin()));
      } else {
        remarks.add(RolloutRemarks.scriptRejected(name, order.fold(any -> "", why -> why)));
      }
    }
    return remarks;
  }

  /** Whether the machine has a script of this name, its own or a shared one. */
  boolean has(ActionName name) {
    return scripts.containsKey(name) || isLocal(name);
  }

  private boolean isLocal(ActionName name) {
    return new ScriptFolder(localSettings.remediation().orders().scripts(localSettings.dataDir()))
        .find(name.text())
        .isPresent();
  }

  /** Returns the orders of the machine with these scripts. */
  OrderSetting orders() {
    OrderSetting before = localSettings.remediation().orders();
    List<Action> all = Stream.concat(before.actions().stream(), scripts.values().stream()).toList();
    return new OrderSetting(before.accepted(), all, before.installed());
  }
}
