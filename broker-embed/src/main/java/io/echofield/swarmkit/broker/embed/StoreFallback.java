package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.BrokerDamageMarker;
import io.echofield.swarmkit.broker.BrokerEndpoints;
import io.echofield.swarmkit.broker.BrokerException;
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

  private StoreFallback() {}

  /** Starts the broker. After a failure, no process is left. */
  interface BrokerLaunch {
    BrokerEndpoints run() throws BrokerException;
  }

  static BrokerEndpoints launch(Path folder, BrokerLaunch launch, BooleanSupplier isStopping)
      throws BrokerException {
    Path store = BrokerFolders.of(folder).data();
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
          report(folder, e);
          return endpoints;
        }
      }
    }
  }

  private static BrokerEndpoints launchWithout(
      Path store, BrokerLaunch launch, BrokerException failure) throws BrokerException {
    Path quarantined = store.resolveSibling("data.corrupt");
    try {
      FolderRemoval.remove(quarantined);
      AtomicFile.rename(store, quarantined);
      try {
        return launch.run();
      } catch (BrokerException e) {
        FolderRemoval.remove(store);
        AtomicFile.rename(quarantined, store);
        throw e;
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private static void report(Path folder, BrokerException failure) {
    LOG.warn("broker=child store=quarantined reason=\"{}\"", failure.getMessage());
    try {
      Files.write(BrokerDamageMarker.pathIn(folder), new byte[0]);
    } catch (IOException e) {
      LOG.warn("broker=child marker=not-saved reason=\"{}\"", FileErrors.of(e));
    }
  }
}
