package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.wire.BulkCrypto;
import org.slf4j.LoggerFactory;

/**
 * Sets up a process that runs only an agent for moving large files. This costs nothing until it
 * does.
 */
public final class BulkData {
  private BulkData() {}

  /** Must be called before the first TLS connection. */
  public static void prepareProcess() {
    BulkCrypto.useForTls();
    BulkCrypto.listen(
        new BulkHeap()::onBulk,
        reason ->
            LoggerFactory.getLogger(BulkData.class)
                .info(
                    "crypto=slow reason=\"files cost more CPU time without libnss3: {}\"", reason));
  }
}
