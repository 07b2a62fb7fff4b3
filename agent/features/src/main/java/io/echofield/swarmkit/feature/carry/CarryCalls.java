package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.api.NodeAnswers;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.driver.StoreRefusedException;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.carry.bundle.LedgerSource;
import io.echofield.swarmkit.feature.carry.bundle.Ranges;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.wire.BundlePiece;
import io.echofield.swarmkit.wire.EntryWire;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers calls about bundle files: who wrote one, which of its entries are new, and which entries
 * a peer lacks. Thread-safe; each call waits for the driver thread.
 */
public final class CarryCalls implements AgentCalls {

  /** Maximum number of ledger pages read per call, which takes some tens of milliseconds. */
  private static final int PAGES_MAX = 16;

  private final FeatureContext context;
  private final NodeClient client;
  private final EntryWire codec;
  private final CarryKeys keys;

  /** The answer to {@code sync.maker}. */
  record BundleMaker(String node, boolean readable, String state, Optional<String> key) {}

  /** The answer to {@code sync.take}. */
  record TakenEntries(int entries, long new_, Optional<List<Object>> arrivals) {}

  /** The answer to {@code sync.lacking}. */
  record LackingEntries(List<Object> arrivals, long next) {}

  CarryCalls(FeatureContext context, CarryKeys keys) {
    this.context = context;
    this.client = context.client();
    this.codec = new EntryWire(new SwarmHash(context.swarmId()));
    this.keys = keys;
  }

  @Override
  public ApiAnswer call(String call, Map<String, Object> values) {
    Arguments arguments = new Arguments(values);
    try {
      return switch (call) {
        case "sync.maker" -> describeAuthor(arguments);
        case "sync.take" -> importRecord(arguments);
        case "sync.lacking" -> missingEntries(arguments);
        default -> ApiAnswer.error(Exit.USAGE, "there is no call " + call, "");
      };
    } catch (IllegalArgumentException e) {
      return ApiAnswer.error(Exit.USAGE, e.getMessage(), "");
    } catch (StoreRefusedException e) {
      return ApiAnswer.error(
          Exit.CANNOT_CREATE,
          e.getMessage(),
          e.reason() == StoreException.Reason.NO_SPACE
              ? "free disk space, then import the file again"
              : "check the disk, then import the file again");
    }
  }

  @Override
  public void close() {
    // Nothing to close: the node outlives this object.
  }

  /** Handles {@code sync.maker}: returns the membership state and public key of a file's author. */
  private ApiAnswer describeAuthor(Arguments arguments) {
    if (!arguments.text("swarm").equals(context.swarmId().bytes().hex())) {
      Optional<String> title = context.swarmTitle();
      return ApiAnswer.error(
          Exit.DENIED,
          "%s is from another swarm; this node belongs to %s"
              .formatted(
                  arguments.optionalText("file").orElse("the file"),
                  title.map(name -> "\"" + name + "\"").orElse("an open one")),
          title.isPresent()
              ? "import it on a member of that swarm, which may have the same name"
              : "join it: echofield join CODE");
    }
    Author author = new Author(Bytes.ofHex(arguments.text("maker")));
    boolean readable = arguments.optionalText("key_id").isEmpty() || key(arguments).isPresent();
    BundleMaker maker =
        client.query(node ->
            new BundleMaker(
                node.nameOf(author),
                readable,
                membershipState(node, author),
                node.roster().isOpen()
                    ? Optional.empty()
                    : node.roster().publicKey(author).map(Bytes::hex)));
    return Documents.of("sync.maker", maker).ok();
  }

  private static String membershipState(SwarmNode node, Author author) {
    if (node.roster().isOpen()) {
      return "open";
    }
    if (node.roster().member(author).isPresent()) {
      return "member";
    }
    return node.roster().revoked().containsKey(author) ? "removed" : "unknown";
  }

  private Optional<Bytes> key(Arguments arguments) {
    return arguments.optionalText("key_id").map(Bytes::ofHex).flatMap(keys::find);
  }

  /** Handles {@code sync.take}: merges one record of a bundle file into the ledger. */
  private ApiAnswer importRecord(Arguments arguments) {
    Bytes record = Bytes.copyOf(Base64.getDecoder().decode(arguments.text("record")));
    boolean rosterOnly = arguments.flag("roster_only");
    Optional<Bytes> key = rosterOnly ? Optional.empty() : key(arguments);
    Decoded<BundlePiece> decoded = BundlePiece.decode(record, codec, key);
    if (decoded instanceof Decoded.Rejected<BundlePiece> bad) {
      return ApiAnswer.error(
          Exit.FAILED,
          "the file contains data that this version does not know: " + bad.reason(),
          "update this node, then import the file again");
    }
    BundlePiece piece = ((Decoded.Accepted<BundlePiece>) decoded).value();
    if (arguments.flag("count_only")) {
      return Documents.of(
              "sync.take", new TakenEntries(piece.entries().size(), 0, Optional.empty()))
          .ok();
    } else if (key.isPresent()) {
      keys.onEncryptedFileRead();
    }
    List<Entry> entries = rosterOnly ? validRosterEntries(piece.entries()) : piece.entries();
    long fresh = entries.isEmpty() ? 0 : client.query(node -> countNew(node, entries));
    Optional<LinkName> link = arguments.optionalText("link").map(LinkName::new);
    boolean known = fresh == 0 && piece.proof().isEmpty() && piece.heads().isEmpty();
    if (!known && !(rosterOnly && entries.isEmpty())) {
      Command command =
          new Command.ImportBundle(
              link,
              new Author(Bytes.ofHex(arguments.text("maker"))),
              arguments.optionalText("maker_name").filter(NodeId::isLegal).orElse(""),
              arguments.number("made_s", 0, 0, Long.MAX_VALUE / 1_000) * 1_000,
              entries,
              rosterOnly ? List.of() : piece.proof().stream().toList(),
              rosterOnly ? List.of() : piece.heads().stream().toList());
      if (NodeAnswers.await(context.driver().command(command)) instanceof Reply.Refused refused) {
        return ApiAnswer.error(Exit.CANNOT_CREATE, refused.reason(), "then import the file again");
      }
    }
    Optional<List<Object>> arrivals =
        link.isPresent() && !entries.isEmpty()
            ? Optional.of(Ranges.toDocument(client.query(node -> arrivals(node, entries))))
            : Optional.empty();
    return Documents.of("sync.take", new TakenEntries(entries.size(), fresh, arrivals)).ok();
  }

  /**
   * Returns the valid roster entries. Their sender does not matter, because the authority signed
   * them.
   */
  private List<Entry> validRosterEntries(List<Entry> entries) {
    List<Entry> items =
        entries.stream().filter(entry -> entry.body() instanceof Body.RosterItem).toList();
    return items.isEmpty()
        ? items
        : client.query(node ->
            items.stream().filter(entry -> node.roster().hasValidSignature(entry)).toList());
  }

  private static long countNew(SwarmNode node, List<Entry> entries) {
    return entries.stream().filter(each -> !node.ledger().knows(each)).count();
  }

  private static SeqRanges arrivals(SwarmNode node, List<Entry> entries) {
    List<Long> arrivals = new ArrayList<>();
    for (Entry entry : entries) {
      node.ledger()
          .reader()
          .byPrefix(entry.id().bytes(), 1)
          .forEach(stored -> arrivals.add(stored.arrival()));
    }
    arrivals.sort(null);
    return SeqRanges.ofAscending(arrivals);
  }

  /**
   * Returns the next page of arrival numbers that a member has not confirmed. The response includes
   * the last number examined, or 0 on the final page.
   */
  private ApiAnswer missingEntries(Arguments arguments) {
    String name = arguments.text("node");
    Author peer = client.query(node -> new Lookup(node).node(name, context.name()));
    long after = arguments.number("after", 0, 0, Long.MAX_VALUE);
    List<Long> lacking = new ArrayList<>();
    long next = after;
    for (int page = 0; page < PAGES_MAX; page++) {
      long from = next;
      List<StoredEntry> entries =
          client.query(node -> node.ledger().reader().arrivals(from, LedgerSource.PAGE_ENTRIES));
      if (entries.isEmpty()) {
        next = 0;
        break;
      }
      client.run(node ->
          entries.stream()
              .filter(entry -> !node.hasConfirmed(peer, entry))
              .forEach(entry -> lacking.add(entry.arrival())));
      next = entries.getLast().arrival();
    }
    return Documents.of(
            "sync.lacking",
            new LackingEntries(Ranges.toDocument(SeqRanges.ofAscending(lacking)), next))
        .ok();
  }
}
