package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.api.problem.FleetHistory;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.api.problem.Problem;
import io.echofield.swarmkit.api.problem.Problems;
import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Handles {@code ack}, which records an {@link Acknowledgement} for problems, and withdraws this
 * node's acknowledgements once their problems are resolved. Must not be called on the driver
 * thread.
 */
final class AckCalls {
  /**
   * Interval between checks for resolved problems. A problem must be absent in two consecutive
   * checks.
   */
  private static final long CHECK_INTERVAL_NANOS = 30_000_000_000L;

  /** Runs a function with the list of problems, on the driver thread. */
  interface ProblemSource {
    <T> T withProblems(BiFunction<NodeSnapshot, List<Problem>, T> answer);
  }

  /** The records to write, and the answer to return once they are written. */
  private record Plan(List<Command> records, Acknowledged answer) {}

  /** One condition on one machine that can be acknowledged. */
  private record Mark(Problem part, Problem.Machine machine, String subject) {
    /** Returns whether {@code word} names a problem of the task group that this mark belongs to. */
    boolean isOfGroup(Problem problem, String word) {
      String group = part.reason.text("group");
      return !group.isEmpty()
          && group.equals(problem.reason.text("group"))
          && word.equals(problem.subject());
    }

    Command toRecord(long untilMillis, String note) {
      HealthState level = part.severityBySubject.get(subject);
      return part.endsByAck()
          ? AlertTasks.finalAcknowledgement(machine.id(), subject, part.reason.text("extent"), note)
          : AlertTasks.acknowledgement(machine.id(), subject, level, untilMillis, note);
    }

    boolean hasName(String word) {
      return word.equals(subject)
          || (word.equals(part.reason.code().word()) && subject.equals(part.subject()));
    }
  }

  private final NodeClient client;
  private final FleetHistory history;
  private final ProblemSource problems;

  // The next two fields are confined to the thread that calls withdrawResolved.
  private long lastCheckNanos = System.nanoTime();
  private List<String> resolvedAtLastCheck = List.of();

  AckCalls(NodeClient client, FleetHistory history, ProblemSource problems) {
    this.client = client;
    this.history = history;
    this.problems = problems;
  }

  /**
   * Withdraws the acknowledgements of this node's resolved problems, so that a recurrence is
   * reported again. Not thread-safe.
   */
  void withdrawResolved() {
    if (System.nanoTime() - lastCheckNanos < CHECK_INTERVAL_NANOS) {
      return;
    }
    lastCheckNanos = System.nanoTime();
    boolean any =
        client.query(
            node -> history.alertIndex().catchUp(node) && !ownAcknowledgedSubjects(node).isEmpty());
    List<String> resolved = any ? problems.withProblems(this::resolvedSubjects) : List.of();
    for (String about : resolved.stream().filter(resolvedAtLastCheck::contains).toList()) {
      Author self = client.query(SwarmNode::self);
      var _ = client.command(AlertTasks.acknowledgement(self, about, HealthState.OK, 0, ""), "ack");
    }
    resolvedAtLastCheck = resolved;
  }

  private List<String> ownAcknowledgedSubjects(SwarmNode node) {
    return history.alertIndex().findAcknowledged(node.self(), System.currentTimeMillis()).stream()
        .map(Acknowledgement::subject)
        .filter(about -> !about.equals(Acknowledgement.MISSING))
        .toList();
  }

  private List<String> resolvedSubjects(NodeSnapshot snapshot, List<Problem> all) {
    List<String> resolved = new ArrayList<>(ownAcknowledgedSubjects(snapshot.node()));
    all.stream()
        .filter(problem -> problem.machines.contains(snapshot.self()))
        .flatMap(problem -> problem.parts().stream())
        .forEach(part -> resolved.removeAll(part.severityBySubject.keySet()));
    return resolved;
  }

  Acknowledged ack(Arguments arguments) {
    boolean undo = arguments.flag("undo");
    // Round up, because the ledger stores whole seconds.
    long until = undo ? 0 : arguments.time("until").plusMillis(999).getEpochSecond() * 1_000;
    if (!undo && until <= System.currentTimeMillis()) {
      throw new IllegalArgumentException(
          ReturnTimeFormat.formatFull(Instant.ofEpochMilli(until), ZoneId.systemDefault())
              + " has passed");
    }
    Plan plan = problems.withProblems((snapshot, all) -> plan(snapshot, all, arguments, until));
    for (Command record : plan.records()) {
      client.command(record, "ack").orRefuse();
    }
    return plan.answer();
  }

  private static Plan plan(
      NodeSnapshot snapshot, List<Problem> all, Arguments arguments, long untilMillis) {
    List<Problem.Machine> machines = machines(snapshot, arguments);
    Set<Author> ids = machines.stream().map(Problem.Machine::id).collect(Collectors.toSet());
    Optional<String> about = arguments.optionalText("about");
    String note = arguments.optionalText("reason").orElse("");
    List<Command> records = new ArrayList<>();
    List<Problem> chosen = new ArrayList<>();
    SortedSet<String> skipped = new TreeSet<>();
    for (Problem problem : all) {
      boolean affectsSelection = problem.machines.stream().anyMatch(one -> ids.contains(one.id()));
      for (Mark mark :
          affectsSelection ? marks(snapshot, problem, untilMillis > 0) : List.<Mark>of()) {
        if (about
            .filter(word -> !mark.hasName(word) && !mark.isOfGroup(problem, word))
            .isPresent()) {
          skipped.add(mark.subject());
          continue;
        }
        Author id = mark.machine().id();
        AbsenceCalls.checkPermission(snapshot.node(), id, "acknowledge a problem of %s");
        records.add(mark.toRecord(untilMillis, note));
        chosen.add(problem);
      }
    }
    if (records.isEmpty()) {
      throw noMatchingProblem(snapshot, machines, about, List.copyOf(skipped), untilMillis);
    }
    List<String> names = machines.stream().map(Problem.Machine::name).toList();
    Optional<String> until =
        untilMillis > 0 ? Optional.of(Documents.time(untilMillis)) : Optional.empty();
    String undo =
        "echofield ack "
            + joinCommandNames(machines)
            + about.map(" "::concat).orElse("")
            + " --undo";
    return new Plan(
        records,
        new Acknowledged(
            names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty(),
            names.size() == 1 ? Optional.empty() : Optional.of(names),
            until,
            until.isPresent() && chosen.stream().anyMatch(problem -> !problem.endsByAck())
                ? Optional.of(undo)
                : Optional.empty(),
            List.copyOf(skipped),
            Problems.rows(chosen.stream().distinct().toList(), snapshot.nowMillis())));
  }

  /**
   * Returns the acknowledged conditions of a problem; with {@code includeOpen} also those that need
   * attention.
   */
  private static List<Mark> marks(NodeSnapshot snapshot, Problem problem, boolean includeOpen) {
    List<Mark> marks = new ArrayList<>();
    for (Problem part : problem.parts()) {
      for (Problem.Machine each : part.machines) {
        part.severityBySubject.keySet().stream()
            .filter(about ->
                (includeOpen && part.needsAttention())
                    || snapshot.acknowledgement(each, about, HealthState.OK).isPresent())
            .forEach(about -> marks.add(new Mark(part, each, about)));
      }
    }
    return marks;
  }

  private static List<Problem.Machine> machines(NodeSnapshot snapshot, Arguments arguments) {
    MachineChoice choice = MachineChoice.of(arguments);
    return choice.isSingleName() || choice.isEmpty()
        ? List.of(
            machine(snapshot, arguments.optionalText("on").orElseGet(() -> arguments.text("node"))))
        : choice.resolve(snapshot.node()).machines().stream().map(snapshot::machine).toList();
  }

  private static String joinCommandNames(List<Problem.Machine> machines) {
    return machines.stream().map(Problem.Machine::commandName).collect(Collectors.joining(","));
  }

  /**
   * Finds a machine by name or key, including nodes that are only named in the configuration and
   * have no key.
   */
  private static Problem.Machine machine(NodeSnapshot snapshot, String nameOrKey) {
    return snapshot.peers().stream()
        .filter(view -> view.author().isEmpty() && view.label().equalsIgnoreCase(nameOrKey))
        .findFirst()
        .map(snapshot::machine)
        .orElseGet(() ->
            snapshot.machine(new Lookup(snapshot.node()).node(nameOrKey, snapshot.info().node())));
  }

  private static CallRefusal noMatchingProblem(
      NodeSnapshot snapshot,
      List<Problem.Machine> machines,
      Optional<String> about,
      List<String> others,
      long untilMillis) {
    if (!snapshot.info().live()) {
      return new CallRefusal(
          Exit.UNAVAILABLE,
          snapshot.self().name() + " is not running, so its current problems are unknown",
          "start it: echofield agent run");
    }
    String target = machines.size() == 1 ? joinCommandNames(machines) : "NODE";
    return new CallRefusal(
        Exit.FAILED,
        MessageCatalog.joinNames(machines.stream().map(Problem.Machine::name).toList())
            + (machines.size() == 1 ? " has" : " have")
            + " no problem"
            + about.map(word -> " \"" + word + "\"").orElse("")
            + (untilMillis > 0 ? " that needs attention" : " that is acknowledged"),
        others.isEmpty()
            ? "see all problems: echofield status; for a long absence: echofield node away "
                + target
            : "it has " + MessageCatalog.joinNames(others));
  }
}
