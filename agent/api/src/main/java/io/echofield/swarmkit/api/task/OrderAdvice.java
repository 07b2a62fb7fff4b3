package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.problem.MissingConsent;
import io.echofield.swarmkit.api.task.TaskCheck.Found;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.text.DidYouMean;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.machine.service.ManagedUnits;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.KnownActions;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import java.util.List;
import java.util.Optional;

/** Suggests a fix when a new task requests an order that its target node does not offer. */
final class OrderAdvice {
  private static final String SERVICE = "service";

  private OrderAdvice() {}

  /** Returns advice for a task on this node; empty unless a missing order is the problem. */
  static Optional<Found> ofOwn(Command.AddTask task, String name, KnownActions known) {
    if (known.catalog().action(task.action()).isPresent()) {
      return Optional.empty();
    }
    return known
        .catalog()
        .orders()
        .fault(task.action())
        .map(fault -> Found.wrong(name + " does not run that script", fault))
        .or(() -> builtIn(task, name, known.catalog()));
  }

  /**
   * Returns advice for a task on another node; empty unless a missing order is the problem.
   *
   * @param mayWait whether the target is unreachable and may gain the order before it returns. If
   *     so, only likely typos are refused.
   * @param needs the consent that shared settings still require on the target
   */
  static Optional<Found> of(
      Command.AddTask task, String name, KnownActions known, boolean mayWait, List<String> needs) {
    if (!known.complete()) {
      return Optional.empty();
    }
    Optional<Found> lack = builtIn(task, name, known.catalog());
    if (lack.isPresent() || known.catalog().action(task.action()).isPresent()) {
      return lack.map(found -> mayWait ? waits(found) : found);
    }
    String action = task.action().text();
    String fault = name + " has no action \"" + action + "\"";
    String put =
        ("on %s, put a script at %s/%s (if not run as a service: actions.d in its data"
                + " folder; for all machines: echofield config share)")
            .formatted(name, Orders.FOLDER, action);
    List<String> names = known.catalog().actions().stream().map(one -> one.name().text()).toList();
    Optional<String> near = DidYouMean.of(action, names);
    if (!task.spec().parameters().isEmpty() || (near.isPresent() && !mayWait)) {
      // This cannot be a missing script: scripts take no parameters, and a similar name suggests a
      // typo.
      return Optional.empty();
    } else if (near.isPresent()) {
      return Optional.of(
          Found.wrong(
              fault,
              "did you mean \""
                  + near.get()
                  + "\"? For a script that is new there, add --unchecked"));
    } else if (needs.contains("scripts")) {
      Found refused =
          Found.wrong(
              fault + ", and does not accept shared scripts",
              "on " + name + ", run sudo echofield config accept scripts");
      return Optional.of(mayWait ? waits(refused) : refused);
    }
    return Optional.of(
        mayWait
            ? waits(Found.wrong(fault, put))
            : Found.wrong(
                fault,
                put
                    + " and wait up to 30 s; if it is there, echofield status on "
                    + name
                    + " says what is wrong with it; all: echofield task actions "
                    + name));
  }

  private static Found waits(Found found) {
    return Found.notice(
        "as last reported, "
            + found.fault()
            + ". The task waits for its return; to let it run, "
            + found.next());
  }

  private static Optional<Found> builtIn(Command.AddTask task, String name, ActionCatalog catalog) {
    String action = task.action().text();
    Optional<Action> known = catalog.action(task.action());
    String service = task.spec().parameters().get(SERVICE);
    boolean accepts =
        catalog.orders().actions().stream()
            .anyMatch(order -> Orders.isBuiltIn(order.name().text()));
    if (Orders.isBuiltIn(action) && known.isEmpty() && !accepts) {
      return Optional.of(
          Found.wrong(
              name + " does not accept the order " + action,
              "on "
                  + name
                  + ", run sudo echofield config accept "
                  + MissingConsent.forOrder(task.action(), task.spec().parameters())
                  + (service == null
                      ? ", or add accept: {orders: true} to its configuration"
                      : "")));
    }
    if (task.action().equals(UpgradeConsent.ACTION) && known.isEmpty()) {
      return Optional.of(
          Found.wrong(
              name + " does not accept upgrades",
              "on "
                  + name
                  + ", run sudo echofield config accept upgrades=KEY, as tools/package"
                  + " --sign prints it"));
    }
    String typed = service == null ? "NAME" : service;
    String next =
        "on " + name + ", run sudo echofield config accept " + ShellWord.of("repairs=" + typed);
    Optional<Found> danger =
        ManagedUnits.danger(typed, "")
            .map(
                why ->
                    Found.wrong(
                        name + " does not restart " + typed + ": " + why,
                        "specify an ordinary service"));
    if (!action.equals(Orders.RESTART)) {
      return Optional.empty();
    } else if (known.isEmpty()) {
      return danger.or(() -> Optional.of(Found.wrong(name + " has no service to restart", next)));
    }
    return known
        .filter(order -> service != null && catalog.isOrder(order.name()) && lacks(order, task))
        .map(order -> order.variable().get(0).kind().allowed())
        .map(
            allowed ->
                danger.orElse(
                    Found.wrong(name + " restarts only " + allowed, "for another one, " + next)));
  }

  /** Returns whether the service name is the only invalid part of a restart task. */
  private static boolean lacks(Action restart, Command.AddTask task) {
    return task.spec().parameters().size() == 1
        && restart.variable().size() == 1
        && ActionCatalog.check(restart, task.spec().parameters()) instanceof Decoded.Rejected<?>;
  }
}
