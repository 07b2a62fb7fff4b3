package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.FailureText.Kind;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.machine.service.ManagedUnits;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Determines which consent was missing when a machine refused a task. */
public final class MissingConsent {
  /** The failures that a missing consent can cause. */
  private static final List<Kind> REFUSALS =
      List.of(
          Kind.NOT_COVERED,
          Kind.NO_SERVICE,
          Kind.PARAMETER_NOT_LISTED,
          Kind.NO_ORDERS,
          Kind.UNSUPPORTED);

  private MissingConsent() {}

  /**
   * Returns the consent that a stalled task lacks. Each {@code status} asks this for all failed
   * tasks, so only refused ones are read from the store.
   */
  static Optional<String> of(SwarmNode node, StalledTask stalled) {
    FailureText failure = FailureText.read(failureOf(stalled.repair(), stalled.reason()));
    if (REFUSALS.stream().noneMatch(failure::is)) {
      return Optional.empty();
    }
    return node.ledger().task(stalled.task()).flatMap(task -> of(node, task, stalled.reason()));
  }

  /** Returns the shell-quoted arguments for {@code config accept} that would allow the task. */
  public static Optional<String> of(SwarmNode node, TaskView task, String storedReason) {
    String reason = failureOf(RepairNote.of(task), storedReason);
    String service = task.spec().parameters().getOrDefault("service", "SERVICE");
    boolean restarts = task.body().action().text().equals(Orders.RESTART);
    FailureText failure = FailureText.read(reason);
    if (failure.is(Kind.NOT_COVERED)) {
      return forUncoveredService(reason);
    } else if (failure.is(Kind.NO_SERVICE)
        || (restarts && failure.is(Kind.PARAMETER_NOT_LISTED, "service"))) {
      return repairsKeyword(service, "");
    } else if (failure.is(Kind.NO_ORDERS)) {
      boolean given =
          task.target().filter(machine -> isGranted(node, machine, "orders", reason)).isPresent();
      return Optional.of(
          given ? "orders" : forOrder(task.body().action(), task.spec().parameters()));
    } else if (!failure.is(Kind.UNSUPPORTED)) {
      return Optional.empty();
    }
    return switch (task.body().action().text()) {
      case "upgrade" -> Optional.of(UpgradeConsent.WORD);
      case "run-command" -> Optional.of("scripts");
      default -> task.target().flatMap(machine -> forSharedSettings(node, machine, "scripts"));
    };
  }

  /**
   * Returns all consent keywords that a built-in order may need, so that the user can grant them
   * together.
   */
  public static String forOrder(ActionName order, Map<String, String> parameters) {
    String service = parameters.get("service");
    if (service == null || !order.text().equals(Orders.RESTART)) {
      return "orders";
    }
    return repairsKeyword(service, "").map(keyword -> "orders " + keyword).orElse("orders");
  }

  /** Returns whether a machine has granted this consent since it refused a task for this reason. */
  static boolean isGranted(SwarmNode node, Author machine, String keyword, String reason) {
    String[] wanted = keyword.split("=", 2);
    String wildcard = FailureText.containsNotCovered(reason) ? "" : "*";
    return node.profile(machine).flatMap(NodeProfile::consent).stream()
        .flatMap(consent -> consent.accepts().stream())
        .map(given -> List.of(given.split("[=,]")))
        .filter(given -> given.indexOf(wanted[0]) == 0)
        .anyMatch(given ->
            given.size() == 1
                || given.contains(wildcard)
                || given.contains(wanted[wanted.length - 1]));
  }

  /**
   * Returns the {@code config accept} argument that resolves a {@link FailureText#notCovered}
   * failure.
   */
  static Optional<String> forUncoveredService(String reason) {
    return repairsKeyword(FailureText.read(reason).subject(), reason);
  }

  private static String failureOf(Optional<RepairNote> repair, String storedReason) {
    return repair.map(note -> note.outcome(storedReason).text()).orElse(storedReason);
  }

  private static Optional<String> repairsKeyword(String service, String refusal) {
    if (ManagedUnits.dangerReason(service, refusal).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(ShellWord.of("repairs=" + service));
  }

  /**
   * Returns the shell-quoted consent keywords of one kind that shared settings require on a
   * machine.
   */
  static Optional<String> forSharedSettings(SwarmNode node, Author machine, String kind) {
    return node.profile(machine).orElse(NodeProfile.BLANK).needs().stream()
        .filter(keyword -> keyword.startsWith(kind))
        .map(ShellWord::of)
        .reduce((one, other) -> one + " " + other);
  }
}
