package io.echofield.swarmkit.guard;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.fixtures.TestGates;
import io.echofield.swarmkit.lab.swarm.NodePartsBuilder;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.FromMembers;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.SafetyGate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Three honest nodes with the shipping rules, and the keys of a fourth member that does not follow
 * them. The test speaks for that member: its own process does not run.
 */
final class GuardedSwarm implements SwarmWatcher {
  static final long MINUTE = 60_000;
  static final String REPAIR = "clean-own-temp";
  static final String HARMLESS = "notify";

  /** Shared, because its keys remember their signatures, and all tests begin alike. */
  private static final VirtualSettings SETTINGS = VirtualSettings.withRealKeys(1);

  final VirtualSwarm swarm = new VirtualSwarm(SETTINGS);
  final VirtualCell cell = swarm.cell("lan");
  final VirtualNode operator = swarm.node("operator", cell);
  final VirtualNode target = swarm.node("target", cell);
  final VirtualNode third = swarm.node("third", cell);
  final List<VirtualNode> honest = List.of(operator, target, third);

  /** All frames that honest nodes sent, oldest first. */
  final List<Sent> heard = new ArrayList<>();

  private final VirtualNode member = swarm.node("member", cell);
  private final LogId log = new LogId(member.author(), 99);
  private long seq;
  private long salt;

  record Sent(VirtualNode node, Channel channel, Bytes frame) {}

  GuardedSwarm() {
    swarm.watch(this);
    swarm.tamper(new ShippingRules());
    swarm.startAll();
    swarm.run(MINUTE);
    member.crash();
  }

  @Override
  public void onSend(VirtualNode node, VirtualCell on, Channel channel, int slot, Bytes frame) {
    heard.add(new Sent(node, channel, frame));
  }

  /** The rules of an agent that acts on its own and lets members cause harmless actions. */
  private static final class ShippingRules implements Tamper {
    @Override
    public NodeParts parts(VirtualNode node, NodeParts parts) {
      SafetyGate gate =
          TestGates.gate(
              new ActionCatalog(ActionCatalog.builtIn("/data/tmp")),
              TestGates.NO_DRY_RUNS,
              () -> TestGates.situation(RemedyMode.AUTO, FromMembers.HARMLESS, false));
      return new NodePartsBuilder(parts).gate(gate).build();
    }
  }

  Signer key() {
    return member.keys();
  }

  /** The next entry in the member's own log, about a task or none. */
  Entry own(Bytes task, Body body) {
    return entry(log, ++seq, task, HybridTime.ofWall(wall()), body, key());
  }

  /** An entry in another author's name, with the member's signature. */
  Entry inNameOf(VirtualNode victim, long at, Bytes task, Body body) {
    LogId theirs = new LogId(victim.author(), (int) victim.core().epoch());
    return entry(theirs, at, task, HybridTime.ofWall(wall()), body, signingAs(victim.author()));
  }

  Entry entry(LogId of, long at, Bytes task, HybridTime time, Body body, Signer signer) {
    return swarm.parts().codec().compose(new Draft(of, at, 0, task, time, body), signer);
  }

  Signer signingAs(Author victim) {
    return new Signer() {
      @Override
      public Author author() {
        return victim;
      }

      @Override
      public Bytes publicKey() {
        return key().publicKey();
      }

      @Override
      public Bytes sign(Bytes message) {
        return key().sign(message);
      }
    };
  }

  Body.Create create(String action, Optional<VirtualNode> on) {
    TreeMap<String, String> parameters = new TreeMap<>();
    if (action.equals(HARMLESS)) {
      parameters.put("text", "hello");
    }
    return new Body.Create(
        Bytes.ofHex(Texts.format("%032x", ++salt)),
        new ActionName(action),
        on.map(VirtualNode::author),
        0,
        Spec.of(parameters),
        false,
        List.of(),
        Bytes.EMPTY);
  }

  void say(Entry... entries) {
    say(new Message.Entries(List.of(entries)));
  }

  /** To a node that has no connection. */
  void tell(VirtualNode node, Entry entry) {
    Message message = new Message.Entries(List.of(entry));
    Bytes frame = swarm.frames(key().author()).encode(message, Optional.empty());
    node.receive(cell, Channel.DELTA, member.id(), false, frame);
  }

  /** Under the member's own name. */
  void say(Message message) {
    sayAs(key().author(), message, false);
  }

  /** Every member has the key of the frames, so it can name any sender; it signs as itself. */
  void sayAs(Author sender, Message message, boolean signed) {
    Bytes frame =
        swarm
            .frames(sender)
            .encode(message, signed ? Optional.of(signingAs(sender)) : Optional.empty());
    cell.publishExternal(member.id(), Channel.DELTA, 0, frame);
  }

  void run(long millis) {
    swarm.run(millis);
  }

  long wall() {
    return VirtualSwarm.WALL_START_MILLIS + swarm.nowMillis();
  }

  long runs(TaskId task) {
    return honest.stream()
        .flatMap(node -> node.executedJobs.stream())
        .map(Job.RunAction::task)
        .filter(task::equals)
        .count();
  }

  TaskView view(VirtualNode node, TaskId task) {
    return node.task(task).orElseThrow();
  }
}
