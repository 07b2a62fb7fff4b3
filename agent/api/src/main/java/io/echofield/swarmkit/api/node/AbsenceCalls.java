package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.ReturnTimeFormat;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.alert.Announcement.State;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Handles {@code node.away} and {@code node.back}. Must not be called on the driver thread. */
final class AbsenceCalls {
  private final NodeClient client;
  private final AgentInfo info;
  private final AlertIndex alertIndex;

  AbsenceCalls(NodeClient client, AgentInfo info, AlertIndex alertIndex) {
    this.client = client;
    this.info = info;
    this.alertIndex = alertIndex;
  }

  ApiAnswer declareAway(Arguments arguments) {
    Instant until = arguments.time("until");
    if (!until.isAfter(Instant.now())) {
      return ApiAnswer.error(
          Exit.USAGE,
          ReturnTimeFormat.formatFull(until, ZoneId.systemDefault()) + " has passed",
          "give a later time");
    }
    // Round up, because the ledger stores whole seconds.
    long seconds = until.getEpochSecond() + (until.getNano() > 0 ? 1 : 0);
    return declare(arguments, State.AWAY, seconds * 1_000);
  }

  ApiAnswer declareBack(Arguments arguments) {
    return declare(arguments, State.HERE, 0);
  }

  private ApiAnswer declare(Arguments arguments, State state, long untilMillis) {
    client.repeatUntilDone(alertIndex::catchUp);
    MachineChoice choice = MachineChoice.of(arguments);
    if (choice.isSingleName() || choice.isEmpty()) {
      String typed = arguments.optionalText("on").orElseGet(() -> arguments.text("node"));
      Author machine = client.query(node -> new Lookup(node).node(typed, info.node()));
      client.run(node -> checkPermission(node, machine, "change the absence of %s"));
      return declare(machine, state, untilMillis);
    }
    List<Author> machines = client.query(choice::resolve).machines();
    client.run(node ->
        machines.forEach(machine -> checkPermission(node, machine, "change the absence of %s")));
    Row all = new Row();
    List<String> changed = new ArrayList<>();
    for (Author machine : machines) {
      ApiAnswer one = declare(machine, state, untilMillis);
      if (one.isError()) {
        return one;
      } else if (Boolean.TRUE.equals(one.document().get("changed"))) {
        changed.add(one.text("node"));
      }
      all.putAll(one.document());
    }
    all.keySet().retainAll(List.of("schema", "until"));
    return all.with("nodes", changed).with("changed", !changed.isEmpty()).ok();
  }

  private ApiAnswer declare(Author machine, State state, long untilMillis) {
    String call = state == State.AWAY ? "node.away" : "node.back";
    boolean changes =
        state == State.AWAY
            || client.query(
                node -> alertIndex.announcedAbsence(machine).isPresent() || alertIndex.isPartial());
    long session = client.query(node -> machine.equals(node.self()) ? node.session() : 0);
    ApiAnswer answer =
        changes
            ? client.command(AlertTasks.presence(machine, state, untilMillis, session), call)
            : Documents.of(call).ok();
    if (!answer.isError()) {
      Map<String, Object> document = answer.document();
      document.put("node", client.query(node -> node.nameOf(machine)));
      document.put("key", machine.toString());
      if (state == State.AWAY) {
        document.put("until", Documents.time(untilMillis));
      }
      document.put("changed", changes);
    }
    return answer;
  }

  /**
   * Checks that this node may make a declaration about the machine. Peers ignore declarations that
   * a non-operator makes about another machine.
   *
   * @param action the attempted action for the error message, with {@code %s} for the machine
   */
  static void checkPermission(SwarmNode node, Author machine, String action) {
    String machineName = node.nameOf(machine);
    if (node.roster().isOpen()
        || machine.equals(node.self())
        || node.ledger().isOperator(node.self())) {
      return;
    }
    List<String> operators =
        NodeNames.operators(node)
            .filter(name -> !name.equals(machineName))
            .sorted(NaturalOrder.NAMES)
            .toList();
    List<String> permittedNodes =
        Stream.concat(Stream.of(machineName), operators.stream()).toList();
    String error = " is not an operator, so it cannot " + action.replace("%s", machineName);
    throw new CallRefusal(
        Exit.DENIED,
        node.nameOf(node.self()) + error,
        "run the command on " + String.join(" or ", permittedNodes));
  }
}
