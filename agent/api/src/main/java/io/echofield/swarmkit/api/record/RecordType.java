package io.echofield.swarmkit.api.record;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Describes one type of record. A feature creates it with {@link #of}, and lists it in {@code
 * Feature.records}. Only the signed entry that created a record's task is read, so nothing that
 * happens to the task later changes the record.
 *
 * @param name the type's name; empty for a type declared with {@link #released}, which has its own
 *     action
 * @param hasNumbers whether records are versioned and the highest number wins; otherwise they are
 *     independent
 * @param summary formats a record for {@code task list --all}
 * @param retention the retention rule; if empty, the records in {@link Records#current} are
 *     retained
 */
public record RecordType<T>(
    ActionName action,
    String name,
    Writers writers,
    boolean hasNumbers,
    Reader<T> reader,
    BiFunction<SwarmNode, TaskView, String> summary,
    Optional<Retention> retention) {

  /** Name of the task parameter that holds {@link RecordVersion#number}. */
  public static final String NUMBER = "number";

  /** The nodes that may write records of a type. Records from other authors are ignored. */
  public enum Writers {
    /**
     * Each subject has a single value, which any operator may replace. An open swarm has no
     * operators.
     */
    OPERATORS,
    /** Each member has its own value for a subject, until it is removed from the swarm. */
    MEMBERS
  }

  /** Decodes a record. */
  public interface Reader<T> {
    /** Returns empty if the task is malformed, or if {@code tasks} lacks one of its parts. */
    Optional<T> read(TaskView task, Function<TaskKey, Optional<TaskView>> tasks);
  }

  /** Decides which records must stay in the ledger. */
  public interface Retention {
    /**
     * Returns the tasks that a floor must not prune now. Must not be called on the driver thread.
     */
    Collection<TaskKey> tasksToRetain(NodeClient client);
  }

  /**
   * Declares a type whose values are protobuf messages. The newest value of a subject wins, and
   * stays in the ledger however old it is.
   *
   * @param name up to 32 letters a-z, digits and hyphens; it is stored, so it can never change
   * @param describer returns a short human-readable description of a value
   */
  public static <T extends MessageLite> RecordType<T> of(
      String name, Parser<T> parser, Writers writers, Function<T, String> describer) {
    if (!ActionName.isLegal(name)) {
      throw new IllegalArgumentException(
          "a record type's name must have 1 to 32 letters a-z, digits and hyphens, but was "
              + name);
    }
    Reader<T> reader = (task, tasks) -> RecordEnvelope.value(task, tasks, parser);
    return new RecordType<>(
        InternalTasks.RECORD,
        name,
        writers,
        true,
        reader,
        (node, task) ->
            RecordEnvelope.summary(task, reader.read(task, node.ledger()::task).map(describer)),
        Optional.empty());
  }

  /** Declares a type that has one of the actions of {@link InternalTasks}, and its own format. */
  public static <T> RecordType<T> released(
      String action, Writers writers, Reader<T> reader, Function<RecordFacts, String> summary) {
    return new RecordType<>(
        InternalTasks.reserved(action),
        "",
        writers,
        false,
        reader,
        (node, task) -> summary.apply(RecordFacts.of(node, task)),
        Optional.empty());
  }

  /**
   * Declares the continuation parts of a {@link #released} type. That type reads them and decides
   * which to retain.
   */
  public static RecordType<Void> part(ActionName action, String summary) {
    return RecordType.<Void>released(
            action.text(), Writers.MEMBERS, (task, tasks) -> Optional.empty(), facts -> summary)
        .withRetention(client -> List.of());
  }

  /** Returns this type with a {@link #NUMBER} in each record. */
  public RecordType<T> numbered() {
    return new RecordType<>(action, name, writers, true, reader, summary, retention);
  }

  /** Returns a copy of this type with a custom retention rule. */
  public RecordType<T> withRetention(Retention rule) {
    return new RecordType<>(action, name, writers, hasNumbers, reader, summary, Optional.of(rule));
  }

  /** Whether a task is a record of this type, regardless of its author. */
  public boolean matches(TaskView task) {
    return name.isEmpty()
        ? task.body().action().equals(action) && !InternalTasks.isTyped(task.body())
        : RecordEnvelope.type(task).equals(name);
  }

  /** Returns whether an author may write this type, or was allowed to when it was removed. */
  public boolean isWriter(SwarmNode node, Author author) {
    return writers == Writers.MEMBERS || node.ledger().isOperator(author);
  }

  /** Returns the record in a task, if it is valid and complete. Confined to the driver thread. */
  public Optional<StoredRecord<T>> read(SwarmNode node, TaskView task) {
    Author author = task.creator();
    long number = hasNumbers ? number(task) : 0;
    // Ignore the maximum number from a removed author: a stolen key must not prevent the remaining
    // operators from writing a higher one.
    boolean blocksSuccessors =
        number == RecordVersion.NUMBER_MAX && !node.ledger().mayWrite(author);
    if (!matches(task)
        || !task.accepted()
        || !isWriter(node, author)
        || (hasNumbers && number == 0)
        || blocksSuccessors) {
      return Optional.empty();
    }
    return reader
        .read(task, node.ledger()::task)
        .map(value -> toStoredRecord(node, task, number, value));
  }

  static <T> StoredRecord<T> toStoredRecord(SwarmNode node, TaskView task, long number, T value) {
    return new StoredRecord<>(
        task.id().key(),
        task.creator(),
        node.nameOf(task.creator()),
        task.create().hlc(),
        number,
        RecordEnvelope.subject(task),
        value);
  }

  /** Returns the {@link #NUMBER} of a task; 0 if it is missing or invalid. */
  public static long number(TaskView task) {
    String text = task.body().spec().parameters().getOrDefault(NUMBER, "");
    return text.matches("[1-9][0-9]{0,8}") ? Long.parseLong(text) : 0;
  }

  /**
   * Returns the recent records of this type, newest first. Call on the driver thread, after {@code
   * TaskIndex.recentNext}.
   */
  public List<StoredRecord<T>> recent(SwarmNode node, int tasksMax) {
    TaskFilter filter = TaskFilter.of(action);
    return node.ledger().index().records(filter, Optional.empty(), tasksMax).stream()
        .flatMap(sortKey -> node.ledger().task(sortKey.task()).stream())
        .flatMap(task -> read(node, task).stream())
        .sorted(RecordVersion.NEWEST_FIRST)
        .toList();
  }

  /** Returns the command that writes one task of this type. */
  public Command.RecordTask command(Map<String, String> parameters) {
    return new Command.RecordTask(action, new TreeMap<>(parameters));
  }
}
