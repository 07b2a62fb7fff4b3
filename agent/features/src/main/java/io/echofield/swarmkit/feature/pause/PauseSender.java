package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Asks other machines to pause or resume, and reports their answers. Any thread but the node's own.
 */
final class PauseSender {
  /** Reachable machines answer within some 2 s, unless the link is slow or they are too old. */
  private static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(8);

  private static final long LOOK_MILLIS = 200;
  private static final String SENT = "sent";

  private final FeatureContext node;
  private final NodeClient client;

  PauseSender(FeatureContext node) {
    this.node = node;
    this.client = new NodeClient(node.driver());
  }

  /** Returns a row for each machine, whose {@code state} is applied, refused, away or sent. */
  List<Row> send(MachineChoice choice, Optional<String> service, Optional<Pause> pause) {
    client.run(this::requireOperator);
    List<Author> machines = client.ask(choice::among).machines();
    List<TaskKey> requests = new ArrayList<>();
    for (int from = 0; from < machines.size(); from += PauseRequest.MACHINES_MAX) {
      List<Author> some = machines.stream().skip(from).limit(PauseRequest.MACHINES_MAX).toList();
      String id =
          client
              .command(new PauseRequest(some, service, pause).record(), "agent.pause")
              .orRefuse()
              .text("id");
      requests.add(new TaskId(Bytes.ofHex(id)).key());
    }
    long end = System.nanoTime() + (node.isLive() ? ANSWER_NANOS_MAX : 0);
    List<Row> rows = answers(requests);
    while (rows.stream().anyMatch(row -> row.get("state").equals(SENT))
        && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
      rows = answers(requests);
    }
    return rows;
  }

  private void requireOperator(SwarmNode core) {
    if (core.roster().open()) {
      throw new CallRefusal(
          Exit.DENIED,
          "the swarm is open, so nobody can pause other nodes",
          "type it on each node, without --on");
    } else if (!core.ledger().operator(core.self())) {
      throw new CallRefusal(
          Exit.DENIED,
          "only operators pause and resume other machines, and " + node.name() + " is none",
          NodeNames.operators(core)
              .sorted()
              .collect(Collectors.joining(" or ", "type the same on ", "")));
    }
  }

  private List<Row> answers(List<TaskKey> requests) {
    List<Row> rows = new ArrayList<>();
    for (TaskKey key : requests) {
      client.run(
          core ->
              core.ledger()
                  .task(key)
                  .ifPresent(
                      task ->
                          PauseRequest.of(task)
                              .machines()
                              .forEach(machine -> rows.add(row(core, task, machine)))));
    }
    return rows;
  }

  private static Row row(SwarmNode core, TaskView request, Author machine) {
    boolean isThere =
        machine.equals(core.self())
            || core.board()
                .view(machine, System.currentTimeMillis())
                .filter(peer -> peer.state().isThere())
                .isPresent();
    String[] answer =
        PauseRequest.answer(request, machine).orElse(isThere ? SENT : "away").split(": ", 2);
    return new Row()
        .with("node", core.nameOf(machine))
        .with("state", answer[0])
        .withSaid("detail", answer.length > 1 ? answer[1] : "");
  }
}
