package io.echofield.swarmkit.broker;

import java.nio.file.Path;

/** A broker's damaged store. Its node reports the lost messages for as long as it exists. */
public final class QuarantinedStore {
  private QuarantinedStore() {}

  public static Path pathIn(Path brokerFolder) {
    return brokerFolder.resolve("data.corrupt");
  }
}
