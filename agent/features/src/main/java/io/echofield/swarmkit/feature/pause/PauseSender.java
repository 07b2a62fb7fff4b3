package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.api.record.PartChain;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Asks other machines to pause or resume, and reports their answers. Must not be called on the
 * driver thread.
 */
final class PauseSender {

  private static final String SENT = "sent";

  private final FeatureContext node;
  private final NodeClient client;

  PauseSender(FeatureContext node) {
    this.node = node;
    this.client = node.client();
  }

  /**
   * Sends the request and returns a row for each machine, whose {@code state} is applied, refused,
   * away or sent.
   */
  List<Row> send(MachineChoice choice, Optional<String> service, Optional<Pause> pause) {
    client.run(this::requireOperator);
    List<Author> machines = client.query(choice::resolve).machines();
    Map<TaskKey, List<Author>> requests = new LinkedHashMap<>();
    for (List<Author> some : PartChain.slices(machines, PauseRequest.MACHINES_MAX)) {
      requests.put(client.write(new PauseRequest(some, service, pause).toCommand()).key(), some);
    }
    MemberAnswer.await(() ->
        node.isLive() && answers(requests).stream().anyMatch(row -> row.get("state").equals(SENT)));
    return answers(requests);
  }

  private void requireOperator(SwarmNode core) {
    if (core.roster().isOpen()) {
      throw new CallRefusal(
          Exit.DENIED,
          "the swarm is open, so nobody can pause other nodes",
          "run it on each node, without --on");
    } else if (!core.ledger().isOperator(core.self())) {
      throw new CallRefusal(
          Exit.DENIED,
          "only operators can pause and resume other machines; "
              + node.name()
              + " is not an operator",
          NodeNames.operators(core)
              .sorted(NaturalOrder.NAMES)
              .collect(Collectors.joining(" or ", "run the command on ", "")));
    }
  }

  private List<Row> answers(Map<TaskKey, List<Author>> requests) {
    List<Row> rows = new ArrayList<>();
    requests.forEach((key, machines) ->
        client.run(core -> {
          Map<Author, MemberAnswer> given = MemberAnswer.latestByMember(key, core);
          machines.forEach(one -> rows.add(row(core, one, Optional.ofNullable(given.get(one)))));
        }));
    return rows;
  }

  private static Row row(SwarmNode core, Author machine, Optional<MemberAnswer> answer) {
    boolean isThere =
        machine.equals(core.self())
            || core.board().viewIfReachable(machine, System.currentTimeMillis()).isPresent();

    return new Row()
        .with("node", core.nameOf(machine))
        .with("state", answer.map(one -> one.state().word()).orElse(isThere ? SENT : "away"))
        .withNonEmpty("detail", answer.map(MemberAnswer::detail).orElse(""));
  }
}
