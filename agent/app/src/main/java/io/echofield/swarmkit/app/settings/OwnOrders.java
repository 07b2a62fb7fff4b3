package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.OrderSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.rules.OwnServices;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.feature.upgrade.UpgradeOrder;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.Parameter;
import io.echofield.swarmkit.remedy.RiskClass;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the orders that a machine's own file allows. It sees that file alone, so settings from
 * elsewhere can never add a service or a program to them.
 */
final class OwnOrders {
  private static final String SERVICE = "service";
  private static final int NAME_BYTES_MAX = 128;

  private final Layer localLayer;

  private OwnOrders(Layer localLayer) {
    this.localLayer = localLayer;
  }

  /**
   * Adds {@link SettingKey#ORDERS} to the settings read from the configuration file and the {@link
   * ConsentFile}.
   */
  static void addTo(Layer localLayer, Optional<Path> file) {
    boolean accepted = localLayer.orElse(SettingKey.ACCEPT_ORDERS, false);
    List<Action> actions =
        new ArrayList<>(accepted ? new OwnOrders(localLayer).orders() : List.of());
    boolean installed =
        file.map(path -> path.normalize().getParent())
            .equals(Optional.of(Path.of(Orders.FOLDER).getParent()));
    if (installed) {
      localLayer
          .get(SettingKey.ACCEPT_UPGRADES)
          .filter(keys -> !keys.value().isEmpty())
          .ifPresent(keys -> actions.add(UpgradeOrder.of(keys.value())));
    }
    localLayer.put(
        SettingKey.ORDERS, new OrderSetting(accepted, actions, installed), Origin.DEFAULT);
  }

  private List<Action> orders() {
    List<Action> orders = new ArrayList<>();
    order(Orders.REBOOT, List.of()).map(OwnOrders::withConfirmParameter).ifPresent(orders::add);
    Set<String> services =
        OwnServices.names(values(SettingKey.CHECKS_NAMED).toList(), actions().toList());
    localLayer
        .get(SettingKey.ACCEPT_REPAIRS)
        .ifPresent(repairs -> services.addAll(repairs.value()));
    if (!services.isEmpty()) {
      Parameter.Kind names =
          services.contains(OwnServices.ALL)
              ? new Parameter.Argument(NAME_BYTES_MAX)
              : new Parameter.OneOf(List.copyOf(services));
      order(Orders.RESTART, List.of(Parameter.required(SERVICE, names))).ifPresent(orders::add);
    }
    return orders;
  }

  private static Action withConfirmParameter(Action reboot) {
    Parameter confirm =
        Parameter.optional(Orders.CONFIRM, new Parameter.Truth(), "false")
            .withHelp("also report when the machine is back");
    List<Parameter> all = Stream.concat(reboot.variable().stream(), Stream.of(confirm)).toList();
    return Action.of(Orders.REBOOT, Orders.REBOOT, reboot.risk(), reboot.fixed(), all)
        .withHelp(reboot.help());
  }

  /**
   * Returns a built-in order. A configured action of the same name replaces it, or disables it if
   * it uses another handler.
   */
  private Optional<Action> order(String name, List<Parameter> parameters) {
    Action action =
        actions()
            .filter(written -> written.name().text().equals(name))
            .findFirst()
            .orElseGet(() -> Action.of(name, name, RiskClass.R2, Map.of(), parameters));
    return action.handler().equals(name)
        ? Optional.of(
            Action.of(name, name, RiskClass.R2, action.fixed(), action.variable())
                .withHelp(action.help()))
        : Optional.empty();
  }

  private Stream<Action> actions() {
    return Stream.concat(values(SettingKey.ACTIONS), values(SettingKey.RULE_ACTIONS));
  }

  private <T> Stream<T> values(SettingKey<List<SourcedValue<T>>> key) {
    return localLayer.orElse(key, List.of()).stream().map(SourcedValue::value);
  }
}
