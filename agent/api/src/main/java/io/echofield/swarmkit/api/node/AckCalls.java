package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.ApiAnswer;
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
  private static final long LOOK_NANOS = 30_000_000_000L;

  /** Runs a function with the list of problems, on the driver thread. */
  interface Source {
    <T> T with(BiFunction<NodeSnapshot, List<Problem>, T> answer);
  }

  /** The records to write, and the answer to return once they are written. */
  private record Plan(List<Command> records, Acknowledged answer) {}

  /** One condition on one machine that can be acknowledged. */
  private record Mark(Problem part, Problem.Machine machine, String about) {
    /** Returns whether {@code word} names a problem of the task group that this mark belongs to. */
    boolean isOfGroup(Problem problem, String word) {
      String group = part.reason.text("group");
      return !group.isEmpty()
          && group.equals(problem.reason.text("group"))
          && word.equals(problem.about());
    }

    boolean isCalled(String word) {
      return word.equals(about)
          || (word.equals(part.reason.code().word()) && about.equals(part.about()));
    }
  }

  private final NodeClient client;
  private final FleetHistory memory;
  private final Source problems;

  // The next two fields are confined to the thread that calls withdrawResolved.
  private long lookedNanos = System.nanoTime();
  private List<String> missed = List.of();

  AckCalls(NodeClient client, FleetHistory memory, Source problems) {
    this.client = client;
    this.memory = memory;
    this.problems = problems;
  }

  /**
   * Withdraws the acknowledgements of this node's resolved problems, so that a recurrence is
   * reported again. Not thread-safe.
   */
  void endWhatIsOver() {
    if (System.nanoTime() - lookedNanos < LOOK_NANOS) {
      return;
    }
    lookedNanos = System.nanoTime();
    boolean any = client.ask(node -> memory.alertIndex().follow(node) && !own(node).isEmpty());
    List<String> over = any ? problems.with(this::over) : List.of();
    for (String about : over.stream().filter(missed::contains).toList()) {
      Author self = client.ask(SwarmNode::self);
      ApiAnswer unused =
          client.command(AlertTasks.known(self, about, HealthState.OK, 0, ""), "ack");
    }
    missed = over;
  }

  private List<String> own(SwarmNode node) {
    return memory.alertIndex().known(node.self(), System.currentTimeMillis()).stream()
        .map(Acknowledgement::about)
        .filter(about -> !about.equals(Acknowledgement.MISSING))
        .toList();
  }

  private List<String> over(NodeSnapshot snapshot, List<Problem> all) {
    List<String> over = new ArrayList<>(own(snapshot.node()));
    all.stream()
        .filter(problem -> problem.machines.contains(snapshot.self()))
        .flatMap(problem -> problem.parts().stream())
        .forEach(part -> over.removeAll(part.marks.keySet()));
    return over;
  }

  Acknowledged ack(Arguments arguments) {
    boolean undo = arguments.flag("undo");
    // Round up, because the ledger stores whole seconds.
    long until = undo ? 0 : arguments.time("until").plusMillis(999).getEpochSecond() * 1_000;
    if (!undo && until <= System.currentTimeMillis()) {
      throw new IllegalArgumentException(
          ReturnTimeFormat.exact(Instant.ofEpochMilli(until), ZoneId.systemDefault())
              + " has passed");
    }
    Plan plan = problems.with((snapshot, all) -> plan(snapshot, all, arguments, until));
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
    SortedSet<String> left = new TreeSet<>();
    for (Problem problem : all) {
      boolean its = problem.machines.stream().anyMatch(one -> ids.contains(one.id()));
      for (Mark mark : its ? marks(snapshot, problem, untilMillis > 0) : List.<Mark>of()) {
        if (about
            .filter(word -> !mark.isCalled(word) && !mark.isOfGroup(problem, word))
            .isPresent()) {
          left.add(mark.about());
          continue;
        }
        Author id = mark.machine().id();
        AbsenceCalls.requireRight(snapshot.node(), id, "acknowledge a problem of %s");
        HealthState level = mark.part().marks.get(mark.about());
        records.add(AlertTasks.known(id, mark.about(), level, untilMillis, note));
        chosen.add(problem);
      }
    }
    if (records.isEmpty()) {
      throw nothing(snapshot, machines, about, List.copyOf(left), untilMillis);
    }
    List<String> names = machines.stream().map(Problem.Machine::name).toList();
    Optional<String> until =
        untilMillis > 0 ? Optional.of(Documents.time(untilMillis)) : Optional.empty();
    String undo =
        "echofield ack " + typed(machines) + about.map(" "::concat).orElse("") + " --undo";
    return new Plan(
        records,
        new Acknowledged(
            names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty(),
            names.size() == 1 ? Optional.empty() : Optional.of(names),
            until,
            until.isPresent() ? Optional.of(undo) : Optional.empty(),
            List.copyOf(left),
            Problems.rows(chosen.stream().distinct().toList(), snapshot.nowMillis())));
  }

  /**
   * Returns the acknowledged conditions of a problem; with {@code orOpen} also those that need
   * attention.
   */
  private static List<Mark> marks(NodeSnapshot snapshot, Problem problem, boolean orOpen) {
    List<Mark> marks = new ArrayList<>();
    for (Problem part : problem.parts()) {
      for (Problem.Machine each : part.machines) {
        part.marks.keySet().stream()
            .filter(
                about ->
                    (orOpen && part.needsPerson())
                        || snapshot.known(each, about, HealthState.OK).isPresent())
            .forEach(about -> marks.add(new Mark(part, each, about)));
      }
    }
    return marks;
  }

  private static List<Problem.Machine> machines(NodeSnapshot snapshot, Arguments arguments) {
    MachineChoice choice = MachineChoice.of(arguments);
    return choice.isOne() || choice.isEmpty()
        ? List.of(
            machine(snapshot, arguments.optionalText("on").orElseGet(() -> arguments.text("node"))))
        : choice.among(snapshot.node()).machines().stream().map(snapshot::machine).toList();
  }

  private static String typed(List<Problem.Machine> machines) {
    return machines.stream().map(Problem.Machine::typed).collect(Collectors.joining(","));
  }

  /**
   * Finds a machine by name or key, including nodes that are only named in the configuration and
   * have no key.
   */
  private static Problem.Machine machine(NodeSnapshot snapshot, String typed) {
    return snapshot.peers().stream()
        .filter(view -> view.author().isEmpty() && view.label().equalsIgnoreCase(typed))
        .findFirst()
        .map(snapshot::machine)
        .orElseGet(
            () ->
                snapshot.machine(new Lookup(snapshot.node()).node(typed, snapshot.info().node())));
  }

  private static CallRefusal nothing(
      NodeSnapshot snapshot,
      List<Problem.Machine> machines,
      Optional<String> about,
      List<String> others,
      long untilMillis) {
    if (!snapshot.info().live()) {
      return new CallRefusal(
          Exit.UNAVAILABLE,
          snapshot.self().name() + " is not running, so it does not know what is wrong now",
          "start it: echofield agent run");
    }
    String target = machines.size() == 1 ? typed(machines) : "NODE";
    return new CallRefusal(
        Exit.FAILED,
        MessageCatalog.names(machines.stream().map(Problem.Machine::name).toList())
            + (machines.size() == 1 ? " has" : " have")
            + " no problem"
            + about.map(word -> " \"" + word + "\"").orElse("")
            + (untilMillis > 0 ? " that needs attention" : " that is acknowledged"),
        others.isEmpty()
            ? "see all problems: echofield status; for a long absence: echofield node away "
                + target
            : "it has " + MessageCatalog.names(others));
  }
}
