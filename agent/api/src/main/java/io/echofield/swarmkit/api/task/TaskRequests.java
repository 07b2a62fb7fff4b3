package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Makes adding a task idempotent: each request ID adds one task, however often it is sent.
 *
 * <p>The client chooses the request's ID. The ID is also the salt of the new task, so the ledger
 * shows after a restart whether the task was added. Thread-safe.
 */
public final class TaskRequests {
  private static final String REQUEST = "request";

  /**
   * Maximum number of request IDs kept in memory. They are needed because a request may arrive
   * after its own retry.
   */
  private static final int REMEMBERED_REQUESTS_MAX = 256;

  /** Number of recent entries per log that are searched for the task of a retried request. */
  private static final long LOOK_BACK_SEQS = 16_384;

  /**
   * Number of entries read in one step, which occupies the driver thread for a few milliseconds.
   */
  private static final int SLICE_SEQS = 256;

  private final NodeClient client;

  /** The answers to the latest requests, oldest first. Guarded by itself. */
  private final Map<Bytes, CompletableFuture<TaskAdded>> resultByRequest =
      BoundedMap.fifo(REMEMBERED_REQUESTS_MAX);

  TaskRequests(NodeClient client) {
    this.client = client;
  }

  /**
   * Returns the salt of the task that a call adds; empty if the client made no request ID.
   *
   * @throws IllegalArgumentException if the ID is malformed
   */
  static Optional<Bytes> salt(Arguments arguments) {
    Optional<String> id = arguments.optionalText(REQUEST);
    if (id.isPresent() && !Arguments.isRequestId(id.get())) {
      throw new IllegalArgumentException("`request` must be 32 hex digits but was " + id.get());
    }
    return id.map(Bytes::ofHex);
  }

  /**
   * Adds a task, unless an earlier call with the same request ID did. The field {@code
   * added_before} reports which was the case.
   *
   * @param add adds the task
   */
  TaskAdded addOnce(Arguments arguments, Supplier<TaskAdded> add) {
    Optional<Bytes> request = salt(arguments);
    if (request.isEmpty()) {
      return add.get();
    }
    CompletableFuture<TaskAdded> result = new CompletableFuture<>();
    CompletableFuture<TaskAdded> first;
    synchronized (resultByRequest) {
      first = resultByRequest.putIfAbsent(request.get(), result);
    }
    return first == null
        ? handleFirstArrival(request.get(), arguments.flag("repeated"), add, result)
        : withAddedBefore(NodeAnswers.await(first), true);
  }

  private TaskAdded handleFirstArrival(
      Bytes request,
      boolean repeated,
      Supplier<TaskAdded> add,
      CompletableFuture<TaskAdded> result) {
    try {
      Optional<String> earlier = repeated ? find(request).map(TaskId::toString) : Optional.empty();
      TaskAdded added =
          earlier.isPresent()
              ? new TaskAdded(earlier, Optional.empty(), Optional.of(true))
              : withAddedBefore(add.get(), false);
      result.complete(added);
      return added;
    } catch (RuntimeException | Error e) {
      synchronized (resultByRequest) {
        resultByRequest.remove(request);
      }
      result.completeExceptionally(e);
      throw e;
    }
  }

  private static TaskAdded withAddedBefore(TaskAdded task, boolean addedBefore) {
    return new TaskAdded(task.id(), task.notice(), Optional.of(addedBefore));
  }

  /** Searches this node's newest entries for a task with the given salt. */
  private Optional<TaskId> find(Bytes salt) {
    List<LogState> logs =
        client.query(node ->
            node.ledger().logs().values().stream()
                .filter(log -> log.log().author().equals(node.self()))
                .toList());
    for (LogState log : logs) {
      long last = Math.max(0, log.maxSeq() - LOOK_BACK_SEQS);
      for (long to = log.maxSeq(); to > last; to -= SLICE_SEQS) {
        long end = to;
        Optional<TaskId> found = client.query(node -> find(salt, node, log.log(), end));
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<TaskId> find(Bytes salt, SwarmNode node, LogId log, long to) {
    long from = Math.max(1, to - SLICE_SEQS + 1);
    return node.ledger().reader().log(log, from, to, SLICE_SEQS).stream()
        .map(StoredEntry::entry)
        .filter(entry -> entry.body() instanceof Body.Create create && create.salt().equals(salt))
        .map(Entry::id)
        .map(TaskId::of)
        .findFirst();
  }
}
