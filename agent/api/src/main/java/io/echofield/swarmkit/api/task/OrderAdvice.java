package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.problem.MissingConsent;
import io.echofield.swarmkit.api.task.TaskCheck.Result;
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
  static Optional<Result> forThisNode(Command.AddTask task, String name, KnownActions known) {
    if (known.catalog().action(task.action()).isPresent()) {
      return Optional.empty();
    }
    return known
        .catalog()
        .orders()
        .scriptError(task.action())
        .map(fault -> Result.invalid(name + " does not run that script", fault))
        .or(() -> checkBuiltIn(task, name, known.catalog()));
  }

  /**
   * Returns advice for a task on another node; empty unless a missing order is the problem.
   *
   * @param mayWait whether the target is unreachable and may gain the order before it returns. If
   *     so, only likely typos are refused.
   * @param missingConsent the consent that shared settings still require on the target
   */
  static Optional<Result> forPeer(
      Command.AddTask task,
      String name,
      KnownActions known,
      boolean mayWait,
      List<String> missingConsent) {
    if (!known.complete()) {
      return Optional.empty();
    }
    Optional<Result> builtInError = checkBuiltIn(task, name, known.catalog());
    if (builtInError.isPresent() || known.catalog().action(task.action()).isPresent()) {
      return builtInError.map(found -> mayWait ? asWaitNotice(found) : found);
    }
    String action = task.action().text();
    String fault = name + " has no action \"" + action + "\"";
    String installAdvice =
        ("on %s, put a script at %s/%s (if not run as a service: actions.d in its data"
                + " folder; for all machines: echofield config share)")
            .formatted(name, Orders.FOLDER, action);
    List<String> names = known.catalog().actions().stream().map(one -> one.name().text()).toList();
    Optional<String> suggestion = DidYouMean.of(action, names);
    if (!task.spec().parameters().isEmpty() || (suggestion.isPresent() && !mayWait)) {
      // This cannot be a missing script: scripts take no parameters, and a similar name suggests a
      // typo.
      return Optional.empty();
    } else if (suggestion.isPresent()) {
      return Optional.of(
          Result.invalid(
              fault,
              "did you mean \""
                  + suggestion.get()
                  + "\"? If the script was just added, add --unchecked"));
    } else if (missingConsent.contains("scripts")) {
      Result refused =
          Result.invalid(
              fault + ", and does not accept shared scripts",
              "on " + name + ", run sudo echofield config accept scripts");
      return Optional.of(mayWait ? asWaitNotice(refused) : refused);
    }
    return Optional.of(
        mayWait
            ? asWaitNotice(Result.invalid(fault, installAdvice))
            : Result.invalid(
                fault,
                installAdvice
                    + " and wait up to 30 s; if it is there, echofield status on "
                    + name
                    + " says what is wrong with it; all: echofield task actions "
                    + name));
  }

  private static Result asWaitNotice(Result found) {
    return Result.notice(
        "as last reported, "
            + found.error()
            + ". The task waits until the node is back; to let it run, "
            + found.nextStep());
  }

  private static Optional<Result> checkBuiltIn(
      Command.AddTask task, String name, ActionCatalog catalog) {
    String action = task.action().text();
    Optional<Action> known = catalog.action(task.action());
    String service = task.spec().parameters().get(SERVICE);
    boolean accepts =
        catalog.orders().actions().stream()
            .anyMatch(order -> Orders.isBuiltIn(order.name().text()));
    if (Orders.isBuiltIn(action) && known.isEmpty() && !accepts) {
      return Optional.of(
          Result.invalid(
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
          Result.invalid(
              name + " does not accept upgrades",
              "on "
                  + name
                  + ", run sudo echofield config accept upgrades=KEY, with the key printed"
                  + " by tools/package --sign"));
    }
    String typed = service == null ? "NAME" : service;
    String next =
        "on " + name + ", run sudo echofield config accept " + ShellWord.of("repairs=" + typed);
    Optional<Result> danger =
        ManagedUnits.dangerReason(typed, "")
            .map(why ->
                Result.invalid(
                    name + " does not restart " + typed + ": " + why,
                    "specify an ordinary service"));
    if (!action.equals(Orders.RESTART)) {
      return Optional.empty();
    } else if (known.isEmpty()) {
      return danger.or(
          () -> Optional.of(Result.invalid(name + " has no service to restart", next)));
    }
    return known
        .filter(order ->
            service != null && catalog.isOrder(order.name()) && rejectsOnlyService(order, task))
        .map(order -> order.variable().getFirst().kind().allowed())
        .map(allowed ->
            danger.orElse(
                Result.invalid(name + " restarts only " + allowed, "for another one, " + next)));
  }

  /** Returns whether the service name is the only invalid part of a restart task. */
  private static boolean rejectsOnlyService(Action restart, Command.AddTask task) {
    return task.spec().parameters().size() == 1
        && restart.variable().size() == 1
        && ActionCatalog.check(restart, task.spec().parameters()) instanceof Decoded.Rejected<?>;
  }
}
