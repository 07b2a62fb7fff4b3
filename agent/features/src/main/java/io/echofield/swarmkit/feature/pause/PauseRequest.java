package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Command;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operator's request that machines pause or resume. It travels in a finished task, and each
 * machine answers with a note.
 *
 * @param service empty for the whole node
 * @param pause empty to resume
 */
record PauseRequest(List<Author> machines, Optional<String> service, Optional<Pause> pause) {
  /** Machines in one task, so that it fits into an entry. */
  static final int MACHINES_MAX = 30;

  static final String APPLIED = "applied";
  static final String REFUSED = "refused: ";

  private static final int SERVICE_BYTES_MAX = 64;
  private static final int REASON_BYTES_MAX = 200;

  Command.RecordTask record() {
    SortedMap<String, String> facts = new TreeMap<>();
    facts.put("machines", machines.stream().map(Author::toString).collect(Collectors.joining(" ")));
    facts.put("paused", pause.isPresent() ? "yes" : "no");
    facts.put("service", Utf8.clip(service.orElse(""), SERVICE_BYTES_MAX));
    facts.put(
        "until",
        pause.flatMap(Pause::until).map(end -> String.valueOf(end.getEpochSecond())).orElse(""));
    facts.put("reason", Utf8.clip(pause.map(Pause::reason).orElse(""), REASON_BYTES_MAX));
    facts.values().removeIf(String::isEmpty);
    return new Command.RecordTask(InternalTasks.PAUSE, facts);
  }

  /** Reads the signed entry that created a task. */
  static PauseRequest of(TaskView task) {
    Map<String, String> facts = task.body().spec().parameters();
    Optional<Instant> until =
        Optional.ofNullable(facts.get("until"))
            .filter(text -> text.matches("[0-9]{1,11}"))
            .map(text -> Instant.ofEpochSecond(Long.parseLong(text)));
    return new PauseRequest(
        Stream.of(facts.getOrDefault("machines", "").split(" "))
            .filter(key -> key.matches("[0-9a-f]{" + 2 * Author.BYTES + "}"))
            .map(key -> new Author(Bytes.ofHex(key)))
            .toList(),
        Optional.ofNullable(facts.get("service")),
        Optional.of(new Pause(until, facts.getOrDefault("reason", "").replaceAll("\\s+", " ")))
            .filter(any -> "yes".equals(facts.get("paused"))));
  }

  /** Returns a machine's answer; empty if it has none. */
  static Optional<String> answer(TaskView task, Author machine) {
    return task.remarks().stream()
        .filter(remark -> remark.author().equals(machine))
        .flatMap(
            remark ->
                remark.body() instanceof Body.Note note ? Stream.of(note.text()) : Stream.empty())
        .findFirst();
  }
}
