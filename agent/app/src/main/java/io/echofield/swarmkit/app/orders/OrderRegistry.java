package io.echofield.swarmkit.app.orders;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.app.OrderSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.host.CommandOrder;
import io.echofield.swarmkit.remedy.host.ScriptFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the orders that a running node currently offers, and logs changes. It reads the scripts
 * folder on demand, so it needs no thread. Thread-safe.
 */
public final class OrderRegistry implements Supplier<Orders> {
  private static final Logger LOG = LoggerFactory.getLogger(OrderRegistry.class);

  /**
   * How long a folder listing is cached. A node queries it for each of possibly thousands of
   * waiting tasks.
   */
  private static final long CACHE_TTL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Settings settings;
  private final List<Action> otherActions;

  // Guarded by this object's monitor.
  private Orders cachedOrders = Orders.NONE;

  @GuardedBy("this")
  private long lastReadNanos = System.nanoTime() - CACHE_TTL_NANOS;

  /** Creates a registry. No script may have the name of an action in {@code otherActions}. */
  public OrderRegistry(Settings settings, List<Action> otherActions) {
    this.settings = settings;
    this.otherActions = List.copyOf(otherActions);
  }

  /** Reads a node's orders once, ignoring plugins. */
  public static Orders read(Settings settings) {
    return read(settings, settings.remediation().actions());
  }

  private static Orders read(Settings settings, List<Action> otherActions) {
    OrderSetting setting = settings.remediation().orders();
    ScriptFolder.Contents found =
        new ScriptFolder(setting.scripts(settings.dataDir()))
            .read(file -> otherActions.stream().anyMatch(action -> clashes(action, file)));
    List<Action> actions = new ArrayList<>(setting.actions());
    Orders local = new Orders(false, found.scripts(), found.faults());
    actions.removeIf(action ->
        action.handler().equals(Orders.SCRIPT) && isNameTaken(action.name(), local, otherActions));
    actions.addAll(found.scripts());
    return new Orders(setting.accepted(), actions, found.faults());
  }

  /**
   * Returns the orders that tasks may request. They include the remote command action, which
   * schedules and the root process do not run. A local script or action with that name takes
   * precedence.
   */
  public static Orders readOffered(Settings settings, List<Action> otherActions) {
    Orders orders = read(settings, otherActions);
    if (!settings.remediation().sharing().scripts()
        || isNameTaken(RemoteCommands.ACTION, orders, otherActions)) {
      return orders;
    }
    List<Action> all =
        Stream.concat(orders.actions().stream(), Stream.of(CommandOrder.ACTION)).toList();
    return new Orders(orders.accepted(), all, orders.errorByScript());
  }

  /**
   * Whether a local script or action has this name. A shared script never replaces a local one,
   * even an invalid one.
   */
  private static boolean isNameTaken(ActionName name, Orders local, List<Action> otherActions) {
    return local.action(name).isPresent()
        || local.scriptError(name).isPresent()
        || otherActions.stream().anyMatch(action -> action.name().equals(name));
  }

  /**
   * Whether a script's name conflicts with an action. A rule that runs the same script as its
   * command shares the name without conflict.
   */
  private static boolean clashes(Action action, Path script) {
    return action.name().text().equals(ScriptFolder.actionOf(script))
        && !(action.ownRulesOnly() && script.toString().equals(action.fixed().get("command")));
  }

  /**
   * Returns one problem that summarises all unusable scripts, with the first reason; none if all
   * are usable.
   */
  public static List<Reason> problems(Orders orders) {
    return orders.errorByScript().values().stream()
        .limit(1)
        .map(fault ->
            ProblemCode.SCRIPT_NOT_RUN
                .reason()
                .with("count", orders.errorByScript().size())
                .with("cause", fault))
        .toList();
  }

  @Override
  public synchronized Orders get() {
    if (System.nanoTime() - lastReadNanos >= CACHE_TTL_NANOS) {
      Orders current = readOffered(settings, otherActions);
      if (!current.actions().equals(cachedOrders.actions())) {
        LOG.info("orders=\"{}\"", current.actions().stream().map(Action::name).toList());
      }
      current.errorByScript().values().stream()
          .filter(fault -> !cachedOrders.errorByScript().containsValue(fault))
          .forEach(fault -> LOG.warn("script=not-run reason=\"{}\"", fault));
      cachedOrders = current;
      lastReadNanos = System.nanoTime();
    }
    return cachedOrders;
  }
}
