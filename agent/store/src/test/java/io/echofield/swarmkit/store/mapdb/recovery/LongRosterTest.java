package io.echofield.swarmkit.store.mapdb.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.RosterEntries;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import io.echofield.swarmkit.store.mapdb.run.LayeredCells;
import io.echofield.swarmkit.store.mapdb.table.Tables;
import io.echofield.swarmkit.store.mapdb.table.WriteBatch;
import io.echofield.swarmkit.store.mapdb.verify.StoreCheck;
import io.echofield.swarmkit.store.mapdb.verify.StoreView;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.wire.WriteWire;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real ledger on the real store, with a roster that outgrows its live list. */
@Needs.Time
final class LongRosterTest {
  private static final int MEMBERS = 1_024;

  private final SwarmParts swarm = new SwarmParts();
  private final ToyKeys self = ToyKeys.of("self");
  private int reads;

  @TempDir private Path folder;

  @Test
  void theFormatIsRaisedOnlyWhenTheListEndsAndAVersionReadsNoEarlierEntries() throws Exception {
    int listedVersions = RosterEntries.LIVE_LIST_MAX / MEMBERS;
    LiveDigest digest;
    try (MapDbStore store = store()) {
      Ledger ledger = ledger(store, swarm.roster(self));
      reads = 0;
      for (int version = 1; version <= listedVersions; version++) {
        commit(store, ledger, version);
      }
      assertThat(store.reader().live(TaskKey.ROSTER))
          .as("what earlier releases read")
          .hasSize(RosterEntries.LIVE_LIST_MAX);
      assertThat(folder.resolve("format")).hasContent(FormatFile.text(FormatFile.FIRST_VERSION));
      assertThat(check().faults()).isEmpty();

      commit(store, ledger, listedVersions + 1);
      assertThat(store.reader().live(TaskKey.ROSTER)).isEmpty();
      assertThat(folder.resolve("format"))
          .hasContent(FormatFile.text(FormatFile.LONG_ROSTER_VERSION));
      assertThat(reads).isZero();
      digest = ledger.live();
    }
    assertThat(digest.count()).isEqualTo(RosterEntries.LIVE_LIST_MAX + MEMBERS);
    assertThat(check().faults()).isEmpty();
    try (StoreView view = StoreView.open(folder, swarm.codec(), Progress.NONE)) {
      assertThat(settled(view))
          .contains(new Write.Digest(digest), new Write.Live(TaskKey.ROSTER, List.of()));
    }
    try (MapDbStore store = store()) {
      RosterState roster = swarm.roster(self);
      Ledger ledger = ledger(store, roster);
      assertThat(roster.version()).isEqualTo(listedVersions + 1);
      assertThat(roster.itemCount()).isEqualTo(digest.count());
      assertThat(roster.read(ledger.reader(), 2, MEMBERS + 1))
          .hasSize(2 * MEMBERS)
          .extracting(entry -> ((Body.RosterItem) entry.body()).version())
          .isSorted()
          .containsOnly(2, 3);
    }
  }

  /** Returns what the store would write after a loss. */
  private List<Write> settled(StoreView view) throws StoreException {
    List<Write> writes = new ArrayList<>();
    Tables tables = new Tables(new LayeredCells(new Memtable(), List.of()), swarm.codec());
    List<Write> appends =
        view.reader().arrivals(0, Integer.MAX_VALUE).stream()
            .<Write>map(Write.Append::new)
            .toList();
    WriteBatch.of(appends, tables, WriteBatch.InvalidWritePolicy.REFUSE)
        .apply(tables, new WriteWire(swarm.codec()));
    LostParts.repair(tables, view.restored(), writes::addAll);
    return writes;
  }

  /** Merges and commits a version with a new key for every member. */
  private void commit(MapDbStore store, Ledger ledger, int version) throws StoreException {
    List<Write> writes = new ArrayList<>();
    List<Write> last = List.of();
    for (int i = 0; i < MEMBERS; i++) {
      Body.RosterItem.Item key =
          new Body.RosterItem.WrappedKey(
              version, ToyKeys.of("member " + i).author(), Bytes.copyOf(new byte[80]));
      Ledger.MergeResult merged =
          ledger.merge(swarm.rosterItem(version, MEMBERS, key)).orElseThrow();
      writes.add(new Write.Append(merged.stored()));
      last =
          List.of(
              new Write.Live(TaskKey.ROSTER, merged.liveEntries()), new Write.Log(merged.log()));
    }
    writes.addAll(last);
    writes.add(new Write.Digest(ledger.live()));
    store.commit(writes);
    ledger.onCommitted();
  }

  private MapDbStore store() {
    return new MapDbStore(folder, swarm.codec(), StoreSettings.of("test"));
  }

  private StoreCheck.Report check() throws StoreException {
    try (StoreView view = StoreView.open(folder, swarm.codec(), Progress.NONE)) {
      return StoreCheck.check(view, swarm.hash(), ToyKeys.VERIFIER, Progress.NONE);
    }
  }

  /** Opens the store, with a ledger whose reads are counted. */
  private Ledger ledger(MapDbStore store, RosterState roster) throws StoreException {
    Restored restored = store.open();
    LedgerReader counted =
        (LedgerReader)
            Proxy.newProxyInstance(
                LedgerReader.class.getClassLoader(),
                new Class<?>[] {LedgerReader.class},
                (proxy, method, arguments) -> {
                  reads++;
                  return method.invoke(store.reader(), arguments);
                });
    return new Ledger(
        swarm.hash(),
        roster,
        counted,
        restored.logs(),
        restored.live(),
        restored.arrivals(),
        Floor.NONE);
  }
}
