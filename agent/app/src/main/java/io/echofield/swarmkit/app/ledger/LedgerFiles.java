package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.folder.StoreErrors;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.verify.StoreView;
import io.echofield.swarmkit.wire.EntryWire;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the files of a ledger, even while an agent is using them. */
final class LedgerFiles {
  /** Maximum number of read attempts. An attempt fails if the agent merges files during it. */
  private static final int ATTEMPTS_MAX = 5;

  private final Path folder;
  private final EntryWire codec;

  LedgerFiles(Path folder, EntryWire codec) {
    this.folder = folder;
    this.codec = codec;
  }

  /** Reads from the files of a ledger. */
  interface ViewReader<T> {
    /**
     * Reads from the view. Returns empty, or throws, if the agent may have changed the files
     * meanwhile.
     */
    Optional<T> read(StoreView view) throws AgentException;
  }

  /**
   * Reads a ledger. Tries again if the agent removed a file while it was being read.
   *
   * @throws AgentException if the ledger cannot be read
   */
  <T> T read(Progress progress, ViewReader<T> reader) throws AgentException {
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      try (StoreView view = StoreView.open(folder, codec, progress)) {
        Optional<T> result = readUnlessStale(reader, view);
        if (result.isPresent()) {
          return result.get();
        }
      } catch (StoreException e) {
        throw StoreErrors.toAgentException(e);
      }
    }
    throw new AgentException(
        Exit.UNAVAILABLE,
        "the agent merged the files of the ledger while they were being read",
        "try again, or stop the agent first");
  }

  private static <T> Optional<T> readUnlessStale(ViewReader<T> reader, StoreView view)
      throws AgentException {
    try {
      return reader.read(view);
    } catch (AgentException e) {
      if (view.isStale()) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
