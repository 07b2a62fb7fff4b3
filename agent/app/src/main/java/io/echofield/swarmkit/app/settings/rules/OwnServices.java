package io.echofield.swarmkit.app.settings.rules;

import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SharingSetting;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.remedy.host.RestartHandler;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The services that a machine's local configuration mentions. Without {@code repairs=*}, shared
 * rules and orders restart only these.
 */
public final class OwnServices {
  /** Stands for all services in {@code accept.repairs} and {@code accept.logs}. */
  public static final String ALL = "*";

  private static final String SERVICE = "service";

  private OwnServices() {}

  /** Returns the services that the machine checks, restarts or lets operators repair. */
  public static NavigableSet<String> names(Settings settings) {
    RemediationSetting own = settings.own().remediation();
    NavigableSet<String> names = names(settings.own().checks().named(), own.actions());
    names.addAll(own.sharing().repairs());
    names.remove(ALL);
    return names;
  }

  /**
   * Whether the machine accepts {@code repairs=*}. Whether the wildcard covers a service is checked
   * at each restart.
   */
  public static boolean acceptsAll(Settings settings) {
    return settings.remediation().sharing().repairs().contains(ALL);
  }

  /** Whether an action only restarts a service of {@code accept.repairs}, for a shared rule. */
  public static boolean isAcceptedRepair(Action action, Settings settings) {
    SharingSetting sharing = settings.own().remediation().sharing();
    return isPlainRestart(action)
        && !sharing.keeps(SettingKey.RULES.name())
        && (acceptsAll(settings) || sharing.repairs().contains(action.fixed().get(SERVICE)));
  }

  /** Whether an action restarts one fixed service. */
  public static boolean isPlainRestart(Action action) {
    return action.handler().equals(RestartHandler.NAME)
        && action.variable().isEmpty()
        && action.fixed().keySet().equals(Set.of(SERVICE));
  }

  /** Returns the services that these checks monitor or these actions restart. */
  public static NavigableSet<String> names(List<NamedCheck> checks, List<Action> actions) {
    NavigableSet<String> names = new TreeSet<>();
    for (NamedCheck check : checks) {
      if (check.subject() instanceof LocalService local) {
        names.add(local.service());
      }
    }
    for (Action action : actions) {
      if (action.handler().equals(RestartHandler.NAME)) {
        Optional.ofNullable(action.fixed().get(SERVICE)).ifPresent(names::add);
        for (Parameter parameter : action.variable()) {
          if (parameter.kind() instanceof Parameter.OneOf listed) {
            names.addAll(listed.words());
          }
        }
      }
    }
    return names;
  }

  /**
   * Returns the locally configured actions, plus {@code {restart: SERVICE}} for each configured
   * service unless the machine rejects all shared rules. Action names depend only on the local
   * file, so the agent and the root process agree on them.
   */
  public static List<Action> withRestarts(Settings settings) {
    RemediationSetting own = settings.own().remediation();
    SortedMap<String, Optional<Action>> all = new TreeMap<>();
    own.actions().forEach(action -> all.put(action.name().text(), Optional.of(action)));
    if (!own.sharing().keeps(SettingKey.RULES.name())) {
      for (String service : names(settings)) {
        Action restart = restart(service, all);
        all.put(restart.name().text(), Optional.of(restart));
      }
    }
    return all.values().stream().flatMap(Optional::stream).toList();
  }

  /**
   * Returns a {@code {restart: SERVICE}} action whose name does not conflict with the known
   * actions.
   */
  public static Action restart(String service, SortedMap<String, Optional<Action>> known) {
    String handler = RestartHandler.NAME;
    RiskClass risk = HandlerForm.BY_HANDLER.get(handler).risk();
    return InlineAction.withUniqueName(
        Action.of(handler, handler, risk, Map.of(SERVICE, service), List.of()), known);
  }
}
