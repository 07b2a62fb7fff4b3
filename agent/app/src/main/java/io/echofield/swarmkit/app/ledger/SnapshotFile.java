package io.echofield.swarmkit.app.ledger;

import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.feature.carry.bundle.HeadsWriter;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.store.mapdb.verify.StoreView;
import io.echofield.swarmkit.wire.BundleHead;
import io.echofield.swarmkit.wire.BundleManifest;
import io.echofield.swarmkit.wire.BundleReader;
import io.echofield.swarmkit.wire.BundleWriter;
import io.echofield.swarmkit.wire.EntryWire;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Writes and reads a snapshot: a bundle with every entry and the head signatures of all logs,
 * signed by its author. It contains no local state: no counters, and no keys except its own wrapped
 * encryption key.
 */
final class SnapshotFile {
  private static final int PAGE_ENTRIES = 512;

  private final Path file;
  private final Identity identity;
  private final Progress progress;

  SnapshotFile(Path file, Identity identity, Progress progress) {
    this.file = file;
    this.identity = identity;
    this.progress = progress;
  }

  /** Returns whether a file begins like a snapshot, or is empty and so may be replaced too. */
  static boolean isSnapshotOrEmpty(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] first = in.readNBytes(BundleReader.MAGIC_BYTES);
      return first.length == 0 || BundleReader.isBundle(first);
    }
  }

  /**
   * Writes the snapshot atomically and durably, replacing any existing file.
   *
   * @return the number of entries written
   */
  long write(StoreView view) throws IOException {
    try (AtomicFile draft = new AtomicFile(file.resolveSibling(file.getFileName() + ".tmp"))) {
      OutputStream buffered = new BufferedOutputStream(draft.out(), 1 << 16);
      long entries = write(view, buffered);
      buffered.flush();
      draft.commit(file);
      return entries;
    }
  }

  private long write(StoreView view, OutputStream out) throws IOException {
    Restored restored = view.restored();
    Floor floor = restored.floor().floor();
    long total =
        restored.logs().stream().mapToLong(LogState::count).sum() - floor.forgottenEntries();
    Author author = identity.signer().author();
    BundleManifest manifest =
        new BundleManifest(author, HybridTime.ofWall(System.currentTimeMillis()), total);
    BundleWriter bundle =
        new BundleWriter(
            out,
            identity.hash(),
            identity.swarm().swarmId(),
            identity.signer(),
            manifest,
            StoredKeys.of(identity, view).forSnapshot());
    HeadsWriter.write(bundle, restored.logs());
    long written = 0;
    List<StoredEntry> page = view.reader().arrivals(0, PAGE_ENTRIES);
    while (!page.isEmpty()) {
      for (StoredEntry stored : page) {
        if (!floor.forgets(stored.entry())) {
          bundle.writeEntry(stored.entry());
          written++;
        }
      }
      progress.report("writing entries", written, total);
      page = view.reader().arrivals(page.getLast().arrival(), PAGE_ENTRIES);
    }
    if (written != total) {
      throw new IOException(
          Texts.format(
              "the logs have %d entries but %d were found: echofield ledger verify",
              total, written));
    }
    bundle.end();
    return written;
  }

  /** Receives the content of a snapshot, piece by piece. */
  interface Sink {
    void accept(List<Entry> entries, List<HeadSig> proofs);
  }

  /**
   * Reads the snapshot, stopping at the first corrupt part.
   *
   * @param keys finds the frame key if the file is encrypted
   * @return one sentence for each error; empty if the file is intact
   */
  List<String> read(Function<BundleHead, Optional<Bytes>> keys, Sink sink) throws IOException {
    ImportVisitor visitor = new ImportVisitor(sink);
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
      BundleReader bundle =
          new BundleReader(in, identity.swarm().swarmId(), new EntryWire(identity.hash()));
      return visitor.describeErrors(bundle.read(visitor, keys));
    }
  }

  private final class ImportVisitor implements BundleReader.Visitor {
    private final Sink sink;
    private BundleManifest manifest =
        new BundleManifest(identity.signer().author(), HybridTime.ZERO, 0);
    private long importedEntries;

    ImportVisitor(Sink sink) {
      this.sink = sink;
    }

    @Override
    public void manifest(BundleManifest first) {
      manifest = first;
    }

    @Override
    public void proof(HeadSig proof) {
      sink.accept(List.of(), List.of(proof));
    }

    @Override
    public void entries(List<Entry> entries) {
      sink.accept(entries, List.of());
      importedEntries += entries.size();
      progress.report("importing entries", importedEntries, manifest.entries());
    }

    List<String> describeErrors(BundleReader.End end) {
      List<String> notes = new ArrayList<>();
      switch (end) {
        case BundleReader.Broken broken ->
            notes.add(
                Texts.format(
                    "%s is damaged at byte %d: %s; %d earlier entries were imported",
                    file, broken.offset(), broken.reason(), importedEntries));
        case BundleReader.Intact whole -> {
          if (manifest.maker().equals(identity.signer().author()) && !hasValidSignature(whole)) {
            notes.add(file + " claims to be from this node, but its signature is wrong");
          }
        }
      }
      return notes;
    }

    private boolean hasValidSignature(BundleReader.Intact whole) {
      Bytes input = identity.hash().bundleSignInput(whole.sha256());
      return new Ed25519Verifier().verify(identity.signer().publicKey(), input, whole.signature());
    }
  }
}
