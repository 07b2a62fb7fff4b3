package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.call.CheckedCall;
import io.echofield.swarmkit.api.problem.FleetHistory;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.api.problem.Problem;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.api.problem.Problems;
import io.echofield.swarmkit.api.rule.PeerRepairCounts;
import io.echofield.swarmkit.api.task.TaskCalls;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.TaskFilter;
import io.echofield.swarmkit.core.ledger.TaskSortKey;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.driver.StoreRefusedException;
import io.echofield.swarmkit.link.Link;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.remedy.KnownActions;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Answers calls with the data of the node in this process. Any thread; each call waits for the
 * node's thread.
 */
public final class AgentApi implements AgentCalls {
  private static final long STREAM_ENTRIES = 32;

  /** {@code status} waits for the ledger hash if that costs at most so many tasks: some 50 ms. */
  private static final long HASH_COST_MAX = 1_024;

  private final NodeDriver driver;

  private final NodeClient client;
  private final AckCalls known;
  private final TaskCalls tasks;
  private final AgentInfo info;
  private final Runnable stop;
  private final FleetHistory memory = new FleetHistory();
  private final SortedMap<String, Function<Arguments, ApiAnswer>> handlers = new TreeMap<>();
  private volatile Map<Author, LinkName> recalledLinks = Map.of();

  /**
   * Creates the API of one node.
   *
   * @param actions which this node can run
   * @param stop starts to stop the agent and returns immediately
   */
  public AgentApi(NodeDriver driver, AgentInfo info, KnownActions actions, Runnable stop) {
    this.driver = driver;
    this.client = new NodeClient(driver);
    this.known = new AckCalls(client, memory, this::problems);
    this.info = info;
    this.stop = stop;
    handlers.put("status", a -> status(a.flag("removed_links")));
    handlers.put("node.list", a -> folded(this::nodeList));
    handlers.put("node.forget", this::nodeForget);
    handlers.put("node.match", a -> ask(node -> nodeMatch(node, MachineChoice.of(a))));
    handlers.put("overview", this::overview);
    handlers.put("link.list", a -> nodes(docs -> docs.links().list()));
    handlers.put("link.show", a -> links(docs -> docs.show(a.optionalText("link"))));
    handlers.put("outbox.list", a -> nodes(docs -> docs.links().outboxes()));
    handlers.put("outbox.show", a -> links(docs -> docs.outbox(a.optionalText("link"))));
    handlers.put("metrics", a -> metrics());
    handlers.put("health.show", this::healthShow);
    handlers.put("health.run", a -> client.command(new Command.CheckNow(), "health.run"));
    handlers.put("ledger.hash", a -> folded(() -> ask(AgentApi::ledgerHash)));
    handlers.put("ledger.heads", a -> ask(AgentApi::ledgerHeads));
    handlers.put("ledger.compact", a -> ledgerCompact());
    this.tasks = new TaskCalls(client, info, actions, memory.alarmIndex());
    handlers.putAll(tasks.handlers());
    AbsenceCalls absences = new AbsenceCalls(client, info, memory.alarmIndex());
    handlers.put("node.away", absences::away);
    handlers.put("node.back", absences::back);
    handlers.put("ack", known::ack);
    handlers.put("why.health", a -> whyHealth());
    handlers.put("stop", a -> stopping());
  }

  @Override
  public ApiAnswer call(String call, Map<String, Object> arguments) {
    Function<Arguments, ApiAnswer> answer = handlers.get(call);
    if (answer == null) {
      return CheckedCall.unknown(call);
    }
    try {
      return answer.apply(new Arguments(arguments));
    } catch (CallRefusal e) {
      return e.answer();
    } catch (IllegalArgumentException e) {
      return ApiAnswer.error(Exit.USAGE, e.getMessage(), "");
    } catch (StoreRefusedException e) {
      return NodeClient.refused(e);
    }
  }

  /** Returns the steps of the calls about tasks, for features that build on them. */
  public TaskCalls tasks() {
    return tasks;
  }

  @Override
  public void close() {
    // the agent outlives its calls
  }

  /**
   * Returns a step towards the ledger hash, to repeat before a call that needs it. It leaves the
   * hash out once entries stream in, which change it faster than the steps compute it.
   *
   * @param exact false: the call can do with an earlier hash and without old tasks, if these cost
   *     much
   */
  private static Function<SwarmNode, Boolean> towardsHash(boolean exact) {
    AtomicLong first = new AtomicLong(Long.MAX_VALUE);
    return node -> {
      Ledger ledger = node.ledger();
      long arrivals = ledger.arrivals();
      boolean streams = arrivals - first.accumulateAndGet(arrivals, Math::min) > STREAM_ENTRIES;
      if (exact) {
        return streams ? ledger.listNext() : ledger.hashNext();
      }
      return ledger.recentNext()
          && (streams
              || ledger.hashCost() > HASH_COST_MAX
              || ledger.lacksRoom()
              || ledger.hashNext());
    };
  }

  /** Computes the hash and reads changed tasks, in as few steps as possible. */
  private void readAll() {
    Function<SwarmNode, Boolean> hash = towardsHash(false);
    client.untilTrue(
        node -> hash.apply(node) && (!info.live() || memory.alarmIndex().follow(node)));
  }

  private ApiAnswer folded(Supplier<ApiAnswer> answer) {
    client.untilAllTasks(towardsHash(true));
    return answer.get();
  }

  private ApiAnswer nodes(Function<NodeDocuments, ApiAnswer> document) {
    return ask(node -> document.apply(documents(node)));
  }

  private ApiAnswer links(Function<LinkDocuments, ApiAnswer> document) {
    return ask(
        node -> document.apply(new LinkDocuments(node, documents(node).links(), driver.links())));
  }

  private NodeDocuments documents(SwarmNode node) {
    return new NodeDocuments(snapshot(node));
  }

  private NodeSnapshot snapshot(SwarmNode node) {
    return NodeSnapshot.of(node, info, statuses(), memory, System.currentTimeMillis());
  }

  /** Reads changed tasks in small steps. */
  private void readTasks() {
    client.untilTrue(node -> node.ledger().recentNext() && memory.alarmIndex().follow(node));
  }

  /** Answers with the list of problems, which on a running node depends on all tasks. */
  private <T> T problems(BiFunction<NodeSnapshot, List<Problem>, T> answer) {
    if (info.live()) {
      readTasks();
    }
    return problemsNow(answer);
  }

  private <T> T problemsNow(BiFunction<NodeSnapshot, List<Problem>, T> answer) {
    List<Reason> outside = new ArrayList<>(info.problems().get());
    driver
        .storeNotices()
        .forEach(fault -> outside.add(ProblemCode.STORE_FAULT.reason().with("cause", fault)));
    return ask(
        node -> {
          NodeSnapshot snapshot = snapshot(node);
          return answer.apply(snapshot, Problems.of(snapshot, outside));
        });
  }

  private ApiAnswer status(boolean withRemoved) {
    readAll();
    return problemsNow((snapshot, all) -> new NodeDocuments(snapshot).status(withRemoved, all));
  }

  /** Continues with what an earlier process knew about the causes of problems. */
  public void recall(FleetHistory.Kept kept) {
    client.run(node -> memory.recall(kept));
    recalledLinks = kept.lastLinks();
  }

  /** Returns the last link of each machine, as an earlier process knew it. */
  public Map<Author, LinkName> recalledLinks() {
    return recalledLinks;
  }

  /**
   * Takes note of the states of machines and links, which costs little, and ends the records of
   * known problems that are over. One thread, every few seconds.
   *
   * @return what to keep for a later process; empty if no state changed since the last call
   */
  public Optional<FleetHistory.Kept> glance() {
    known.endWhatIsOver();
    return ask(node -> memory.glance(node, statuses(), System.currentTimeMillis()));
  }

  private List<LinkStatus> statuses() {
    return driver.links().stream().map(Link::status).toList();
  }

  /**
   * Answers in Prometheus' text format. If the store is down, the answer has what is still known.
   */
  private ApiAnswer metrics() {
    int faults = driver.storeNotices().size();
    String text;
    try {
      readTasks();
      text = problemsNow((snapshot, all) -> Metrics.of(snapshot, all, faults));
    } catch (StoreRefusedException e) {
      text = Metrics.withoutStore(info, statuses(), faults);
    }
    return Documents.of("metrics").with("text", text).ok();
  }

  /**
   * Answers {@code overview}. Folds changed tasks in small steps first; with {@code quick} in one
   * step at most, so that the counts of tasks may be missing.
   */
  private ApiAnswer overview(Arguments arguments) {
    if (!arguments.flag("quick")) {
      client.untilTrue(towardsHash(false));
      readTasks();
    }
    return problemsNow((snapshot, all) -> OverviewDocument.of(snapshot, all).ok());
  }

  private ApiAnswer healthShow(Arguments arguments) {
    return ask(
        node -> {
          Optional<String> name =
              arguments.optionalText("node").filter(n -> !n.equals(info.node().text()));
          return documents(node).health(name.map(n -> new Lookup(node).node(n, info.node())));
        });
  }

  /** Reads the newest tasks in small steps. */
  private ApiAnswer whyHealth() {
    client.untilTrue(node -> node.ledger().recentNext());
    List<TaskSortKey> newest =
        ask(
            node ->
                node.ledger()
                    .page(
                        TaskFilter.ALL.withoutInternal(),
                        Optional.empty(),
                        PeerRepairCounts.TASKS_MAX));
    PeerRepairCounts elsewhere = new PeerRepairCounts();
    client.inSlices(
        newest,
        (node, slice) ->
            slice.stream()
                .flatMap(place -> node.ledger().task(place.task()).stream())
                .forEach(task -> elsewhere.add(task, node.self())));
    return ask(node -> documents(node).why(elsewhere));
  }

  private ApiAnswer nodeList() {
    client.untilTrue(memory.alarmIndex()::follow);
    return nodes(NodeDocuments::nodes);
  }

  private static ApiAnswer nodeMatch(SwarmNode node, MachineChoice choice) {
    MachineChoice.Matched matched = choice.among(node);
    return Documents.of("node.match")
        .with("nodes", matched.machines().stream().map(node::nameOf).toList())
        .with("notice", matched.notice())
        .ok();
  }

  private ApiAnswer nodeForget(Arguments arguments) {
    String name = arguments.text("node");
    Author peer = ask(node -> new Lookup(node).node(name, info.node()));
    String shown = ask(node -> node.nameOf(peer));
    ApiAnswer done = client.command(new Command.ForgetPeer(peer), "node.forget");
    if (!done.isError()) {
      done.document().put("node", shown);
      done.document().put("key", peer.toString());
      if (NodeId.isLegal(shown)) {
        driver.clear(new NodeId(shown));
      }
    }
    return done;
  }

  private static ApiAnswer ledgerHash(SwarmNode node) {
    return Documents.of("ledger.hash")
        .with("ledger", node.ledger().hash().hex())
        .with("tasks", node.ledger().taskCount())
        .ok();
  }

  /**
   * Cheap for a ledger of any size, so that programs can poll it until two nodes have converged.
   */
  private static ApiAnswer ledgerHeads(SwarmNode node) {
    return Documents.of("ledger.heads")
        .with("heads", node.headsHash().hex())
        .with("logs", node.ledger().logs().size())
        .with("entries", node.ledger().entries())
        .ok();
  }

  private ApiAnswer ledgerCompact() {
    try {
      NodeStore.Compacted compacted = driver.compact();
      return Documents.of("ledger.compact")
          .with("bytes_before", compacted.bytesBefore())
          .with("bytes_after", compacted.bytesAfter())
          .ok();
    } catch (StoreException e) {
      boolean full = e.reason() == StoreException.Reason.NO_SPACE;
      return full
          ? ApiAnswer.error(Exit.CANNOT_CREATE, e.getMessage(), NodeClient.MAKE_SPACE)
          : ApiAnswer.error(Exit.FAILED, e.getMessage(), "");
    }
  }

  private ApiAnswer stopping() {
    stop.run();
    return Documents.of("agent.stop")
        .with("stopping", true)
        .with("pid", ProcessHandle.current().pid())
        .ok();
  }

  private <T> T ask(Function<SwarmNode, T> question) {
    return client.ask(question);
  }
}
