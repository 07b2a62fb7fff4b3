package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.alarm.AlarmTasks;
import io.echofield.swarmkit.core.alarm.Announcement;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.setting.Wording;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Pauses and resumes the actions of this node, or of all members of its swarm. */
public final class PauseCalls {

  private final NodeHost agent;

  public PauseCalls(NodeHost agent) {
    this.agent = agent;
  }

  /**
   * Pauses or resumes the swarm by a signed roster entry, which reaches all members over any link.
   */
  public Map<String, Object> ofSwarm(String call, boolean paused, Arguments arguments)
      throws AgentException, KeyException, IOException {
    AgentNode node = agent.node();
    if (node.closed().isEmpty()) {
      throw new AgentException(
          Exit.FAILED,
          "the swarm of %s is open, so nobody can pause it for all nodes"
              .formatted(node.settings().nodeId()),
          "type on each node: echofield " + (paused ? "agent pause" : "agent resume"));
    }
    Pauses pauses = pauses(node);
    Pause pause = pause(arguments, pauses);
    boolean before = isPaused(node);
    if (before != paused) {
      long unused = node.authority().pause(paused);
    }
    pauses.endOfSwarm();
    if (paused && pause.until().isPresent()) {
      pauses.beginOfSwarm(pause);
    }
    if (paused) {
      announce(node, Announcement.State.PAUSED_SWARM, pause);
    }
    Row document = Documents.of(call).with("paused", paused).with("changed", before != paused);
    put(document, pause);
    return document;
  }

  private static Pauses pauses(AgentNode node) {
    return new Pauses(node.settings().dataDir());
  }

  private static void put(Row document, Pause pause) {
    document.with("until", pause.until().map(Instant::toString)).withSaid("reason", pause.reason());
  }

  private static Pause pause(Arguments arguments, Pauses pauses) {
    Optional<Instant> until = arguments.optionalText("until").map(given -> arguments.time("until"));
    if (until.filter(end -> !end.isAfter(pauses.now())).isPresent()) {
      throw new IllegalArgumentException(until.get() + " has passed; give a later time");
    }
    String reason = arguments.optionalText("reason").orElse("").replaceAll("\\s+", " ").strip();
    return new Pause(until, reason);
  }

  private static boolean isPaused(AgentNode node) {
    return node.driver().query(n -> n.roster().paused()).join();
  }

  /** Tells the other nodes why, as far as the ledger takes it: the pause itself does not wait. */
  private static void announce(AgentNode node, Announcement.State state, Pause pause) {
    Author self = node.driver().query(SwarmNode::self).join();
    long until = pause.until().map(Instant::toEpochMilli).orElse(0L);
    Reply.Result unused =
        node.driver().command(AlarmTasks.pause(self, state, until, pause.reason())).join();
  }

  /**
   * Pauses or resumes this node, or one check of it with the rules that use its readings, by a file
   * that needs no agent.
   */
  public Map<String, Object> ofNode(String call, boolean paused, Arguments arguments)
      throws AgentException, IOException {
    AgentNode node = agent.node();
    Pauses pauses = pauses(node);
    Optional<String> service = arguments.optionalText("service");
    Row document =
        Documents.of(call).with("node", node.settings().nodeId().text()).with("paused", paused);
    if (service.isPresent()) {
      String check = check(node, service.get());
      document.put("service", check);
      document.put("changed", paused ? pauses.of(check).isEmpty() : pauses.end(check));
      if (paused) {
        Pause pause = pause(arguments, pauses);
        pauses.begin(check, pause);
        put(document, pause);
      }
    } else if (paused) {
      document.put("changed", pauses.ofNode().isEmpty());
      Pause pause = pause(arguments, pauses);
      pauses.begin(pause);
      put(document, pause);
      announce(node, Announcement.State.PAUSED, pause);
    } else {
      boolean changed = pauses.end();
      for (String check : pauses.ofChecks().keySet()) {
        changed |= pauses.end(check);
      }
      document.put("changed", changed);
    }
    Reply.Result unused = node.driver().command(new Command.CheckNow()).join();
    // Otherwise a resumed node would do nothing, and nobody would know why.
    return document.with("swarm_paused", isPaused(node));
  }

  /** Returns the check with this name or of this service. */
  private static String check(AgentNode node, String typed) throws AgentException {
    Collection<String> known = new TreeSet<>();
    for (NamedCheck check : node.settings().checks().named()) {
      boolean isMeant =
          check.subject() instanceof LocalService local && local.service().equals(typed);
      if (check.name().equals(typed) || isMeant) {
        return check.name();
      }
      known.add(check.name());
    }
    throw new AgentException(
        Exit.FAILED,
        node.settings().nodeId() + " has no check of " + Wording.shown(typed),
        known.isEmpty()
            ? "pause the whole node: echofield agent pause"
            : "there are " + String.join(", ", known));
  }
}
