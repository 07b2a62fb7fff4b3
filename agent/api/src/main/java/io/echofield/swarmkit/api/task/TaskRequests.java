package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Adds one task for each request, however often the request arrives.
 *
 * <p>The client chooses the request's ID. The ID is also the salt of the new task, so the ledger
 * shows after a restart whether the task was added. Any thread.
 */
public final class TaskRequests {
  private static final String REQUEST = "request";
  private static final String ADDED_BEFORE = "added_before";

  /** Requests of this process that are remembered: the first one may arrive after its repeat. */
  private static final int KNOWN_MAX = 256;

  /** The task of a repeated request is looked for in this many of the newest entries of a log. */
  private static final long LOOK_BACK_SEQS = 16_384;

  /** Entries that are read in one step: a few milliseconds of the node's thread. */
  private static final int SLICE_SEQS = 256;

  private final NodeClient client;

  /** The answers to the latest requests, oldest first. Guarded by itself. */
  private final Map<Bytes, CompletableFuture<ApiAnswer>> known =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Bytes, CompletableFuture<ApiAnswer>> eldest) {
          return size() > KNOWN_MAX;
        }
      };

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
   * added_before} says which of both happened.
   *
   * @param add adds the task
   */
  ApiAnswer answer(Arguments arguments, Supplier<ApiAnswer> add) {
    Optional<Bytes> request = salt(arguments);
    if (request.isEmpty()) {
      return add.get();
    }
    CompletableFuture<ApiAnswer> own = new CompletableFuture<>();
    CompletableFuture<ApiAnswer> first;
    synchronized (known) {
      first = known.putIfAbsent(request.get(), own);
    }
    return first == null
        ? first(request.get(), arguments.flag("repeated"), add, own)
        : marked(NodeAnswers.await(first), true);
  }

  private ApiAnswer first(
      Bytes request, boolean repeated, Supplier<ApiAnswer> add, CompletableFuture<ApiAnswer> own) {
    ApiAnswer answer = ApiAnswer.error(Exit.FAILED, "the agent failed", "see its log");
    try {
      Optional<TaskId> earlier = repeated ? find(request) : Optional.empty();
      answer =
          earlier.isPresent()
              ? marked(NodeClient.accepted("task.add", earlier), true)
              : marked(add.get(), false);
      return answer;
    } catch (CallRefusal e) {
      answer = e.answer();
      return answer;
    } finally {
      if (answer.isError()) {
        synchronized (known) {
          known.remove(request);
        }
      }
      own.complete(answer);
    }
  }

  private static ApiAnswer marked(ApiAnswer answer, boolean before) {
    if (answer.isError()) {
      return answer;
    }
    Map<String, Object> document = new LinkedHashMap<>(answer.document());
    document.put(ADDED_BEFORE, before);
    return new ApiAnswer(answer.exit(), document);
  }

  /** Returns the task that this node added with a salt, if it is among its newest entries. */
  private Optional<TaskId> find(Bytes salt) {
    List<LogState> logs =
        client.ask(
            node ->
                node.ledger().logs().values().stream()
                    .filter(log -> log.log().author().equals(node.self()))
                    .toList());
    for (LogState log : logs) {
      long last = Math.max(0, log.maxSeq() - LOOK_BACK_SEQS);
      for (long to = log.maxSeq(); to > last; to -= SLICE_SEQS) {
        long end = to;
        Optional<TaskId> found = client.ask(node -> find(salt, node, log.log(), end));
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
