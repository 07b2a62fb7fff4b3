package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.lab.swarm.MemoryStore;
import io.echofield.swarmkit.store.NodeStore;
import io.echofield.swarmkit.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A store in heap that fails on demand. */
final class FlakyStore implements NodeStore {
  final MemoryStore delegate = new MemoryStore();
  private volatile Optional<StoreException.Reason> failure = Optional.empty();
  private final AtomicInteger failuresLeft = new AtomicInteger();
  final AtomicInteger failed = new AtomicInteger();
  volatile boolean failAfterwards;
  final AtomicInteger openFailures = new AtomicInteger();
  volatile StoreException.Reason openFailure = StoreException.Reason.IO;
  volatile boolean readOnly;
  final AtomicInteger readFailures = new AtomicInteger();
  volatile Optional<Error> error = Optional.empty();
  volatile List<Write> reserved = List.of();
  final AtomicInteger opened = new AtomicInteger();
  volatile boolean closed;
  private final List<String> order;

  /** Adds each commit to {@code order}. */
  FlakyStore(List<String> order) {
    this.order = order;
  }

  void fail(StoreException.Reason reason, int times) {
    failuresLeft.set(times);
    failure = Optional.of(reason);
  }

  private static int less(int left) {
    return Math.max(0, left - 1);
  }

  void heal() {
    failure = Optional.empty();
  }

  @Override
  public Restored open() throws StoreException {
    if (openFailures.getAndUpdate(FlakyStore::less) > 0) {
      throw new StoreException(openFailure, "planted at opening");
    }
    opened.incrementAndGet();
    closed = false;
    return delegate.open();
  }

  @Override
  public Restored restored() {
    return delegate.restored();
  }

  @Override
  public LedgerReader reader() {
    return (LedgerReader)
        Proxy.newProxyInstance(
            LedgerReader.class.getClassLoader(),
            new Class<?>[] {LedgerReader.class},
            (proxy, method, arguments) -> {
              if (readFailures.getAndUpdate(FlakyStore::less) > 0) {
                throw new UncheckedIOException(new IOException("planted at reading"));
              }
              return method.invoke(delegate.reader(), arguments);
            });
  }

  @Override
  public void commit(List<Write> writes) throws StoreException {
    if (writes.isEmpty()) {
      return;
    }
    if (error.isPresent()) {
      throw error.get();
    }
    failIfPlanted();
    order.add("commit");
    delegate.commit(writes);
    if (failAfterwards) {
      failAfterwards = false;
      throw new StoreException(StoreException.Reason.IO, "planted after the fsync");
    }
  }

  @Override
  public void reserve(List<Write> writes) throws StoreException {
    reserved = List.copyOf(writes);
    failIfPlanted();
  }

  @Override
  public void checkDisk(boolean byWriting) throws StoreException {
    if (readOnly) {
      throw new StoreException(StoreException.Reason.IO, "planted read-only");
    }
  }

  private void failIfPlanted() throws StoreException {
    if (failure.isPresent() && failuresLeft.getAndUpdate(FlakyStore::less) > 0) {
      failed.incrementAndGet();
      throw new StoreException(failure.get(), "planted " + failure.get());
    }
  }

  @Override
  public long sizeBytes() {
    return delegate.sizeBytes();
  }

  @Override
  public void close() {
    closed = true;
    delegate.close();
  }
}
