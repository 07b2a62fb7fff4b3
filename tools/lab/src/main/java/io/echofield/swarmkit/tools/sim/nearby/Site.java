package io.echofield.swarmkit.tools.sim.nearby;

import io.echofield.swarmkit.app.links.Contact;
import io.echofield.swarmkit.app.nearby.HubAnnouncement;
import io.echofield.swarmkit.app.nearby.Membership;
import io.echofield.swarmkit.app.nearby.Neighbours;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Simulates local networks and the agent's {@code nearby} feature on them, using the real {@link
 * Neighbours} logic.
 */
final class Site {
  static final String NO_NETWORK = "";

  private final VirtualSwarm swarm;
  private final double announcementLoss;
  private final Consumer<String> violation;
  private final Map<VirtualNode, Machine> machines = new TreeMap<>();
  private int calls;

  private static final class Machine {
    final VirtualNode node;
    final VirtualCell hub;
    final Map<LinkName, HubConnection> connectionByLink = new TreeMap<>();
    String network = NO_NETWORK;
    Neighbours neighbours;
    List<Author> carriedMembers = List.of();
    Optional<HubAnnouncement> announcement = Optional.empty();
    long announcedMillis;
    boolean wasCalled;

    Machine(VirtualNode node, VirtualCell hub) {
      this.node = node;
      this.hub = hub;
    }
  }

  private record HubConnection(Machine hub, Bytes membership) {}

  Site(VirtualSwarm swarm, double announcementLoss, Consumer<String> violation) {
    this.swarm = swarm;
    this.announcementLoss = announcementLoss;
    this.violation = violation;
  }

  /** Connects a machine to a network, or with {@link #NO_NETWORK} to none. */
  void move(VirtualNode node, String network) {
    machine(node).network = network;
    connect();
  }

  private Machine machine(VirtualNode node) {
    return machines.computeIfAbsent(
        node,
        any -> {
          VirtualCell hub = swarm.cell("hub-" + node.number());
          hub.publishesWills = true;
          hub.http = true;
          hub.unmetered = true;
          return new Machine(node, hub);
        });
  }

  private Machine machine(Author member) {
    return machines.values().stream()
        .filter(one -> one.node.author().equals(member))
        .findFirst()
        .orElseThrow();
  }

  void start(VirtualNode node) {
    Machine machine = machine(node);
    node.start();
    machine.neighbours =
        new Neighbours(
            new Contact(link -> !link.text().startsWith("hub-")),
            node.metered,
            machine.carriedMembers,
            (member, taken) -> machine(member).hub.name(),
            swarm.nowMillis());
    long process = node.startsAndStops();
    swarm.schedule(swarm.random().nextLong(Neighbours.POLL_MILLIS), () -> tick(machine, process));
  }

  void crash(VirtualNode node) {
    Machine machine = machine(node);
    node.crash();
    machine.connectionByLink.values().forEach(call -> node.detach(call.hub().hub));
    machine.connectionByLink.clear();
    close(machine);
    connect();
  }

  private void close(Machine machine) {
    if (machine.announcement.isPresent()) {
      machine.announcement = Optional.empty();
      machine.node.detach(machine.hub);
      machine.hub.clearRetained();
    }
  }

  /** Returns the number of connections to hubs that were started so far. */
  int calls() {
    return calls;
  }

  boolean wasCalled(VirtualNode node) {
    return machine(node).wasCalled;
  }

  /** Returns the current number of connections to hubs, plus the number of open hubs. */
  int links() {
    return machines.values().stream()
        .mapToInt(one -> one.connectionByLink.size() + (one.announcement.isPresent() ? 1 : 0))
        .sum();
  }

  private void tick(Machine machine, long process) {
    VirtualNode node = machine.node;
    if (node.startsAndStops() != process) {
      return;
    }
    Neighbours.Step step = machine.neighbours.poll(node.core(), false, swarm.nowMillis());
    if (!step.carriedMembers().isEmpty() || !machine.carriedMembers.isEmpty() || step.hubOpen()) {
      node.relayReportsOf(step.carriedMembers());
    }
    machine.carriedMembers = step.carriedMembers();
    step.linksToClose()
        .forEach(link -> node.detach(machine.connectionByLink.remove(link).hub().hub));
    step.linksToOpen().forEach(call -> startCall(machine, call));
    if (step.reintroduce()) {
      for (VirtualCell cell : node.cells().stream().filter(one -> one.connected(node)).toList()) {
        node.cut(cell);
        node.heal(cell);
      }
    }
    if (machine.connectionByLink.size() > Neighbours.CONNECTIONS_MAX) {
      violation.accept(
          node
              + " has "
              + machine.connectionByLink.size()
              + " hub connections, which exceeds the limit");
    }
    for (HubConnection call : machine.connectionByLink.values()) {
      if (node.core().roster().member(call.hub().node.author()).isEmpty()) {
        violation.accept(
            node + " is connected to " + call.hub().node + ", which is not in its roster");
      }
    }
    if (step.hubOpen()) {
      announce(machine, step);
    } else {
      close(machine);
    }
    connect(machine);
    swarm.schedule(Neighbours.POLL_MILLIS, () -> tick(machine, process));
  }

  private void startCall(Machine machine, Neighbours.Connection call) {
    calls++;
    Machine hub = machine(call.hub().member());
    hub.wasCalled = true;
    machine.connectionByLink.put(
        call.link(), new HubConnection(hub, Membership.of(machine.node.core())));
    machine.node.attach(hub.hub);
  }

  private void announce(Machine machine, Neighbours.Step step) {
    VirtualNode node = machine.node;
    if (machine.announcement.isEmpty()) {
      node.attach(machine.hub);
    }
    HubAnnouncement notice =
        new HubAnnouncement(
            node.author(),
            node.core().roster().version(),
            1,
            0,
            Bytes.EMPTY,
            step.linked(),
            step.reachesOperator());
    long now = swarm.nowMillis();
    if (machine.announcement.equals(Optional.of(notice))
        && now - machine.announcedMillis < Neighbours.ANNOUNCE_INTERVAL_MILLIS) {
      return;
    }
    machine.announcement = Optional.of(notice);
    machine.announcedMillis = now;
    for (Machine other : machines.values()) {
      if (areNear(machine, other)
          && swarm.random().nextDouble() >= announcementLoss
          && other.node.core().roster().member(node.author()).isPresent()) {
        other.neighbours.onAnnouncement(
            notice, new Neighbours.HubAddress(machine.network, node.toString()), now);
      }
    }
  }

  private static boolean areNear(Machine one, Machine other) {
    return !one.node.equals(other.node)
        && one.node.isRunning()
        && other.node.isRunning()
        && !one.network.equals(NO_NETWORK)
        && one.network.equals(other.network);
  }

  private void connect() {
    machines.values().forEach(this::connect);
  }

  /**
   * Updates which of a machine's connections work. Its own hub link is up only while a peer is
   * connected.
   */
  private void connect(Machine machine) {
    for (HubConnection call : machine.connectionByLink.values()) {
      Machine hub = call.hub();
      boolean works =
          areNear(machine, hub)
              && hub.announcement.isPresent()
              && admits(hub, machine, call.membership());
      if (works) {
        hub.node.heal(hub.hub);
        machine.node.heal(hub.hub);
      } else {
        machine.node.cut(hub.hub);
      }
    }
    if (machine.announcement.isPresent() && machine.hub.connected().size() == 1) {
      machine.node.cut(machine.hub);
    }
  }

  private boolean admits(Machine hub, Machine caller, Bytes membership) {
    RosterState roster = hub.node.core().roster();
    Author author = caller.node.author();
    return !roster.revoked().containsKey(author)
        && (roster.member(author).isPresent()
            || Membership.enrols(
                membership,
                caller.node.keys().publicKey(),
                swarm.parts().hash(),
                swarm.parts().authority().publicKey()));
  }
}
