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
 * The local networks of a simulation, and what an agent with the consent {@code nearby} adds to the
 * core on them. The decisions are the agent's own {@link Neighbours}.
 */
final class Site {
  static final String ROAD = "";

  private final VirtualSwarm swarm;
  private final double noticeLoss;
  private final Consumer<String> violation;
  private final Map<VirtualNode, Machine> machines = new TreeMap<>();
  private int calls;

  private static final class Machine {
    final VirtualNode node;
    final VirtualCell hub;
    final Map<LinkName, Called> called = new TreeMap<>();
    String network = ROAD;
    Neighbours neighbours;
    List<Author> carried = List.of();
    Optional<HubAnnouncement> announced = Optional.empty();
    long announcedMillis;
    boolean wasCalled;

    Machine(VirtualNode node, VirtualCell hub) {
      this.node = node;
      this.hub = hub;
    }
  }

  private record Called(Machine hub, Bytes membership) {}

  Site(VirtualSwarm swarm, double noticeLoss, Consumer<String> violation) {
    this.swarm = swarm;
    this.noticeLoss = noticeLoss;
    this.violation = violation;
  }

  /** Connects a machine to a network, or with {@link #ROAD} to none. */
  void move(VirtualNode node, String network) {
    machine(node).network = network;
    connect();
  }

  private Machine machine(VirtualNode node) {
    return machines.computeIfAbsent(
        node,
        any -> {
          VirtualCell hub = swarm.cell("hub-" + node.number());
          hub.wills = true;
          hub.http = true;
          hub.free = true;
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
            machine.carried,
            (member, taken) -> machine(member).hub.name(),
            swarm.nowMillis());
    long process = node.startsAndStops();
    swarm.plan(swarm.random().nextLong(Neighbours.POLL_MILLIS), () -> look(machine, process));
  }

  void crash(VirtualNode node) {
    Machine machine = machine(node);
    node.crash();
    machine.called.values().forEach(call -> node.detach(call.hub().hub));
    machine.called.clear();
    close(machine);
    connect();
  }

  private void close(Machine machine) {
    if (machine.announced.isPresent()) {
      machine.announced = Optional.empty();
      machine.node.detach(machine.hub);
      machine.hub.wipe();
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
        .mapToInt(one -> one.called.size() + (one.announced.isPresent() ? 1 : 0))
        .sum();
  }

  private void look(Machine machine, long process) {
    VirtualNode node = machine.node;
    if (node.startsAndStops() != process) {
      return;
    }
    Neighbours.Step step = machine.neighbours.poll(node.core(), false, swarm.nowMillis());
    if (!step.carriedMembers().isEmpty() || !machine.carried.isEmpty() || step.hubOpen()) {
      node.carry(step.carriedMembers());
    }
    machine.carried = step.carriedMembers();
    step.linksToClose().forEach(link -> node.detach(machine.called.remove(link).hub().hub));
    step.linksToOpen().forEach(call -> begin(machine, call));
    if (step.reintroduce()) {
      for (VirtualCell cell : node.cells().stream().filter(one -> one.connected(node)).toList()) {
        node.cut(cell);
        node.heal(cell);
      }
    }
    if (machine.called.size() > Neighbours.CONNECTIONS_MAX) {
      violation.accept(node + " has " + machine.called.size() + " calls");
    }
    for (Called call : machine.called.values()) {
      if (node.core().roster().member(call.hub().node.author()).isEmpty()) {
        violation.accept(node + " calls " + call.hub().node + ", which it knows to be no member");
      }
    }
    if (step.hubOpen()) {
      announce(machine, step);
    } else {
      close(machine);
    }
    connect(machine);
    swarm.plan(Neighbours.POLL_MILLIS, () -> look(machine, process));
  }

  private void begin(Machine machine, Neighbours.Connection call) {
    calls++;
    Machine hub = machine(call.hub().member());
    hub.wasCalled = true;
    machine.called.put(call.link(), new Called(hub, Membership.of(machine.node.core())));
    machine.node.attach(hub.hub);
  }

  private void announce(Machine machine, Neighbours.Step step) {
    VirtualNode node = machine.node;
    if (machine.announced.isEmpty()) {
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
    if (machine.announced.equals(Optional.of(notice))
        && now - machine.announcedMillis < Neighbours.ANNOUNCE_INTERVAL_MILLIS) {
      return;
    }
    machine.announced = Optional.of(notice);
    machine.announcedMillis = now;
    for (Machine other : machines.values()) {
      if (areNear(machine, other)
          && swarm.random().nextDouble() >= noticeLoss
          && other.node.core().roster().member(node.author()).isPresent()) {
        other.neighbours.onAnnouncement(
            notice, new Neighbours.HubAddress(machine.network, node.toString()), now);
      }
    }
  }

  private static boolean areNear(Machine one, Machine other) {
    return !one.node.equals(other.node)
        && one.node.running()
        && other.node.running()
        && !one.network.equals(ROAD)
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
    for (Called call : machine.called.values()) {
      Machine hub = call.hub();
      boolean works =
          areNear(machine, hub)
              && hub.announced.isPresent()
              && admits(hub, machine, call.membership());
      if (works) {
        hub.node.heal(hub.hub);
        machine.node.heal(hub.hub);
      } else {
        machine.node.cut(hub.hub);
      }
    }
    if (machine.announced.isPresent() && machine.hub.connected().size() == 1) {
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
