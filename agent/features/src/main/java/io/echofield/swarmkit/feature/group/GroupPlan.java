package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.record.PartChain;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.order.GroupTasks;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The plan of a {@code task add} for several machines. It is stored in the signed creation entries
 * of already finished tasks: the group's head and its parts.
 *
 * @param after a task that must be done first, or the head of a group: then each machine waits for
 *     its own task of that group
 * @param batch the number of machines that run the task at a time; 0 for all at once, which is not
 *     a roll
 * @param machines the machines, in the order in which they get their tasks
 * @param reachableCount how many of the first machines were reachable when the order was given
 */
record GroupPlan(
    ActionName action,
    Spec spec,
    Optional<TaskId> after,
    boolean exclusive,
    int batch,
    List<Author> machines,
    int reachableCount) {
  /** Name of the head task's parameter that holds the client's request ID. */
  static final String REQUEST = "request";

  private static final String PARAMETER_PREFIX = "param.";

  /** Splits the plan across records, with room for the maximum of 16,384 peers. */
  private static final PartChain CHAIN =
      new PartChain(List.of("plan"), Body.TEXT_BYTES_MAX, "more", 300);

  static final RecordType<GroupPlan> TYPE =
      RecordType.released(
              InternalTasks.GROUP.text(),
              RecordType.Writers.MEMBERS,
              GroupPlan::of,
              facts -> "tasks for several machines" + facts.withPrefix(": ", "action"))
          .withRetention(StoredGroups::tasksToKeep);

  /**
   * A continuation record of a plan. It is read only through its head, which also determines how
   * long it is retained.
   */
  static final RecordType<Void> PART =
      RecordType.part(InternalTasks.GROUP_PART, "a part of a list of machines");

  boolean isExpired() {
    return spec.isExpired(System.currentTimeMillis());
  }

  boolean isRoll() {
    return batch > 0;
  }

  /** Whether each machine must confirm its reboot before it is considered done. */
  boolean awaitsBoot() {
    return isRoll() && RebootReport.isRequested(action, spec.parameters());
  }

  /** Returns the task of one machine, which waits for {@code earlier}. */
  Command.AddTask task(TaskKey head, int index, Optional<TaskId> earlier) {
    return new Command.AddTask(
        action,
        Optional.of(machines.get(index)),
        List.of(),
        earlier,
        spec,
        exclusive,
        false,
        Optional.of(GroupTasks.salt(head, index)));
  }

  /**
   * Writes the parts in reverse order and then the head, so that a head never exists without its
   * parts.
   *
   * @param write writes a record and returns its ID
   * @return the head's ID
   */
  TaskId write(Optional<String> request, Function<Command.RecordTask, TaskId> write) {
    Map<String, String> head =
        CHAIN.writeRest(CHAIN.split(encode()), part -> write.apply(PART.command(part)).key());
    head.put("action", action.text());
    request.ifPresent(id -> head.put(REQUEST, id));
    return write.apply(TYPE.command(head));
  }

  /** Returns the keys of the head task and of the tasks that hold the rest of the plan. */
  static List<TaskKey> tasks(TaskView head, Function<TaskKey, Optional<TaskView>> tasks) {
    return CHAIN.follow(head, tasks).keys();
  }

  private String encode() {
    ByteBuffer keys = ByteBuffer.allocate(machines.size() * Author.BYTES);
    machines.forEach(machine -> keys.put(machine.bytes().toArray()));
    SortedMap<String, Object> fields = new TreeMap<>();
    fields.put("machines", Base64.getUrlEncoder().encodeToString(keys.array()));
    fields.put("present", reachableCount);
    fields.put("batch", batch);
    fields.put("priority", spec.priority());
    fields.put("not_after", spec.notAfterSeconds());
    fields.put("attempts", spec.attemptsMax());
    fields.put("exclusive", exclusive);
    after.ifPresent(id -> fields.put("after", id));
    spec.parameters().forEach((name, value) -> fields.put(PARAMETER_PREFIX + name, value));
    return fields.entrySet().stream()
        .map(field ->
            field.getKey()
                + "="
                + URLEncoder.encode(field.getValue().toString(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("&"));
  }

  /**
   * Parses the plan in a head task; empty if the task is not a head, is unverified or malformed, or
   * a part is missing.
   *
   * @param tasks looks up a task by its key
   */
  static Optional<GroupPlan> of(TaskView head, Function<TaskKey, Optional<TaskView>> tasks) {
    if (!TYPE.matches(head)) {
      return Optional.empty();
    }
    try {
      String action = head.body().spec().parameters().getOrDefault("action", "");
      return CHAIN.follow(head, tasks).text().map(text -> parse(action, text));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // Any member can write a malformed task with this action.
    }
  }

  private static GroupPlan parse(String action, String text) {
    Map<String, String> fields = new TreeMap<>();
    SortedMap<String, String> parameters = new TreeMap<>();
    for (String field : text.split("&", -1)) {
      String name = field.substring(0, Math.max(0, field.indexOf('=')));
      String value =
          URLDecoder.decode(field.substring(field.indexOf('=') + 1), StandardCharsets.UTF_8);
      fields.put(name, value);
      if (name.startsWith(PARAMETER_PREFIX)) {
        parameters.put(name.substring(PARAMETER_PREFIX.length()), value);
      }
    }
    byte[] keys = Base64.getUrlDecoder().decode(fields.getOrDefault("machines", ""));
    return new GroupPlan(
        new ActionName(action),
        new Spec(
            1,
            Integer.parseInt(fields.get("priority")),
            Long.parseLong(fields.get("not_after")),
            Integer.parseInt(fields.get("attempts")),
            parameters),
        Optional.ofNullable(fields.get("after")).map(hex -> new TaskId(Bytes.ofHex(hex))),
        Boolean.parseBoolean(fields.get("exclusive")),
        Integer.parseInt(fields.get("batch")),
        IntStream.range(0, keys.length / Author.BYTES)
            .mapToObj(i -> new Author(Bytes.copyOf(keys, i * Author.BYTES, (i + 1) * Author.BYTES)))
            .toList(),
        Integer.parseInt(fields.get("present")));
  }
}
