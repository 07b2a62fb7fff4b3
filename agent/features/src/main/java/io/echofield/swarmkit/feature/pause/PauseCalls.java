package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MachineChoice;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.alert.Announcement;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.setting.Wording;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Pauses and resumes the actions of this node, of other machines, or of all members of its swarm.
 */
final class PauseCalls {
  private final FeatureContext node;
  private final PauseTargets targets;
  private final Pauses pauses;

  PauseCalls(FeatureContext node, PauseTargets targets, Pauses pauses) {
    this.node = node;
    this.targets = targets;
    this.pauses = pauses;
  }

  /**
   * Pauses or resumes the swarm by a signed roster entry, which reaches all members over any link.
   */
  SwarmPaused setSwarmPaused(boolean paused, Arguments arguments) throws IOException {
    if (node.swarmTitle().isEmpty()) {
      throw new CallRefusal(
          Exit.FAILED,
          "the swarm of %s is open, so nobody can pause it for all nodes".formatted(node.name()),
          "run on each node: echofield " + (paused ? "agent pause" : "agent resume"));
    }
    Pause pause = parsePause(arguments);
    boolean before = isSwarmPaused();
    if (before != paused) {
      targets.pauseSwarm(paused);
    }
    pauses.clearSwarmPause();
    if (paused && pause.until().isPresent()) {
      pauses.saveSwarmPause(pause);
    }
    if (paused) {
      announce(Announcement.State.PAUSED_SWARM, pause);
    }
    return new SwarmPaused(
        paused,
        before != paused,
        pause.until().map(Instant::toString),
        Documents.unlessEmpty(pause.reason()));
  }

  private static void putPauseFields(Row document, Pause pause) {
    document
        .with("until", pause.until().map(Instant::toString))
        .withNonEmpty("reason", pause.reason());
  }

  private Pause parsePause(Arguments arguments) {
    Optional<Instant> until =
        arguments.optionalText("until").isPresent()
            ? Optional.of(arguments.time("until"))
            : Optional.empty();
    if (until.filter(end -> !end.isAfter(pauses.now())).isPresent()) {
      throw new IllegalArgumentException(until.get() + " has passed; give a later time");
    }
    String reason = arguments.optionalText("reason").orElse("").replaceAll("\\s+", " ").strip();
    return new Pause(until, reason);
  }

  private boolean isSwarmPaused() {
    return node.driver().query(n -> n.roster().isPaused()).join();
  }

  /**
   * Announces the pause and its reason to other nodes. The pause applies even if the ledger refuses
   * the entry.
   */
  private void announce(Announcement.State state, Pause pause) {
    Author self = node.driver().query(SwarmNode::self).join();
    long until = pause.until().map(Instant::toEpochMilli).orElse(0L);
    var _ = node.driver().command(AlertTasks.pause(self, state, until, pause.reason())).join();
  }

  /**
   * Pauses or resumes this node, or one check together with the rules that use its readings. The
   * pause is stored in a file, so it works without a running agent.
   */
  Map<String, Object> setNodePaused(String call, boolean paused, Arguments arguments)
      throws IOException {
    Optional<String> service = arguments.optionalText("service");
    MachineChoice choice = MachineChoice.of(arguments);
    if (!choice.isEmpty()
        && !(choice.isSingleName() && choice.names().contains(node.name().text()))) {
      Optional<Pause> pause = paused ? Optional.of(parsePause(arguments)) : Optional.empty();
      Row sent = Documents.of(call).with("paused", paused).with("service", service);
      pause.ifPresent(given -> putPauseFields(sent, given));
      return sent.with("machines", new PauseSender(node).send(choice, service, pause));
    }
    Optional<String> check = service.map(this::resolveCheck);
    Row document =
        Documents.of(call)
            .with("node", node.name().text())
            .with("paused", paused)
            .with("service", check);
    if (paused) {
      document.put("changed", pauses.find(check).isEmpty());
      Pause pause = parsePause(arguments);
      pauses.begin(check, pause);
      putPauseFields(document, pause);
      if (check.isEmpty()) {
        announce(Announcement.State.PAUSED, pause);
      }
    } else {
      boolean changed = pauses.end(check);
      for (Optional<String> one : checksResumedWith(check)) {
        changed |= pauses.end(one);
      }
      document.put("changed", changed);
    }
    var _ = node.driver().command(new Command.CheckNow()).join();
    // Report a swarm-wide pause, or the user would not know why a resumed node does nothing.
    return document.with("swarm_paused", isSwarmPaused());
  }

  /**
   * Carries out an operator's request.
   *
   * @throws CallRefusal if the request names an unknown check, or the pause was started locally
   */
  void apply(PauseRequest request) throws IOException {
    Optional<String> check = request.service().map(this::resolveCheck);
    Optional<Pause> pause = request.pause().filter(one -> !one.isExpired(pauses.now()));
    if (pauses.isLocal(check)) {
      throw new CallRefusal(
          Exit.DENIED,
          "it was paused on the machine itself, so the pause cannot be" + " changed remotely",
          "");
    } else if (pause.isPresent()) {
      pauses.beginRequested(check, pause.get());
      if (check.isEmpty()) {
        announce(Announcement.State.PAUSED, pause.get());
      }
    } else {
      boolean unused = pauses.end(check);
      for (Optional<String> one : checksResumedWith(check)) {
        unused = request.pause().isEmpty() && !pauses.isLocal(one) && pauses.end(one);
      }
    }
    var _ = node.driver().command(new Command.CheckNow()).join();
  }

  /** Returns the paused checks that resume with the whole node; none for a single check. */
  private List<Optional<String>> checksResumedWith(Optional<String> check) throws IOException {
    return check.isPresent()
        ? List.of()
        : pauses.checkPauses().keySet().stream().map(Optional::of).toList();
  }

  /** Returns the check with this name or of this service. */
  private String resolveCheck(String name) {
    Collection<String> known = new TreeSet<>();
    for (NamedCheck check : targets.checks()) {
      boolean matchesService =
          check.subject() instanceof LocalService local && local.service().equals(name);
      if (check.name().equals(name) || matchesService) {
        return check.name();
      }
      known.add(check.name());
    }
    throw new CallRefusal(
        Exit.FAILED,
        node.name() + " has no check for " + Wording.quote(name),
        known.isEmpty()
            ? "pause the whole node: echofield agent pause"
            : "available checks: " + String.join(", ", known));
  }
}
