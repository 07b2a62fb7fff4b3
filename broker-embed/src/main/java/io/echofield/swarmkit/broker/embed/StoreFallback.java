package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
import io.echofield.swarmkit.broker.QuarantinedStore;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a broker with an empty store if it cannot start with its own. On damaged files HiveMQ
 * throws, exits or hangs, as it does for other reasons. So a store is considered damaged only if
 * two starts fail with it, and one succeeds without it.
 */
final class StoreFallback {
  private static final Logger LOG = LoggerFactory.getLogger(ChildBroker.class);
  private static final int ATTEMPTS = 2;

  /** The name of the store while the broker is tried without it. */
  private static final String SUSPECT = "data.suspect";

  private StoreFallback() {}

  /** Starts the broker. After a failure, no process is left. */
  interface BrokerLaunch {
    BrokerEndpoints run() throws BrokerException;
  }

  static BrokerEndpoints launch(Path folder, BrokerLaunch launch, BooleanSupplier isStopping)
      throws BrokerException {
    Path store = BrokerFolders.of(folder).data();
    quarantineSuspect(folder); // The agent may have been killed during the trial.
    boolean isUsed = Files.exists(store.resolve("persistence"));
    for (int attempt = 1; ; attempt++) {
      try {
        return launch.run();
      } catch (BrokerException e) {
        if (!isUsed
            || e.reason() != BrokerException.Reason.FAILED
            || isStopping.getAsBoolean()
            || Thread.currentThread().isInterrupted()) {
          throw e;
        } else if (attempt == ATTEMPTS) {
          BrokerEndpoints endpoints = launchWithout(store, launch, e);
          LOG.warn("broker=child store=quarantined reason=\"{}\"", e.getMessage());
          quarantineSuspect(folder);
          return endpoints;
        }
      }
    }
  }

  private static BrokerEndpoints launchWithout(
      Path store, BrokerLaunch launch, BrokerException failure) throws BrokerException {
    Path suspect = store.resolveSibling(SUSPECT);
    try {
      AtomicFile.rename(store, suspect);
      try {
        return launch.run();
      } catch (BrokerException e) {
        FolderRemoval.remove(store);
        AtomicFile.rename(suspect, store);
        throw e;
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private static void quarantineSuspect(Path folder) {
    try {
      if (Files.exists(folder.resolve(SUSPECT))) {
        FolderRemoval.remove(QuarantinedStore.pathIn(folder));
        AtomicFile.rename(folder.resolve(SUSPECT), QuarantinedStore.pathIn(folder));
      }
    } catch (IOException e) {
      LOG.warn("broker=child store=not-quarantined reason=\"{}\"", FileErrors.of(e));
    }
  }
}
