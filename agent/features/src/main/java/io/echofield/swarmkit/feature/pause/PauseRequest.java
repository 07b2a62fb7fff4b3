package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.api.record.RecordFacts;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An operator's request that machines pause or resume. It travels in a finished task, and each
 * machine answers with a note.
 *
 * @param service the service whose check is affected; empty for the whole node
 * @param pause the pause to start; empty to resume
 */
record PauseRequest(List<Author> machines, Optional<String> service, Optional<Pause> pause) {
  /** Maximum number of machines per request, so that it fits into an entry. */
  static final int MACHINES_MAX = 30;

  /** The record type. A request is retained until all its machines have answered (G-5). */
  static final RecordType<PauseRequest> TYPE =
      RecordType.released(
              "swarm-pause",
              RecordType.Writers.OPERATORS,
              (task, tasks) -> Optional.of(of(task)),
              PauseRequest::summary)
          .withRetention(PauseRequest::unansweredRequests);

  private static final int SERVICE_BYTES_MAX = 64;
  private static final int REASON_BYTES_MAX = 200;

  Command.RecordTask toCommand() {
    SortedMap<String, String> facts = new TreeMap<>();
    facts.put("machines", AlertTasks.formatMachines(machines));
    facts.put("paused", pause.isPresent() ? "yes" : "no");
    facts.put("service", Utf8.clip(service.orElse(""), SERVICE_BYTES_MAX));
    facts.put(
        "until",
        pause.flatMap(Pause::until).map(end -> String.valueOf(end.getEpochSecond())).orElse(""));
    facts.put("reason", Utf8.clip(pause.map(Pause::reason).orElse(""), REASON_BYTES_MAX));
    facts.values().removeIf(String::isEmpty);
    return TYPE.command(facts);
  }

  /** Reads the signed entry that created a task. */
  private static PauseRequest of(TaskView task) {
    Map<String, String> facts = task.body().spec().parameters();
    Optional<Instant> until =
        Optional.ofNullable(facts.get("until"))
            .filter(text -> text.matches("[0-9]{1,11}"))
            .map(text -> Instant.ofEpochSecond(Long.parseLong(text)));
    return new PauseRequest(
        AlertTasks.parseMachines(facts.getOrDefault("machines", "")),
        Optional.ofNullable(facts.get("service")),
        "yes".equals(facts.get("paused"))
            ? Optional.of(
                new Pause(until, facts.getOrDefault("reason", "").replaceAll("\\s+", " ")))
            : Optional.empty());
  }

  private static String summary(RecordFacts facts) {
    return facts.authorName()
        + (facts.get("paused").equals("yes") ? " paused " : " resumed ")
        + facts.getWithNames("machines", "machines")
        + facts.withPrefix(": ", "reason");
  }

  private static List<TaskKey> unansweredRequests(NodeClient client) {
    List<TaskKey> open = new ArrayList<>();
    client.forEachTask(
        TYPE.action(),
        (node, task) ->
            TYPE.read(node, task)
                .filter(request -> !pendingMachines(node, request).isEmpty())
                .ifPresent(request -> open.add(request.key())));
    return open;
  }

  /** Returns the members that have not answered a request. Call on the driver thread. */
  static List<Author> pendingMachines(SwarmNode node, StoredRecord<PauseRequest> request) {
    Set<Author> answered = MemberAnswer.latestByMember(request.key(), node).keySet();
    return request.value().machines().stream()
        .filter(machine -> node.ledger().mayWrite(machine) && !answered.contains(machine))
        .toList();
  }
}
