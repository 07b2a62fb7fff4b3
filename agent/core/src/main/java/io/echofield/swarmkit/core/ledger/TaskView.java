package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a task, computed from its entries.
 *
 * @param create the entry that created it
 * @param accepted whether the create entry is verified and its author may write; if not, no part of
 *     the task is ever run
 * @param collision whether another task has the same key; neither is run
 * @param spec the newest accepted spec
 * @param specEntry the entry with this spec: the create or an edit
 * @param gen current generation, 0 to 255
 * @param term highest term of the generation, 0 if there was no attempt
 * @param holder the author that claimed, runs or ran the task in the highest term
 * @param attempts number of attempts started in the generation
 * @param starters authors that started an attempt in this generation
 * @param doubleRun whether two nodes ran the task although neither run failed, or in the same term
 * @param approved whether this generation has an accepted approval
 * @param reason why it failed or was cancelled, empty if neither
 * @param remarks accepted notes and results, oldest first
 * @param updated the latest timestamp of the entries that determine the state
 * @param phase the phase of the latest attempt, which cancelling does not change
 */
public record TaskView(
    Entry create,
    boolean accepted,
    boolean collision,
    Spec spec,
    Entry specEntry,
    int gen,
    int term,
    TaskStatus status,
    Optional<Author> holder,
    int attempts,
    List<Author> starters,
    boolean doubleRun,
    boolean approved,
    String reason,
    List<Entry> remarks,
    HybridTime updated,
    Phase phase) {
  public TaskView {
    starters = List.copyOf(starters);
    remarks = List.copyOf(remarks);
  }

  public TaskId id() {
    return TaskId.of(create.id());
  }

  public Author creator() {
    return create.author();
  }

  public Body.Create body() {
    return (Body.Create) create.body();
  }

  /** Returns the node of a targeted task. */
  public Optional<Author> target() {
    return body().target();
  }

  /** Returns the task that must be done before this one. */
  public Optional<TaskId> prerequisite() {
    return Optional.of(body().after()).filter(id -> !id.isEmpty()).map(TaskId::new);
  }

  /** Returns whether the generation has ended: done, cancelled, or failed with no attempt left. */
  public boolean isSettled() {
    return switch (status) {
      case DONE, CANCELLED -> true;
      case FAILED -> attempts >= spec.attemptsMax();
      case OPEN, CLAIMED, RUNNING -> false;
    };
  }

  /** Whether a remark is the result of an attempt before the latest one. */
  public boolean isOutdated(Entry remark) {
    // Any attempt of the generation can complete a task, even if another node began a later one.
    boolean decides =
        status == TaskStatus.DONE
            && target().isEmpty()
            && holder.equals(Optional.of(remark.author()));
    return remark.body() instanceof Body.Result result
        && (result.gen() != gen || (result.term() != term && !decides));
  }

  /** Returns the output of the latest attempt; empty if it has none. */
  public Optional<String> result() {
    return remarks.stream()
        .filter(remark -> remark.body() instanceof Body.Result && !isOutdated(remark))
        .map(remark -> ((Body.Result) remark.body()).text())
        .reduce((earlier, later) -> later);
  }

  /** Returns the results of all attempts among the remarks, the oldest first. */
  public Stream<Body.Result> results() {
    return remarks.stream()
        .map(Entry::body)
        .filter(Body.Result.class::isInstance)
        .map(Body.Result.class::cast);
  }

  /** Returns whether a node has claimed the task or runs it. */
  public boolean isTaken() {
    return status == TaskStatus.CLAIMED || status == TaskStatus.RUNNING;
  }
}
