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
 * Keeps the orders of a running node current and logs their changes. It reads the folder of scripts
 * when it is asked, so it needs no thread. Any thread.
 */
public final class OrderRegistry implements Supplier<Orders> {
  private static final Logger LOG = LoggerFactory.getLogger(OrderRegistry.class);

  /** A listing is cached this long: a node asks once for each of thousands of waiting tasks. */
  private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Settings settings;
  private final List<Action> others;

  // guarded by this
  private Orders last = Orders.NONE;
  private long readNanos = System.nanoTime() - FRESH_NANOS;

  /** {@code others}: the actions whose names no script may have. */
  public OrderRegistry(Settings settings, List<Action> others) {
    this.settings = settings;
    this.others = List.copyOf(others);
  }

  /** Reads the orders of a node without plugins once. */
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
   * Returns what tasks may name. That includes commands, which neither a schedule nor root's
   * process runs. An owner's script or action of the same name keeps it.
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

  /** No script from elsewhere stands in for a local one, not even for one that has a mistake. */
  private static boolean isTaken(ActionName name, Orders local, List<Action> others) {
    return local.action(name).isPresent()
        || local.fault(name).isPresent()
        || others.stream().anyMatch(action -> action.name().equals(name));
  }

  /** A rule may run the same script as a command, which gives its action the script's name. */
  private static boolean clashes(Action action, Path script) {
    return action.name().text().equals(ScriptFolder.actionOf(script))
        && !(action.ownRulesOnly() && script.toString().equals(action.fixed().get("command")));
  }

  /** Returns the scripts that are not run, as one problem with the first reason. */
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
