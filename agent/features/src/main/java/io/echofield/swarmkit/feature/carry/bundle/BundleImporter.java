package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.store.Progress;
import io.echofield.swarmkit.wire.BundleCheck;
import io.echofield.swarmkit.wire.BundleHead;
import io.echofield.swarmkit.wire.BundlePiece;
import io.echofield.swarmkit.wire.BundleReader;
import io.echofield.swarmkit.wire.EntryWire;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Imports a bundle file into a node, as far as its signatures are valid. Known entries only cost a
 * look-up, so a repeated import resumes where it stopped. {@code link} is the link of the medium
 * that holds the files, if any. Not thread-safe.
 */
public final class BundleImporter {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final String EXPORT_ADVICE = "export it on a member: echofield swarm members";

  private final AgentCalls node;
  private final Optional<LinkName> link;
  private final Progress progress;

  public BundleImporter(AgentCalls node, Optional<LinkName> link, Progress progress) {
    this.node = node;
    this.link = link;
    this.progress = progress;
  }

  /** Refuses a file whose author was removed from the swarm. */
  static final class RemovedAuthorException extends CallRefusal {
    private static final long serialVersionUID = 1L;

    RemovedAuthorException(Path file, String author) {
      super(
          Exit.DENIED,
          "%s was written by %s, which was removed from the swarm".formatted(file, author),
          EXPORT_ADVICE);
    }
  }

  /**
   * A bundle file whose header is valid.
   *
   * @param authorName the name of the node that wrote the file, or its key ID
   * @param extent how much of the file is valid
   */
  public record CheckedFile(
      Path file, BundleHead head, String authorName, BundleCheck.Extent extent) {
    /** Returns the first error in the file; empty if the whole file is valid. */
    public Optional<BundleReader.Broken> error() {
      return extent.fault();
    }
  }

  /**
   * The result of importing a file.
   *
   * @param entries the number of entries read, including known ones
   * @param newEntries the number of entries that were new to this node
   * @param arrivals the entries' arrival numbers in the local ledger
   */
  public record ImportResult(
      CheckedFile checked, long entries, long newEntries, SeqRanges arrivals) {}

  /**
   * Checks a file.
   *
   * @param mayImportRoster whether to import the file's roster if the author or the key is unknown
   * @throws CallRefusal if the file belongs to another swarm, or its author is not a member
   * @throws IOException if the file cannot be read
   */
  public CheckedFile check(Path file, boolean mayImportRoster) throws IOException {
    BundleHead head;
    try (InputStream in = open(file)) {
      head =
          Decoding.orThrow(
              BundleCheck.readHead(in),
              reason ->
                  new CallRefusal(
                      Exit.FAILED,
                      file + " cannot be used: " + reason,
                      "copy it again, or name a file that sync export wrote"));
    }
    ApiAnswer maker = lookUpAuthor(file, head);
    if (mayImportRoster && (maker.text("state").equals("unknown") || !isReadable(maker))) {
      importRoster(file, head);
      maker = lookUpAuthor(file, head);
    }
    String name = maker.text("node");
    String state = maker.text("state");
    if (state.equals("removed")) {
      throw new RemovedAuthorException(file, name);
    } else if (state.equals("unknown")) {
      throw new CallRefusal(
          Exit.DENIED,
          "%s was written by a machine with the key %s, which is not a member"
              .formatted(file, name),
          EXPORT_ADVICE);
    }
    if (!isReadable(maker)) {
      throw new CallRefusal(
          Exit.DENIED,
          file + " is encrypted with a key of the swarm that this node does not have",
          mayImportRoster
              ? "if this node is still a member, connect it to another one, or import a complete export"
              : "if the key is new, the file may contain it: echofield sync import");
    }
    boolean nameless = name.equals(head.manifest().maker().toString());
    // The name in the file is used only for display, and only in an open swarm; closed swarms have
    // a roster.
    if (nameless && state.equals("open") && !head.manifest().name().isEmpty()) {
      name = head.manifest().name();
    }
    Optional<Bytes> key =
        Optional.ofNullable(maker.document().get("key")).map(hex -> Bytes.ofHex(hex.toString()));
    long size = Files.size(file);
    try (InputStream in = open(file)) {
      BundleCheck check =
          new BundleCheck(
              new SwarmHash(head.swarm()),
              new Ed25519Verifier(),
              key,
              bytes -> progress.report("checking the file", bytes, size));
      return new CheckedFile(file, head, name, check.check(in));
    }
  }

  /** Whether the node can decrypt the file. */
  private static boolean isReadable(ApiAnswer maker) {
    return !Boolean.FALSE.equals(maker.document().get("readable"));
  }

  private ApiAnswer lookUpAuthor(Path file, BundleHead head) {
    Map<String, Object> arguments = new LinkedHashMap<>();
    arguments.put("swarm", head.swarm().bytes().hex());
    arguments.put("maker", head.manifest().maker().toString());
    arguments.put("file", file.toString());
    head.keyId().ifPresent(id -> arguments.put("key_id", id.hex()));
    return node.call("sync.maker", arguments).orRefuse();
  }

  /**
   * Imports the file's roster, which may contain the file's author and key. This is safe because
   * the authority signed the roster.
   */
  private void importRoster(Path file, BundleHead head) throws IOException {
    long readable;
    try (InputStream in = open(file)) {
      readable =
          new BundleCheck(
                  new SwarmHash(head.swarm()), new Ed25519Verifier(), Optional.empty(), any -> {})
              .check(in)
              .validBytes();
    }
    readPieces(file, readable, new Sender(head, Optional.of("roster_only")));
  }

  /**
   * Imports the valid part of a file.
   *
   * @throws CallRefusal if the node refuses the file
   * @throws IOException if the file cannot be read
   */
  public ImportResult take(CheckedFile checked) throws IOException {
    Sender sender = new Sender(checked.head(), Optional.empty());
    readPieces(checked.file(), checked.extent().validBytes(), sender);
    return new ImportResult(
        checked, sender.entries, sender.newEntries, Ranges.union(sender.arrivals));
  }

  /**
   * Returns the number of entries in the valid part of a file. Its manifest only has the number for
   * the whole export.
   *
   * @throws IOException if the file cannot be read
   */
  public long entries(CheckedFile checked) throws IOException {
    BundleHead head = checked.head();
    BundleCheck.Extent extent = checked.extent();
    if (extent.isIntact() && !extent.hasNextFile() && head.manifest().volume() <= 1) {
      return head.manifest().entries();
    }
    if (head.keyId().isPresent()) {
      Sender counter = new Sender(head, Optional.of("count_only"));
      readPieces(checked.file(), extent.validBytes(), counter);
      return counter.entries;
    }
    EntryWire codec = new EntryWire(new SwarmHash(head.swarm()));
    AtomicLong entries = new AtomicLong();
    readPieces(
        checked.file(),
        extent.validBytes(),
        (payload, offset) -> {
          entries.addAndGet(
              BundlePiece.decode(payload, codec).fold(piece -> piece.entries().size(), why -> 0));
          progress.report("counting entries", offset, extent.validBytes());
        });
    return entries.get();
  }

  /** Opens a file, but never a symbolic link that was planted on the medium. */
  private static InputStream open(Path file) throws IOException {
    return new BufferedInputStream(
        Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS), BUFFER_BYTES);
  }

  private static void readPieces(Path file, long bytes, BundleCheck.RecordConsumer consumer)
      throws IOException {
    try (InputStream in = open(file)) {
      BundleCheck.forEachRecord(in, bytes, consumer);
    }
  }

  /** Sends the records of a file to the node. */
  private final class Sender implements BundleCheck.RecordConsumer {
    private final BundleHead head;
    private final Optional<String> flag;
    private final List<SeqRanges> arrivals = new ArrayList<>();
    private long entries;
    private long newEntries;

    /** Creates a sender. {@code flag} is a flag of {@code sync.take} that restricts the import. */
    Sender(BundleHead head, Optional<String> flag) {
      this.head = head;
      this.flag = flag;
    }

    @Override
    public void accept(Bytes payload, long offset) throws IOException {
      Row arguments =
          new Row()
              .with("maker", head.manifest().maker().toString())
              .withNonEmpty("maker_name", head.manifest().name())
              .with("made_s", head.manifest().time().wallMillis() / 1_000)
              .with("record", Base64.getEncoder().encodeToString(payload.toArray()));
      flag.ifPresent(name -> arguments.put(name, true));
      head.keyId().ifPresent(id -> arguments.put("key_id", id.hex()));
      link.ifPresent(name -> arguments.put("link", name.text()));
      ApiAnswer answer = node.call("sync.take", arguments).orRefuse();
      entries += number(answer, "entries");
      newEntries += number(answer, "new");
      link.ifPresent(name -> arrivals.add(Ranges.ofDocument(answer.document().get("arrivals"))));
      progress.report("taking entries", entries, Math.max(entries, head.manifest().entries()));
    }

    private static long number(ApiAnswer answer, String field) {
      return ((Number) answer.document().get(field)).longValue();
    }
  }
}
