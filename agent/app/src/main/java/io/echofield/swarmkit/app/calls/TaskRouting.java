package io.echofield.swarmkit.app.calls;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lets tasks wait for a node whose key is still unknown: an expected or invited one. Such a task is
 * for any node with the label {@code node=NAME}, which only that node will have. Refuses tasks of a
 * removed node.
 */
public final class TaskRouting {
  private static final Set<String> ADDING = Set.of("task.add", "task.check");
  private static final String ON = "on";
  private static final String LABELS = "labels";

  private final NodeHost agent;

  public TaskRouting(NodeHost agent) {
    this.agent = agent;
  }

  /** Refuses a new task of a node that was removed from its swarm. */
  public Optional<ApiAnswer> refusal(String call) {
    AgentNode node = agent.node();
    if (ADDING.contains(call) && node.closed().isPresent() && node.authority().hasLeft()) {
      return Optional.of(
          ApiAnswer.error(
              Exit.DENIED,
              "this node was removed from the swarm, so no machine runs its new tasks",
              "join again with a new invitation: echofield join CODE"));
    }
    return Optional.empty();
  }

  /** Returns the arguments, changed if the task has to wait for its node. */
  public Map<String, Object> resolved(String call, Map<String, Object> arguments) {
    Optional<String> on =
        ADDING.contains(call)
            ? Optional.ofNullable(arguments.get(ON))
                .map(typed -> typed.toString().toLowerCase(Locale.ROOT))
            : Optional.empty();
    if (on.isEmpty() || !expected().contains(on.get()) || known(on.get())) {
      return arguments;
    }
    Map<String, Object> waiting = new LinkedHashMap<>(arguments);
    waiting.remove(ON);
    Map<String, Object> labels = new TreeMap<>();
    if (arguments.get(LABELS) instanceof Map<?, ?> given) {
      given.forEach((name, value) -> labels.put(String.valueOf(name), value));
    }
    labels.put(Settings.NODE_LABEL, on.get());
    waiting.put(LABELS, labels);
    return waiting;
  }

  private Set<String> expected() {
    AgentNode node = agent.node();
    Set<String> names = new TreeSet<>();
    node.settings().peers().forEach(peer -> names.add(peer.text()));
    node.admissions().invitations().open(System.currentTimeMillis()).stream()
        .map(Invitation::node)
        .flatMap(Optional::stream)
        .map(NodeId::text)
        .forEach(names::add);
    return names;
  }

  private boolean known(String name) {
    return agent.node().driver().query(node -> known(node, name)).join();
  }

  private static boolean known(SwarmNode node, String name) {
    boolean member =
        node.roster().members().stream().anyMatch(each -> each.name().text().equals(name));
    return member || node.board().peers().stream().map(Peer::name).anyMatch(name::equals);
  }
}
