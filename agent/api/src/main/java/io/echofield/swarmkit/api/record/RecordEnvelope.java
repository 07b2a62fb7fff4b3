package io.echofield.swarmkit.api.record;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Encodes and decodes the tasks that store records of the types declared with {@link RecordType#of}
 * (Z-1 to Z-3).
 */
final class RecordEnvelope {
  static final int VALUE_BYTES_MAX = 32_768;
  static final int SUBJECT_BYTES_MAX = 128;

  private static final String SUBJECT = "subject";

  /** The layout of a value's parts, with room for {@link #VALUE_BYTES_MAX} in base64. */
  private static final PartChain CHAIN =
      new PartChain(List.of(InternalTasks.RECORD_VALUE), Body.TEXT_BYTES_MAX, "next", 86);

  private RecordEnvelope() {}

  /** Writes the parts of a value with {@code write}, and returns the parameters of its head. */
  static Map<String, String> head(
      String type,
      String subject,
      long number,
      MessageLite value,
      Function<Map<String, String>, TaskKey> write) {
    String base64 = Base64.getUrlEncoder().withoutPadding().encodeToString(value.toByteArray());
    Map<String, String> head = CHAIN.writeRest(CHAIN.split(base64), write);
    head.put(InternalTasks.RECORD_TYPE, type);
    head.put(SUBJECT, subject);
    head.put(RecordType.NUMBER, Long.toString(number));
    return head;
  }

  /** Returns the type name if the task is the head of a record, otherwise an empty string. */
  static String type(TaskView task) {
    return headParameter(task, InternalTasks.RECORD_TYPE);
  }

  static String subject(TaskView task) {
    return headParameter(task, SUBJECT);
  }

  private static String headParameter(TaskView task, String parameter) {
    return InternalTasks.isTyped(task.body())
        ? task.body().spec().parameters().getOrDefault(parameter, "")
        : "";
  }

  static <T> Optional<T> value(
      TaskView head, Function<TaskKey, Optional<TaskView>> tasks, Parser<T> parser) {
    Optional<String> base64 = CHAIN.follow(head, tasks).text();
    try {
      return base64.isEmpty()
          ? Optional.empty()
          : Optional.of(parser.parseFrom(Base64.getUrlDecoder().decode(base64.get())));
    } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
      return Optional.empty(); // Ignore a malformed value: any member can write one.
    }
  }

  /**
   * Formats a record as {@code TYPE SUBJECT: DESCRIPTION}. {@code description} is empty if the
   * value cannot be read.
   */
  static String summary(TaskView task, Optional<String> description) {
    return type(task).isEmpty()
        ? "a part of a record"
        : (type(task) + " " + subject(task)).strip()
            + ": "
            + description.orElse("a record that this node cannot read");
  }

  /**
   * Returns the tasks that must survive pruning by a floor. A record that this node cannot read
   * stays until its author replaces it, since other nodes may know its type.
   *
   * @param wanted the tasks that the known types retain
   */
  static Set<TaskKey> tasksToRetain(
      NodeClient client, List<RecordType<?>> knownTypes, Set<TaskKey> wanted) {
    // Keep a part until its head is known and can be dropped: the head may not have arrived yet.
    Set<TaskKey> needed = new HashSet<>();
    List<StoredRecord<Head>> heads = new ArrayList<>();
    client.forEachTask(
        InternalTasks.RECORD,
        (node, task) -> {
          if (!task.accepted() || !InternalTasks.isTyped(task.body())) {
            return;
          }
          needed.add(task.id().key());
          if (!type(task).isEmpty()) {
            PartChain.ReadResult parts = CHAIN.follow(task, node.ledger()::task);
            boolean isReadable =
                knownTypes.stream().anyMatch(type -> type.read(node, task).isPresent());
            Head head = new Head(type(task), parts.keys(), parts.text().isPresent(), isReadable);
            heads.add(RecordType.toStoredRecord(node, task, RecordType.number(task), head));
          }
        });
    heads.sort(RecordVersion.NEWEST_FIRST);
    Set<List<Object>> replaced = new HashSet<>();
    for (StoredRecord<Head> head : heads) {
      List<Object> recordId = List.of(head.value().type(), head.subject(), head.author());
      if (!wanted.contains(head.key())
          && (head.value().isReadable() || replaced.contains(recordId))) {
        head.value().tasks().forEach(needed::remove);
      }
      if (head.value().isComplete()) {
        replaced.add(recordId);
      }
    }
    return needed;
  }

  private record Head(String type, List<TaskKey> tasks, boolean isComplete, boolean isReadable) {}
}
