package io.echofield.swarmkit.lab.swarm;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.wire.FrameWire;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * A simulated attacker that knows the swarm key but is not a member. It sends junk, replays, forged
 * and false messages, and entries of another swarm.
 *
 * <p>The attacker's key is not in any roster. It receives all traffic and colludes with one member.
 * Not thread-safe.
 */
public final class OutsideAttacker implements SwarmWatcher {
  private static final int RECEIVED_MAX = 64;
  private static final int SEQ_MAX = 12;
  private static final long HYBRID_MILLIS_SPREAD = 7_200_000;

  private final VirtualSwarm swarm;
  private final SplittableRandom random;
  private final Signer key;
  private final SwarmParts otherSwarm;
  private final MessageForger forger;
  private final InsideAttacker insider;
  private final List<Received> received = new ArrayList<>();
  private final List<TaskId> tasks = new ArrayList<>();
  private final SortedSet<Bytes> foreignEntries = new TreeSet<>();
  private long receivedTotal;

  private record Received(NodeId writer, Channel channel, int slot, Bytes frame) {}

  public OutsideAttacker(VirtualSwarm swarm, long seed) {
    this.swarm = swarm;
    this.random = new SplittableRandom(seed);
    this.forger = new MessageForger(random);
    this.key = swarm.settings().keys().key("hostile");
    Signer member = swarm.settings().keys().key("insider");
    swarm.admit(member);
    this.insider = new InsideAttacker(swarm.parts().codec(), member, random);
    this.otherSwarm = new SwarmParts(swarm.settings().keys(), "some other swarm");
  }

  /** Returns the canonical bytes of all entries from another swarm that this attacker has sent. */
  public SortedSet<Bytes> foreign() {
    return Collections.unmodifiableSortedSet(foreignEntries);
  }

  @Override
  public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    Received one = new Received(node.id(), channel, slot, frame);
    receivedTotal++;
    if (received.size() < RECEIVED_MAX) {
      received.add(one);
    } else if (random.nextLong(receivedTotal) < RECEIVED_MAX) {
      received.set(random.nextInt(RECEIVED_MAX), one);
    }
  }

  @Override
  public void onTaskAccepted(VirtualNode node, TaskId task) {
    if (tasks.size() < RECEIVED_MAX) {
      tasks.add(task);
    }
  }

  /** Sends random bytes, or a frame with one byte changed. */
  public void sendJunk(VirtualCell cell) {
    byte[] bytes = new byte[1 + random.nextInt(300)];
    random.nextBytes(bytes);
    if (!received.isEmpty() && random.nextBoolean()) {
      bytes = anyReceived().frame().toArray();
      bytes[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
    }
    publish(cell, anyNode().id(), anyChannel(), Bytes.copyOf(bytes));
  }

  /** Replays an earlier frame on its original topic. */
  public void replay(VirtualCell cell) {
    if (!received.isEmpty()) {
      Received old = anyReceived();
      cell.publishExternal(old.writer(), old.channel(), old.slot(), old.frame());
    }
  }

  /** Sends a message in a member's name, unsigned or signed with the wrong key. */
  public void forge(VirtualCell cell) {
    VirtualNode victim = anyNode();
    Author author = random.nextInt(5) == 0 ? swarm.parts().authority().author() : victim.author();
    int epoch =
        victim.isRunning() && random.nextBoolean() ? (int) victim.core().epoch() : random.nextInt();
    LogId log = new LogId(author, epoch);
    Entry entry = forgeEntry(log, victim);
    FrameCodec codec = swarm.frames(victim.author());
    if (random.nextInt(4) == 0) {
      Message.Stamp stamp = new Message.Stamp(1 + random.nextInt(1_000), random.nextInt(1_000));
      Bytes frame = codec.encode(beacon(stamp), Optional.of(impersonate(victim.author())));
      publish(cell, victim.id(), Channel.BEACON, frame);
    } else {
      Bytes frame = codec.encode(new Message.Entries(List.of(entry)), Optional.empty());
      publish(cell, victim.id(), Channel.DELTA, frame);
    }
  }

  /**
   * Sends an entry that a member wrote in another swarm, in either its original frame or a new
   * frame.
   */
  public void foreign(VirtualCell cell) {
    VirtualNode victim = anyNode();
    LogId log = new LogId(victim.author(), random.nextInt());
    Body body =
        random.nextBoolean()
            ? insider.create(victim.author())
            : new Body.Cancel(0, "because of another swarm");
    Bytes task = body instanceof Body.Create ? Bytes.EMPTY : anyTask().bytes();
    Entry entry =
        otherSwarm
            .codec()
            .compose(
                new Draft(log, 1 + random.nextInt(SEQ_MAX), 0, task, time(), body), victim.keys());
    foreignEntries.add(entry.canonical());
    Message message = new Message.Entries(List.of(entry));
    FrameCodec codec =
        random.nextBoolean()
            ? swarm.frames(victim.author())
            : new FrameWire(
                otherSwarm.hash(),
                Bytes.copyOf("key of another swarm, 32 bytes!!".getBytes(US_ASCII)),
                victim.author(),
                otherSwarm.codec());
    publish(cell, victim.id(), Channel.DELTA, codec.encode(message, Optional.empty()));
  }

  /** Sends a well-formed but false message in a member's name. */
  public void sendFalseMessage(VirtualCell cell) {
    VirtualNode victim = anyNode();
    if (!victim.isRunning()) {
      return;
    }
    Message lie = forger.forgeFor(victim);
    Bytes frame = swarm.frames(victim.author()).encode(lie, Optional.empty());
    publish(cell, victim.id(), lie instanceof Message.Frag ? Channel.DELTA : Channel.SYNC, frame);
  }

  /** Sends an entry that its author, a member, may not write. */
  public void sendUnauthorisedEntry(VirtualCell cell) {
    VirtualNode any = anyNode();
    Entry entry = insider.next(anyTask(), any.author(), time());
    Message message = new Message.Entries(List.of(entry));
    Bytes frame = swarm.frames(any.author()).encode(message, Optional.empty());
    publish(cell, any.id(), Channel.DELTA, frame);
  }

  /** Reports that a node vanished, whether true or not. */
  public void sendWill(VirtualCell cell) {
    VirtualNode victim = anyNode();
    long session = victim.isRunning() ? victim.core().session() : 1;
    cell.publishWill(victim, Math.max(1, session + random.nextInt(-1, 2)));
  }

  private Entry forgeEntry(LogId log, VirtualNode victim) {
    Bytes task = anyTask().bytes();
    Body body =
        switch (random.nextInt(6)) {
          case 0, 1 -> insider.create(victim.author());
          case 2 -> new Body.Cancel(random.nextInt(3), "forged");
          case 3 -> new Body.Reopen(1 + random.nextInt(3));
          case 4 -> new Body.Life(0, 1 + random.nextInt(3), Phase.DONE, "forged");
          default ->
              new Body.RosterItem(2, 1, new Body.RosterItem.Revoke(victim.author(), List.of()));
        };
    Bytes reference =
        switch (body) {
          case Body.Create _, Body.EpochStart _ -> Bytes.EMPTY;
          case Body.RosterItem _ -> TaskId.ROSTER.bytes();
          case Body.Life _ -> task.slice(0, 8);
          case Body.Edit _,
              Body.Cancel _,
              Body.Reopen _,
              Body.Approve _,
              Body.Note _,
              Body.Result _ ->
              task;
        };
    Draft draft = new Draft(log, 1 + random.nextInt(SEQ_MAX), 0, reference, time(), body);
    return swarm.parts().codec().compose(draft, impersonate(log.author()));
  }

  private static Message beacon(Message.Stamp stamp) {
    return new Message.Beacon(
        stamp,
        Digests.NONE,
        0,
        0,
        false,
        List.of(),
        Optional.empty(),
        "",
        Bytes.EMPTY,
        false,
        "",
        List.of(),
        Optional.empty(),
        Message.Beacon.LinkUsage.NONE);
  }

  /** Returns a signer that uses this key in the victim's name. */
  private Signer impersonate(Author victim) {
    return new Signer() {
      @Override
      public Author author() {
        return victim;
      }

      @Override
      public Bytes publicKey() {
        return key.publicKey();
      }

      @Override
      public Bytes sign(Bytes message) {
        return key.sign(message);
      }
    };
  }

  private void publish(VirtualCell cell, NodeId writer, Channel channel, Bytes frame) {
    cell.publishExternal(writer, channel, 0, frame);
  }

  private HybridTime time() {
    return HybridTime.ofWall(
        VirtualSwarm.WALL_START_MILLIS + random.nextLong(HYBRID_MILLIS_SPREAD));
  }

  private TaskId anyTask() {
    return tasks.isEmpty()
        ? new TaskId(Bytes.ofHex("00112233445566778899aabbccddeeff"))
        : tasks.get(random.nextInt(tasks.size()));
  }

  private VirtualNode anyNode() {
    return swarm.nodes().get(random.nextInt(swarm.nodes().size()));
  }

  private Channel anyChannel() {
    Channel[] all = Channel.values();
    return all[random.nextInt(all.length)];
  }

  private Received anyReceived() {
    return received.get(random.nextInt(received.size()));
  }
}
