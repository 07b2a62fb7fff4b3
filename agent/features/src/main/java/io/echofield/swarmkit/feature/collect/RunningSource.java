package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.wire.collect.KnownSource;

/** A source with its thread. Thread-safe, and never blocks. */
interface RunningSource {
  SourceSetting source();

  WorkerThread thread();

  /** Returns the state after the latest step. */
  KnownSource status();

  /** Queues a receipt. */
  void onReceipt(CollectEnvironment.Verified receipt);
}
