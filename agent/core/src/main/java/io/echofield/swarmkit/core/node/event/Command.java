package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.FloorNotes;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.sync.Message;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** A command that an operator or a program sends to this node. */
public sealed interface Command {
  /**
   * Add a new task.
   *
   * @param target the node that must run it; empty: any member that has the labels
   * @param labels {@code name=value} each, at most 4, ascending; none for a targeted task
   * @param after a task that must be done first
   * @param exclusive whether a second run does harm
   * @param risked whether the operator accepts that an exclusive any-node task may run twice during
   *     a partition
   * @param salt distinguishes this task from all others; empty: the node chooses it
   */
  record AddTask(
      ActionName action,
      Optional<Author> target,
      List<String> labels,
      Optional<TaskId> after,
      Spec spec,
      boolean exclusive,
      boolean risked,
      Optional<Bytes> salt)
      implements Command {
    public static final int LABELS_MAX = 4;

    public AddTask {
      labels = List.copyOf(labels);
    }

    /** Creates the command for a task that is targeted at one node. */
    public AddTask(ActionName action, Author target, Spec spec, boolean exclusive) {
      this(
          action,
          Optional.of(target),
          List.of(),
          Optional.empty(),
          spec,
          exclusive,
          false,
          Optional.empty());
    }

    /**
     * Returns a command that recreates a task for another machine or swarm. It keeps the salt, so
     * that a repeated request or a group still finds the task.
     */
    public static AddTask copyOf(
        TaskView task, Optional<Author> target, List<String> labels, Optional<TaskId> after) {
      Spec spec = task.spec();
      return new AddTask(
          task.body().action(),
          target,
          labels,
          after,
          new Spec(
              1, spec.priority(), spec.notAfterSeconds(), spec.attemptsMax(), spec.parameters()),
          task.body().exclusive(),
          task.body().exclusive(),
          Optional.of(task.body().salt()));
    }
  }

  /**
   * Add several tasks and a note that lists them, all or nothing.
   *
   * @param listingTask the task that gets the note
   * @param note builds the note's text from the keys of the new tasks
   */
  record AddTasks(List<AddTask> tasks, TaskKey listingTask, Function<List<TaskKey>, String> note)
      implements Command {
    public AddTasks {
      tasks = List.copyOf(tasks);
    }
  }

  /** Check a task as {@link AddTask} does, without writing it. */
  record CheckTask(AddTask task) implements Command {}

  /** Cancel the current generation of a task. */
  record CancelTask(TaskKey task, String reason) implements Command {}

  /** Give a failed task one more attempt. */
  record RetryTask(TaskKey task) implements Command {}

  /** Start a new generation of a settled task. */
  record ReopenTask(TaskKey task) implements Command {}

  /** Approve the current generation of a task. */
  record ApproveTask(TaskKey task) implements Command {}

  /**
   * Stores a record as a finished task of this node, a form that every release can forward and
   * list.
   */
  record RecordTask(ActionName action, SortedMap<String, String> parameters) implements Command {
    public RecordTask {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }
  }

  /**
   * Start an action without a task, if an order of this node could start now. Writes nothing: the
   * caller records the start, and takes the result from the job.
   *
   * @param id identifies the job in place of a task ID
   */
  record StartRun(
      TaskId id, ActionName action, SortedMap<String, String> parameters, boolean parallel)
      implements Command {
    public StartRun {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }
  }

  /**
   * Create a running task with this note for a script that {@link StartRun} started, so that all
   * nodes see it and operators can cancel it.
   */
  record PublishRun(TaskId id, String note) implements Command {}

  /** Records a finished run as a done or failed task of this node, with a note. */
  record RecordRun(
      ActionName action,
      SortedMap<String, String> parameters,
      String note,
      boolean done,
      String text)
      implements Command {
    public RecordRun {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }
  }

  /** Writes all notes of a pruning floor atomically. */
  record AddFloor(List<FloorNotes.Note> notes) implements Command {
    public AddFloor {
      notes = List.copyOf(notes);
    }
  }

  /** Add a note to a task, whoever created it. */
  record AddNote(TaskKey task, String text) implements Command {}

  /** End the attempts of transfers that run on this node; those that have ended are skipped. */
  record EndTransfers(List<End> ends) implements Command {
    /** The outcome of one transfer attempt. {@code text} is the result or the failure reason. */
    public record End(TaskKey task, int gen, int term, boolean done, String text) {}
  }

  /** Merge the entries of a file, such as a roster or a snapshot. */
  record ImportEntries(List<Entry> entries, List<HeadSig> proofs) implements Command {
    public ImportEntries {
      entries = List.copyOf(entries);
      proofs = List.copyOf(proofs);
    }

    public ImportEntries(List<Entry> entries) {
      this(entries, List.of());
    }
  }

  /**
   * Merge one part of a bundle, a file that another node exported.
   *
   * @param link the link that read the bundle; empty if none did
   * @param exporter the node that wrote the file
   * @param exporterName the exporter's name in the file; may be empty
   * @param exportedWallMillis when the file was written, by the exporter's clock; 0 if that is
   *     unknown
   * @param heads the exporter's log heads, which come after the entries
   */
  record ImportBundle(
      Optional<LinkName> link,
      Author exporter,
      String exporterName,
      long exportedWallMillis,
      List<Entry> entries,
      List<HeadSig> proofs,
      List<Message.Heads> heads)
      implements Command {
    public ImportBundle {
      entries = List.copyOf(entries);
      proofs = List.copyOf(proofs);
      heads = List.copyOf(heads);
    }
  }

  /** Apply a member's report about itself, which a carrier has brought with a valid signature. */
  record ImportReport(Peer station) implements Command {}

  /** Forget another node until it sends a live message. */
  record ForgetPeer(Author peer) implements Command {}

  /** Start a health cycle now. */
  record CheckNow() implements Command {}

  /**
   * Shut the node down: send a shutdown notice.
   *
   * @param planned whether a person asked for it; otherwise its peers expect the node back
   */
  record Shutdown(boolean planned) implements Command {}
}
