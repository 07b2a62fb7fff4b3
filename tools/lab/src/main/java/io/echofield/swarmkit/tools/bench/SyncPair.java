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

  private static final int IMPORTED_AT_ONCE = 4_096;
  private static final long MINUTE_MILLIS = 60_000;
  private static final long HOUR_MILLIS = 60 * MINUTE_MILLIS;
  private static final long DAY_MILLIS = 24 * HOUR_MILLIS;

  final VirtualSwarm swarm;
  final VirtualCell cell;

  /** The node that has all entries. */
  final VirtualNode whole;

  /** The node that lacks entries after a restore. */
  final VirtualNode lacking;

  final FrameLog log = new FrameLog();

  private List<List<Write>> backup = List.of();

  SyncPair(long seed, LinkLimits limits) {
    swarm = VirtualSwarm.closed(seed);
    swarm.tamper(new Compressing());
    cell = swarm.cell("link", limits);
    whole = swarm.node("whole", cell);
    lacking = swarm.node("lacking", cell);
    swarm.watch(log);
  }

  /** Makes simulated nodes compress entries, as real agents do. */
  static final class Compressing implements Tamper {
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
    cell.vanish();
    whole.start();
    lacking.start();
    importAll(whole, common);
    importAll(lacking, common);
    cell.appear();
    settle();
  }

  private static void importAll(VirtualNode node, List<Entry> entries) {
    for (int from = 0; from < entries.size(); from += IMPORTED_AT_ONCE) {
      int to = Math.min(entries.size(), from + IMPORTED_AT_ONCE);
      node.importEntries(entries.subList(from, to));
    }
  }

  /** Adds members that never run but have written entries. Call before the start. */
  List<Signer> otherMembers(int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> swarm.node("member-" + number).keys())
        .toList();
  }

  /**
   * Delivers these entries to both nodes, and then restores the lagging node to a backup without
   * them.
   */
  void setBackBehind(List<Entry> news) {
    backup = lacking.backup();
    importAll(whole, news);
    setBackAgain();
  }

  /** Restores the lagging node to the same backup again. */
  void setBackAgain() {
    settle();
    // Continue the session number, or the other node would ignore its messages as old.
    Write session = new Write.Counter(Write.Counter.Name.SESSION, lacking.core().session());
    List<List<Write>> older = new ArrayList<>(backup);
    older.add(List.of(session));
    lacking.crash();
    lacking.restore(older);
    log.clear();
    lacking.start();
  }

  /** Gives these entries to the complete node while its link is cut. */
  void cutAndWrite(List<Entry> news) {
    whole.cut(cell);
    swarm.run(MINUTE_MILLIS);
    importAll(whole, news);
    swarm.run(MINUTE_MILLIS);
  }

  /**
   * Like {@link #cutAndWrite(List)}, for entries of one log, and adds their author's head
   * signature.
   */
  void cutAndWrite(List<Entry> news, Signer author) {
    cutAndWrite(news);
    LogState state = whole.core().ledger().log(news.get(0).log());
    SwarmParts parts = swarm.parts();
    Proofs proofs =
        new Proofs(
            parts.hash(),
            whole.core().ledger(),
            parts.roster(author),
            parts.keys().verifier(),
            author);
    Bytes chain = proofs.chainAt(state.log(), state.maxSeq()).orElseThrow();
    Bytes signature = author.sign(parts.hash().headSignInput(state.log(), state.maxSeq(), chain));
    HeadSig proof = new HeadSig(state.log(), state.maxSeq(), chain, signature, Bytes.EMPTY);
    whole.command(new Command.ImportEntries(List.of(), List.of(proof)));
  }

  /** Runs until both nodes are equal and have no pending entries. */
  private void settle() {
    until(() -> swarm.converged() && owesNothing(whole) && owesNothing(lacking));
    // Run long enough for each node to confirm the other's entries.
    swarm.run(cell.limits().radio() ? 2 * HOUR_MILLIS : MINUTE_MILLIS);
  }

  private boolean owesNothing(VirtualNode node) {
    return node.link(cell).pending() == 0;
  }

  /** Prints the recorded frames if debugging is enabled; see {@link FrameLog#show}. */
  void show() {
    log.show();
  }

  boolean sameLive() {
    return whole.core().ledger().live().equals(lacking.core().ledger().live());
  }

  /**
   * Lets time pass until a condition holds.
   *
   * @return the elapsed virtual time in milliseconds
   * @throws IllegalStateException if the condition does not hold within a day
   */
  long until(BooleanSupplier holds) {
    long took = swarm.runUntil(holds, DAY_MILLIS);
    if (took < 0) {
      throw new IllegalStateException("two nodes did not converge within a day");
    }
    return took;
  }
}
