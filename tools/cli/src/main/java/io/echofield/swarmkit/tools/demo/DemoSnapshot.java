package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The answers of one node at one moment.
 *
 * @param ledger the complete hash; empty if the node did not answer
 */
record DemoSnapshot(String node, NodeStatus status, String ledger, List<TaskRow> tasks) {

  /** Returns the tasks that any node has, oldest first. */
  static List<TaskRow> tasksOf(List<DemoSnapshot> snapshots) {
    Set<String> seen = new HashSet<>();
    return snapshots.stream()
        .flatMap(snapshot -> snapshot.tasks().stream())
        .sorted(Comparator.comparing(TaskRow::created))
        .filter(task -> seen.add(task.id()))
        .toList();
  }

  boolean hasAnswered() {
    return !ledger.isEmpty();
  }

  /** Describes the node's state as progress markers for {@link StepTimeout}. */
  List<String> progressMarkers() {
    List<String> facts = new ArrayList<>();
    if (hasAnswered()) {
      facts.add(node + " has " + ledger);
      facts.add(node + " runs a broker: " + status.broker().orElse("").endsWith(" running"));
    }
    for (LinkRow link : status.links()) {
      facts.add(node + " has link " + link.name() + " " + link.state());
    }
    for (NodeRow peer : status.peers()) {
      String sees = node + " sees " + peer.node() + " ";
      facts.add(sees + peer.state());
      facts.add(sees + peer.reported().ledger().orElse(""));
    }
    return facts;
  }

  long doneCount() {
    return tasks.stream().filter(task -> task.status() == ReportedStatus.DONE).count();
  }

  /** Returns whether the node has a task. */
  boolean hasTask(String id) {
    return tasks.stream().anyMatch(task -> task.id().equals(id));
  }

  boolean isDone(String id) {
    return tasks.stream()
        .anyMatch(task -> task.id().equals(id) && task.status() == ReportedStatus.DONE);
  }

  /** Returns the state in which this node sees a peer; empty if it does not know the peer. */
  String stateOf(String other) {
    return status.peers().stream()
        .filter(peer -> peer.node().equals(other))
        .map(NodeRow::state)
        .findFirst()
        .orElse("");
  }

  boolean reaches(String other) {
    String word = stateOf(other);
    return word.equals("ok") || word.equals("degraded") || word.equals("critical");
  }

  /**
   * Returns whether every peer has the same tasks, according to the latest digests that arrived
   * here.
   */
  boolean isInSyncWithPeers() {
    return status.peers().stream()
        .map(peer -> peer.reported().ledger().orElse(""))
        .allMatch(hash -> !hash.isEmpty() && ledger.startsWith(hash));
  }

  /** Returns the readings that make the node degraded: {@code mem_pct is 93}. */
  List<String> badReadings() {
    return status.problems().stream()
        .map(ProblemRow.WithCommand::problem)
        .filter(problem -> problem.nodes().contains(status.node()))
        .map(ProblemRow::fields)
        .filter(fields -> fields.containsKey("reading"))
        .map(fields -> fields.get("reading") + " is " + fields.getOrDefault("value", ""))
        .toList();
  }

  /**
   * Returns whether the node has a working link to others. A link to its own broker counts only
   * while a peer is reachable there.
   */
  boolean isLinkUp() {
    List<LinkRow> links = status.links();
    return links.stream()
        .filter(LinkRow::isUp)
        .anyMatch(link ->
            links.size() == 1 || !link.name().equals("local") || !link.listeners().isEmpty());
  }
}
