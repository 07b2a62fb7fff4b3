package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.Proofs;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.NodePartsBuilder;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Two real nodes on one virtual link without retained messages, with a record of every frame.
 *
 * <p>They compress as agents do, so the byte counts are those of this machine's zlib.
 *
 * <p>One node can be restored to an older store. It then lacks entries that the other considers
 * delivered, so only reconciliation can supply them, not the outbox.
 */
final class SyncPair {
  /** Limits of a LAN transport without retained messages. */
  static final LinkLimits LAN = new LinkLimits(LinkLimits.LAN_FRAME_BYTES, false, 262_144);

  private static final int IMPORT_BATCH_SIZE = 4_096;
  private static final long MINUTE_MILLIS = 60_000;
  private static final long HOUR_MILLIS = 60 * MINUTE_MILLIS;
  private static final long DAY_MILLIS = 24 * HOUR_MILLIS;

  final VirtualSwarm swarm;
  final VirtualCell cell;

  /** The node that has all entries. */
  final VirtualNode completeNode;

  /** The node that lacks entries after a restore. */
  final VirtualNode laggingNode;

  final FrameLog log = new FrameLog();

  private List<List<Write>> backup = List.of();

  SyncPair(long seed, LinkLimits limits) {
    swarm = VirtualSwarm.closed(seed);
    swarm.tamper(new CompressionTamper());
    cell = swarm.cell("link", limits);
    completeNode = swarm.node("whole", cell);
    laggingNode = swarm.node("lacking", cell);
    swarm.watch(log);
  }

  /** Makes simulated nodes compress entries, as real agents do. */
  static final class CompressionTamper implements Tamper {
    @Override
    public NodeParts parts(VirtualNode node, NodeParts parts) {
      return new NodePartsBuilder(parts)
          .frameCodec(node.swarm().frames(node.author()).compressing())
          .build();
    }
  }

  EntryCodec codec() {
    return swarm.parts().codec();
  }

  /** Starts both nodes with these entries; each knows that the other stores them. */
  void startWith(List<Entry> common) {
    cell.stopBroker();
    completeNode.start();
    laggingNode.start();
    importAll(completeNode, common);
    importAll(laggingNode, common);
    cell.startBroker();
    settle();
  }

  private static void importAll(VirtualNode node, List<Entry> entries) {
    for (int from = 0; from < entries.size(); from += IMPORT_BATCH_SIZE) {
      int to = Math.min(entries.size(), from + IMPORT_BATCH_SIZE);
      node.importEntries(entries.subList(from, to));
    }
  }

  /** Adds members that never run but have written entries. Call before the start. */
  List<Signer> addOfflineMembers(int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> swarm.node("member-" + number).keys())
        .toList();
  }

  /**
   * Delivers these entries to both nodes, and then restores the lagging node to a backup without
   * them.
   */
  void restoreWithout(List<Entry> newEntries) {
    backup = laggingNode.backup();
    importAll(completeNode, newEntries);
    restoreAgain();
  }

  /** Restores the lagging node to the same backup again. */
  void restoreAgain() {
    settle();
    // Continue the session number, or the other node would ignore its messages as old.
    Write session = new Write.Counter(Write.Counter.Name.SESSION, laggingNode.core().session());
    List<List<Write>> older = new ArrayList<>(backup);
    older.add(List.of(session));
    laggingNode.crash();
    laggingNode.restore(older);
    log.clear();
    laggingNode.start();
  }

  /** Gives these entries to the complete node while its link is cut. */
  void cutAndWrite(List<Entry> newEntries) {
    completeNode.cut(cell);
    swarm.run(MINUTE_MILLIS);
    importAll(completeNode, newEntries);
    swarm.run(MINUTE_MILLIS);
  }

  /**
   * Like {@link #cutAndWrite(List)}, for entries of one log, and adds their author's head
   * signature.
   */
  void cutAndWrite(List<Entry> newEntries, Signer author) {
    cutAndWrite(newEntries);
    LogState state = completeNode.core().ledger().log(newEntries.getFirst().log());
    SwarmParts parts = swarm.parts();
    Proofs proofs =
        new Proofs(
            parts.hash(),
            completeNode.core().ledger(),
            parts.roster(author),
            parts.keys().verifier(),
            author);
    Bytes chain = proofs.chainAt(state.log(), state.maxSeq()).orElseThrow();
    Bytes signature = author.sign(parts.hash().headSignInput(state.log(), state.maxSeq(), chain));
    HeadSig proof = new HeadSig(state.log(), state.maxSeq(), chain, signature, Bytes.EMPTY);
    completeNode.command(new Command.ImportEntries(List.of(), List.of(proof)));
  }

  /** Runs until both nodes are equal and have no pending entries. */
  private void settle() {
    runUntil(() -> swarm.converged() && hasNoPending(completeNode) && hasNoPending(laggingNode));
    // Run long enough for each node to confirm the other's entries.
    swarm.run(cell.limits().radio() ? 2 * HOUR_MILLIS : MINUTE_MILLIS);
  }

  private boolean hasNoPending(VirtualNode node) {
    return node.link(cell).pending() == 0;
  }

  /** Prints the recorded frames if debugging is enabled; see {@link FrameLog#printIfEnabled}. */
  void printIfEnabled() {
    log.printIfEnabled();
  }

  boolean haveSameLiveSet() {
    return completeNode.core().ledger().live().equals(laggingNode.core().ledger().live());
  }

  /**
   * Lets time pass until a condition holds.
   *
   * @return the elapsed virtual time in milliseconds
   * @throws IllegalStateException if the condition does not hold within a day
   */
  long runUntil(BooleanSupplier condition) {
    long took = swarm.runUntil(condition, DAY_MILLIS);
    if (took < 0) {
      throw new IllegalStateException("two nodes did not converge within a day");
    }
    return took;
  }
}
