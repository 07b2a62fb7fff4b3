package io.echofield.swarmkit.app.orders;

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
  private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Settings settings;
  private final List<Action> others;

  // Guarded by this object's monitor.
  private Orders last = Orders.NONE;
  private long readNanos = System.nanoTime() - FRESH_NANOS;

  /** Creates a registry. No script may have the name of an action in {@code others}. */
  public OrderRegistry(Settings settings, List<Action> others) {
    this.settings = settings;
    this.others = List.copyOf(others);
  }

  /** Reads a node's orders once, ignoring plugins. */
  public static Orders read(Settings settings) {
    return read(settings, settings.remediation().actions());
  }

  private static Orders read(Settings settings, List<Action> others) {
    OrderSetting setting = settings.remediation().orders();
    ScriptFolder.Found found =
        new ScriptFolder(setting.scripts(settings.dataDir()))
            .read(file -> others.stream().anyMatch(action -> clashes(action, file)));
    List<Action> actions = new ArrayList<>(setting.actions());
    Orders local = new Orders(false, found.scripts(), found.faults());
    actions.removeIf(
        action -> action.handler().equals(Orders.SCRIPT) && isTaken(action.name(), local, others));
    actions.addAll(found.scripts());
    return new Orders(setting.accepted(), actions, found.faults());
  }

  /**
   * Returns the orders that tasks may request. They include the remote command action, which
   * schedules and the root process do not run. A local script or action with that name takes
   * precedence.
   */
  public static Orders offered(Settings settings, List<Action> others) {
    Orders orders = read(settings, others);
    if (!settings.remediation().sharing().scripts()
        || isTaken(RemoteCommands.ACTION, orders, others)) {
      return orders;
    }
    List<Action> all =
        Stream.concat(orders.actions().stream(), Stream.of(CommandOrder.ACTION)).toList();
    return new Orders(orders.accepted(), all, orders.faults());
  }

  /**
   * Whether a local script or action has this name. A shared script never replaces a local one,
   * even an invalid one.
   */
  private static boolean isTaken(ActionName name, Orders local, List<Action> others) {
    return local.action(name).isPresent()
        || local.fault(name).isPresent()
        || others.stream().anyMatch(action -> action.name().equals(name));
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
    return orders.faults().values().stream()
        .limit(1)
        .map(
            fault ->
                ProblemCode.SCRIPT_NOT_RUN
                    .reason()
                    .with("count", orders.faults().size())
                    .with("cause", fault))
        .toList();
  }

  @Override
  public synchronized Orders get() {
    if (System.nanoTime() - readNanos >= FRESH_NANOS) {
      Orders now = offered(settings, others);
      if (!now.actions().equals(last.actions())) {
        LOG.info("orders=\"{}\"", now.actions().stream().map(Action::name).toList());
      }
      now.faults().values().stream()
          .filter(fault -> !last.faults().containsValue(fault))
          .forEach(fault -> LOG.warn("script=not-run reason=\"{}\"", fault));
      last = now;
      readNanos = System.nanoTime();
    }
    return last;
  }
}
