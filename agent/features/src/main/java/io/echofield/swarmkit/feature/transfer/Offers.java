package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TransferKind;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What this node has to send, by task. Any thread. */
final class Offers implements AutoCloseable {
  /** Most texts in memory; further transfers wait. */
  private static final int TEXTS_MAX = 8;

  // fixed
  private final FeatureContext node;
  private final AcceptedFolders folders;
  private final Spool spool;
  private final OutputTexts texts;

  /** Reads logs and hashes files, one after the other: a long file must not hold up a log. */
  private final ExecutorService textThread = Daemons.onDemand("transfer-texts");

  private final ExecutorService fileThread = Daemons.onDemand("transfer-hashes");

  private final Map<TaskKey, Fetch> fetches = new ConcurrentHashMap<>();
  private volatile Map<TaskKey, Transfer> puts = Map.of();

  /** The bytes of a transfer. */
  record Source(Transfer transfer, Manifest manifest, Bytes id, Manifest.Content content) {
    Source(Transfer transfer, Manifest manifest, Manifest.Content content) {
      this(transfer, manifest, manifest.id(), content);
    }
  }

  private record Fetch(Transfer transfer, Future<Source> source) {}

  private interface Opener {
    FileChannel open() throws IOException;
  }

  Offers(FeatureContext node, AcceptedFolders folders, Spool spool, OutputTexts texts) {
    this.node = node;
    this.folders = folders;
    this.spool = spool;
    this.texts = texts;
  }

  /** Sets the open transfers that this node is the source of, and forgets all others. */
  void keep(List<Transfer> transfers) {
    puts =
        transfers.stream()
            .filter(transfer -> transfer.kind() == TransferKind.PUT)
            .collect(Collectors.toMap(Transfer::key, transfer -> transfer));
    Map<TaskKey, Integer> attempts =
        transfers.stream().collect(Collectors.toMap(Transfer::key, Transfer::attempt));
    fetches.forEach(
        (key, fetch) -> {
          if (attempts.getOrDefault(key, -1) != fetch.transfer().attempt()) {
            fetches.remove(key).source().cancel(true);
          }
        });
  }

  /**
   * Begins to prepare what an operator fetches, unless that has begun.
   *
   * @param ended is told the result, on another thread
   * @throws IOException with the reason, once that has failed
   */
  void prepare(Transfer transfer, Consumer<Optional<Source>> ended) throws IOException {
    Fetch fetch = fetches.get(transfer.key());
    if (fetch != null) {
      Optional<Source> unused = ready(fetch);
    } else if (!transfer.isText()
        || fetches.values().stream().filter(one -> one.transfer().isText()).count() < TEXTS_MAX) {
      FutureTask<Source> task =
          new FutureTask<>(() -> transfer.isText() ? text(transfer) : file(transfer));
      fetches.put(transfer.key(), new Fetch(transfer, task));
      (transfer.isText() ? textThread : fileThread)
          .execute(
              () -> {
                task.run();
                ended.accept(fetched(transfer.key()));
              });
    }
  }

  private static Optional<Source> ready(Fetch fetch) throws IOException {
    try {
      return fetch.source().isDone() ? Optional.of(fetch.source().get()) : Optional.empty();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException known
          ? known
          : new IOException(e.getCause().getMessage(), e);
    } catch (CancellationException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private Source text(Transfer transfer) throws IOException, InterruptedException {
    Bytes packed = texts.pack(transfer);
    Manifest.Content content = (at, length) -> packed.slice((int) at, (int) at + length);
    return new Source(transfer, Manifest.of(packed.size(), content), content);
  }

  /** The file is not copied. It may grow meanwhile; any other change fails the transfer. */
  private Source file(Transfer transfer) throws IOException {
    Opener opener = () -> folders.read(transfer.text(Transfer.PATH));
    try (FileChannel file = opener.open()) {
      long size = file.size();
      if (size > TransferMessage.FILE_BYTES_MAX) {
        throw new IOException("it has " + Texts.size(size) + ", and a transfer at most 4 GiB");
      }
      return new Source(transfer, Manifest.of(size, Manifest.readable(file)), readable(opener));
    }
  }

  private static Manifest.Content readable(Opener opener) {
    return (offset, length) -> {
      try (FileChannel file = opener.open()) {
        return Manifest.readable(file).read(offset, length);
      }
    };
  }

  /** Returns what is prepared for a fetch. */
  Optional<Source> fetched(TaskKey task) {
    try {
      Fetch fetch = fetches.get(task);
      return fetch == null ? Optional.empty() : ready(fetch);
    } catch (IOException e) {
      return Optional.empty(); // its task fails
    }
  }

  /**
   * Returns the bytes that a reader asks for; empty if it has no such transfer here, or not yet.
   *
   * @throws IOException if they are gone
   */
  Optional<Source> of(TransferMessage request) throws IOException {
    Transfer put = puts.get(request.task().key());
    if (put == null || !put.reader().equals(request.from())) {
      return fetched(request.task().key())
          .filter(source -> source.transfer().reader().equals(request.from()))
          .filter(source -> source.transfer().attempt() == request.attempt());
    }
    Bytes file = put.file().orElseThrow(() -> new IOException("the task names no file"));
    Manifest manifest = spool.manifest(file).orElseThrow(() -> new IOException("it is gone"));
    return Optional.of(
        new Source(put, manifest, file, readable(() -> FileChannel.open(spool.copy(file)))));
  }

  /** Returns the signed message that tells the reader which file it gets. */
  TransferMessage offer(Source source) {
    Bytes statement = source.transfer().statement(node.swarmId(), source.id());
    Offer offer = new Offer(source.manifest().size(), source.id(), node.signer().sign(statement));
    return source.transfer().toSource(offer).reply(offer);
  }

  @Override
  public void close() {
    textThread.shutdownNow();
    fileThread.shutdownNow();
  }
}
