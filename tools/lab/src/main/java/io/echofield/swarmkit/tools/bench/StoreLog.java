package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.CoreLikeWrites.Turn;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Our store as an agent opens it: a group is one batch, as in a commit of the node's loop. */
final class StoreLog implements DurableLog {
  private final MapDbStore store;

  private StoreLog(MapDbStore store) {
    this.store = store;
  }

  static StoreLog open(Path folder) throws StoreException {
    MapDbStore store = store(folder);
    store.open();
    return new StoreLog(store);
  }

  /** Returns a store that is not open yet. */
  static MapDbStore store(Path folder) {
    return new MapDbStore(folder, SampleEntries.CODEC, StoreSettings.of("benchmark"));
  }

  @Override
  public void append(List<Turn> group) throws StoreException {
    store.commit(writes(group));
  }

  static List<Write> writes(List<Turn> group) {
    List<Write> writes = new ArrayList<>();
    group.forEach(turn -> writes.addAll(turn.writes()));
    return writes;
  }

  @Override
  public void close() {
    store.close();
  }
}
