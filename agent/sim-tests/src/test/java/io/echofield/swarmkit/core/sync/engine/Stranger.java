package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.tree.FingerprintTree;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.HeadsIndex;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.testkit.Messages;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A scripted member: it has the swarm's key and sends one node the messages of a test. */
final class Stranger {
  /** More logs than any HEAD names. */
  static final long MANY_LOGS = 1_000;

  private final VirtualNode peer;
  private final VirtualCell cell;
  private final NodeId name;
  private final Author author;
  private long counter;

  Stranger(VirtualNode peer, VirtualCell cell, String name) {
    this.peer = peer;
    this.cell = cell;
    this.name = new NodeId(name);
    this.author = ToyKeys.of(name).author();
  }

  /** Returns so many reachable members that hold what the node holds. */
  static List<Stranger> heard(VirtualNode peer, VirtualCell cell, int count) {
    List<Stranger> heard =
        IntStream.range(0, count).mapToObj(i -> new Stranger(peer, cell, "stranger-" + i)).toList();
    heard.forEach(Stranger::agrees);
    return heard;
  }

  Author author() {
    return author;
  }

  /** Returns a newer stamp than all before. */
  Message.Stamp next() {
    return new Message.Stamp(1, ++counter);
  }

  /** Sends a live message. */
  void says(Channel channel, Message message) {
    says(channel, message, false);
  }

  /** Delivers a retained message. */
  void said(Channel channel, Message message) {
    says(channel, message, true);
  }

  private void says(Channel channel, Message message, boolean retained) {
    Bytes frame = peer.swarm().frames(author).encode(message, Optional.empty());
    peer.receive(cell, channel, name, retained, frame);
  }

  void brings(List<Entry> entries) {
    says(Channel.DELTA, new Message.Entries(entries));
  }

  void asks(Message.Want.LogRange... ranges) {
    says(Channel.SYNC, new Message.Want(next(), List.of(ranges), List.of(), List.of()));
  }

  void describes(Message.Ranges.Space space, List<Message.Ranges.Range> ranges) {
    Message.Stamp stamp = next();
    says(Channel.SYNC, new Message.Ranges(space, stamp, stamp.counter(), ranges));
  }

  /** Sends a beacon that equals the node's digests. */
  void agrees() {
    says(Channel.BEACON, beacon(true, true, false));
  }

  /** Sends a beacon that differs, with many logs. */
  void differs() {
    says(Channel.BEACON, beacon(false, false, false));
  }

  /** Returns a beacon; where it differs from the node's digests, it has many logs. */
  Message.Beacon beacon(boolean sameLive, boolean sameHeads, boolean liveOnly) {
    long logs = new HeadsIndex(peer.author(), peer.core().ledger()).tree().count();
    return beacon(sameLive, sameHeads, liveOnly, sameHeads ? logs : MANY_LOGS);
  }

  /** Returns the same with this number of logs. */
  Message.Beacon beacon(boolean sameLive, boolean sameHeads, boolean liveOnly, long logs) {
    Message.Stamp stamp = next();
    LiveDigest live = peer.core().ledger().live();
    FingerprintTree heads = new HeadsIndex(peer.author(), peer.core().ledger()).tree();
    return Messages.beacon(
        stamp,
        new Digests(
            new Digests.Digest(
                live.count(),
                fingerprint(
                        Message.Ranges.Space.LIVE,
                        stamp,
                        new FingerprintTree.Summary(live.count(), live.sum()))
                    + (sameLive ? 0 : 1)),
            new Digests.Digest(
                logs,
                fingerprint(
                        Message.Ranges.Space.HEADS,
                        stamp,
                        new FingerprintTree.Summary(heads.count(), heads.sum()))
                    + (sameHeads ? 0 : 1))),
        1,
        0,
        liveOnly,
        List.of(),
        Optional.empty(),
        "",
        Bytes.EMPTY,
        false);
  }

  private long fingerprint(
      Message.Ranges.Space space, Message.Stamp stamp, FingerprintTree.Summary held) {
    return peer.swarm()
        .parts()
        .hash()
        .fingerprint(space.number(), stamp.counter(), held.sum(), held.count());
  }
}
