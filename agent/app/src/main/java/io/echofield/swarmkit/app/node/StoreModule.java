package io.echofield.swarmkit.app.node;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.ledger.ContinuityFile;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.store.ContinuityStore;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.mapdb.MapDbStore;
import io.echofield.swarmkit.store.mapdb.journal.StoreSettings;
import jakarta.inject.Singleton;

/** Binds the durable ledger and its continuity record. */
final class StoreModule extends AbstractModule {
  private final boolean live;

  /**
   * Creates the store bindings for one node.
   *
   * @param live true for a running node; false if a command only opens its files
   */
  StoreModule(boolean live) {
    this.live = live;
  }

  @Provides
  @Singleton
  NodeStore store(Settings settings, EntryCodec codec) {
    NodeFolders folder = new NodeFolders(settings.dataDir());
    StoreSettings plain = StoreSettings.of(settings.nodeId().text());
    return new MapDbStore(
        folder.store(), codec, live ? plain.withReserve(StoreSettings.RESERVE_BYTES) : plain);
  }

  @Provides
  @Singleton
  ContinuityStore continuity(Settings settings) {
    NodeFolders folder = new NodeFolders(settings.dataDir());
    return ContinuityFile.of(folder.continuity(), settings.nodeId(), live);
  }
}
