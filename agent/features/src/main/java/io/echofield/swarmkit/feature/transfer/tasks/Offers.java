package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.io.FileAccess;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.feature.transfer.model.TransferTexts;
import io.echofield.swarmkit.feature.transfer.output.OutputTexts;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.storage.FolderPacker;
import io.echofield.swarmkit.feature.transfer.storage.Spool;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The files and texts that this node offers for transfer, by task. Thread-safe. */
public final class Offers implements AutoCloseable {
  /** Maximum size of the texts in memory; further transfers wait. */
  private static final int TEXTS_BYTES_MAX = 8 * Program.LONG_OUTPUT_BYTES_MAX;

  private static final int SNAPSHOT_TRIES = 5;

  // Set at construction.
  private final FeatureContext node;
  private final AcceptedFolders folders;
  private final Spool spool;
  private final OutputTexts texts;

  /**
   * Prepares texts such as logs. It is separate from the executor that hashes files, so that a
   * large file does not delay a log.
   */
  private final Worker textExecutor = new Worker("transfer-texts", () -> {});

  private final Worker fileExecutor = new Worker("transfer-hashes", () -> {});
  private final Worker largeFileExecutor = new Worker("transfer-large", () -> {});

  private final Map<TaskKey, Fetch> fetches = new ConcurrentHashMap<>();

  /** The open files of fetches without a snapshot, by task and attempt. */
  private final Map<Transfer, FileChannel> openFiles = new ConcurrentHashMap<>();

  private volatile Map<TaskKey, Transfer> puts = Map.of();

  /** The put that was requested last. Reading its manifest means hashing up to 32 KiB. */
  private volatile Optional<Source> lastPut = Optional.empty();

  /**
   * The content of a transfer. {@code attributes} describes the modification time and mode of a
   * fetched file.
   */
  record Source(
      Transfer transfer, Manifest manifest, Bytes id, Manifest.Content content, String attributes) {
    Source(Transfer transfer, Manifest manifest, Manifest.Content content) {
      this(transfer, manifest, manifest.id(), content, "");
    }

    /** Returns the suffix of the result of a fetch, which {@link Transfer} reads. */
    String summary() {
      return TransferTexts.summary(manifest.size(), attributes);
    }
  }

  private record Fetch(Transfer transfer, Future<Source> source) {}

  public Offers(FeatureContext node, AcceptedFolders folders, Spool spool, OutputTexts texts) {
    this.node = node;
    this.folders = folders;
    this.spool = spool;
    this.texts = texts;
  }

  /**
   * Sets the open transfers that this node sends, and discards the state of all other transfers.
   */
  void retainOnly(List<Transfer> transfers) {
    lastPut = Optional.empty();
    puts =
        transfers.stream()
            .filter(transfer -> transfer.kind() == TransferKind.PUT)
            .collect(Collectors.toMap(Transfer::key, transfer -> transfer));
    Map<TaskKey, Integer> attempts =
        transfers.stream().collect(Collectors.toMap(Transfer::key, Transfer::attempt));
    fetches.forEach((key, fetch) -> {
      if (attempts.getOrDefault(key, -1) != fetch.transfer().attempt()) {
        fetches.remove(key).source().cancel(true);
      }
    });
    release(one -> attempts.getOrDefault(one.key(), -1) != one.attempt());
  }

  private void release(Predicate<Transfer> isOver) {
    openFiles.keySet().stream().filter(isOver).forEach(one -> close(openFiles.remove(one)));
  }

  private static void close(FileChannel file) {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      // The file was only read, so nothing is lost.
    }
  }

  /**
   * Starts preparing the content of a fetch, unless that has already started.
   *
   * @param onPrepared receives the result, on another thread
   * @throws IOException if the preparation has failed
   */
  void prepare(Transfer transfer, Consumer<Optional<Source>> onPrepared) throws IOException {
    Fetch fetch = fetches.get(transfer.key());
    if (fetch != null) {
      var _ = resultIfDone(fetch);
    } else if (!transfer.isText() || textsBytes() < TEXTS_BYTES_MAX) {
      FutureTask<Source> task = new FutureTask<>(() -> prepareContent(transfer));
      fetches.put(transfer.key(), new Fetch(transfer, task));
      execute(
          transfer,
          () -> {
            task.run();
            onPrepared.accept(preparedSource(transfer.key()));
          });
    }
  }

  private void execute(Transfer transfer, Runnable preparation) {
    if (transfer.isText()) {
      textExecutor.execute(preparation);
      return;
    }
    // The caller must not ask for the size itself, because the file's disk may hang.
    fileExecutor.execute(() -> {
      if (isLargeFile(transfer)) {
        largeFileExecutor.execute(preparation);
      } else {
        preparation.run();
      }
    });
  }

  private boolean isLargeFile(Transfer fetch) {
    try (FileChannel file = folders.read(fetch.parameter(Transfer.PATH))) {
      return file.size() >= Manifest.LARGE_FILE_BYTES;
    } catch (IOException | RuntimeException e) {
      return false; // It is a folder, or the preparation reports the same failure.
    }
  }

  /** Returns the size of the texts, assuming the largest for those that are not prepared yet. */
  private long textsBytes() {
    return fetches.values().stream()
        .map(Fetch::transfer)
        .filter(Transfer::isText)
        .mapToLong(one ->
            preparedSource(one.key())
                .map(source -> source.manifest().size())
                .orElse((long) Program.LONG_OUTPUT_BYTES_MAX))
        .sum();
  }

  /** Whether the content of a fetch is being prepared, or its failure is about to end the task. */
  boolean isPreparing(TaskKey task) {
    return fetches.containsKey(task) && preparedSource(task).isEmpty();
  }

  private static Optional<Source> resultIfDone(Fetch fetch) throws IOException {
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

  private Source prepareContent(Transfer transfer) throws IOException, InterruptedException {
    if (transfer.isText()) {
      return prepareText(transfer);
    }
    return transfer.asksForPack() && namesFolder(transfer)
        ? preparePack(transfer)
        : prepareFile(transfer);
  }

  /** Does not reveal what a path is unless its owner has accepted it. */
  private boolean namesFolder(Transfer fetch) {
    String path = fetch.fetchedPath();
    return !fetch.parameter(Transfer.FOLDER).isEmpty()
        || (folders.acceptedFolderOf(path + "/-").isPresent()
            && Files.isDirectory(Path.of(path), LinkOption.NOFOLLOW_LINKS));
  }

  /** Over a link, the pack has only listings, so that the reader can skip the files that it has. */
  private Source preparePack(Transfer fetch) throws IOException {
    boolean isCarried =
        node.client().query(core -> CarrierNeed.exists(fetch.reader(), core, node.driver()));
    long size =
        spool.writePack(
            fetch, new FolderPacker(folders, fetch), isCarried ? FolderPacker.BYTES_MAX : 0);
    return new Source(fetch, Manifest.of(size, spool.pack(fetch)), spool.pack(fetch));
  }

  private Source prepareText(Transfer transfer) throws IOException, InterruptedException {
    Bytes packed = texts.pack(transfer);
    Manifest.Content content = Manifest.readable(packed);
    return new Source(transfer, Manifest.of(packed.size(), content), content);
  }

  /**
   * Prepares a file for a fetch. A file without a snapshot stays open, so it may grow or be
   * replaced meanwhile. Any other change fails the transfer.
   */
  private Source prepareFile(Transfer transfer) throws IOException {
    String path = transfer.parameter(Transfer.PATH);
    FileChannel file = folders.read(path);
    close(openFiles.put(transfer, file));
    if (file.size() > TransferMessage.FILE_BYTES_MAX) {
      throw new IOException(
          "the file is " + Texts.size(file.size()) + "; the transfer limit is 4 GiB");
    }
    String attributes =
        TransferTexts.attributes(
            Instant.ofEpochMilli(Files.getLastModifiedTime(Path.of(path)).toMillis()),
            FileAccess.modeForCopy(Path.of(path)));
    for (int i = 0; i < SNAPSHOT_TRIES && file.size() <= Spool.SNAPSHOT_BYTES_MAX; i++) {
      Optional<Manifest> copied = snapshot(transfer, file);
      if (copied.isPresent()) {
        close(openFiles.remove(transfer));
        return new Source(
            transfer, copied.get(), copied.get().id(), spool.snapshot(transfer), attributes);
      }
    }
    Manifest manifest = hashInPlace(transfer, Path.of(path), file);
    return new Source(transfer, manifest, manifest.id(), Manifest.readable(file), attributes);
  }

  /** A station that is switched off between stops reads an unchanged file only once. */
  private Manifest hashInPlace(Transfer fetch, Path path, FileChannel file) throws IOException {
    String version =
        new TreeMap<>(Files.readAttributes(path, "unix:ctime,lastModifiedTime")).toString();
    long size = file.size();
    Optional<Manifest> saved = spool.savedManifest(fetch, version, size);
    if (saved.isPresent()) {
      return saved.get();
    }
    Manifest manifest = Manifest.of(size, Manifest.readable(file));
    spool.saveManifest(fetch, version, manifest);
    return manifest;
  }

  /**
   * Copies the file to the spool and returns its manifest. Empty if the disk has no room or the
   * file changed meanwhile.
   */
  private Optional<Manifest> snapshot(Transfer transfer, FileChannel file) throws IOException {
    long size = file.size();
    try {
      Manifest manifest = spool.takeSnapshot(transfer, size, Manifest.readable(file));
      return Optional.of(manifest).filter(Manifest.of(size, Manifest.readable(file))::equals);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the content that was prepared for a fetch task, if it is ready. */
  Optional<Source> preparedSource(TaskKey task) {
    try {
      Fetch fetch = fetches.get(task);
      return fetch == null ? Optional.empty() : resultIfDone(fetch);
    } catch (IOException e) {
      return Optional.empty(); // The failure is reported through the transfer's task.
    }
  }

  /**
   * Returns the content for a request; empty if the requester has no matching transfer that is
   * ready on this node.
   *
   * @throws IOException if the content no longer exists
   */
  Optional<Source> sourceFor(TransferMessage request) throws IOException {
    Transfer put = puts.get(request.task().key());
    if (put == null || !put.task().target().orElse(request.from()).equals(request.from())) {
      return preparedSource(request.task().key())
          .filter(source -> source.transfer().reader().equals(request.from()))
          .filter(source -> source.transfer().attempt() == request.attempt());
    }
    return sourceOf(put);
  }

  /** Like {@link #sourceFor}, for an open transfer that this node sends. */
  Optional<Source> sourceOf(Transfer transfer) throws IOException {
    if (transfer.kind() != TransferKind.PUT) {
      return preparedSource(transfer.key());
    }
    Bytes file =
        transfer.file().orElseThrow(() -> new IOException("the task does not specify a file"));
    Optional<Manifest> known = lastPut.filter(last -> last.id().equals(file)).map(Source::manifest);
    Manifest manifest =
        known.or(() -> spool.manifest(file)).orElseThrow(() -> new IOException("it is gone"));
    Source source = new Source(transfer, manifest, file, spool.copy(file), "");
    lastPut = Optional.of(source);
    return Optional.of(source);
  }

  /** Returns the signed message that tells the reader which file it gets. */
  TransferMessage offer(Source source) {
    Bytes statement = source.transfer().bytesToSign(node.swarmId(), source.id());
    Offer offer = new Offer(source.manifest().size(), source.id(), node.signer().sign(statement));
    return source.transfer().toSource(offer).reply(offer);
  }

  @Override
  public void close() {
    textExecutor.close();
    fileExecutor.close();
    largeFileExecutor.close();
    release(any -> true);
  }
}
