package io.echofield.swarmkit.broker;

import java.nio.file.Path;

/** An empty file by which a broker tells its node that it has quarantined its store. */
public final class BrokerDamageMarker {
  private BrokerDamageMarker() {}

  public static Path pathIn(Path brokerFolder) {
    return brokerFolder.resolve("damaged");
  }
}
