package io.echofield.swarmkit.wire;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.Distance;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Beacon.FeedRole;
import io.echofield.swarmkit.wire.v1.Beacon;
import io.echofield.swarmkit.wire.v1.Far;
import io.echofield.swarmkit.wire.v1.Frag;
import io.echofield.swarmkit.wire.v1.Head;
import io.echofield.swarmkit.wire.v1.Heads;
import io.echofield.swarmkit.wire.v1.Lease;
import io.echofield.swarmkit.wire.v1.Want;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts parsed messages without entries, and refuses values out of range. Has no side effects.
 */
final class MessageFromProto {
  private static final long NEXT_SECONDS_MAX = 86_400;

  private MessageFromProto() {}

  static Message beacon(Beacon proto) throws InvalidBytes {
    Limits.checkCount(proto.getLeasesCount(), FrameBounds.LEASES_MAX, "leases");
    List<Message.Beacon.Lease> leases = new ArrayList<>(proto.getLeasesCount());
    for (Lease lease : proto.getLeasesList()) {
      leases.add(
          new Message.Beacon.Lease(
              lease.getTask(), Limits.inRange(lease.getTerm(), 1, Body.Life.TERM_MAX, "term")));
    }
    Limits.require(
        proto.getName().isEmpty() || NodeId.isLegal(proto.getName()), "node name illegal");
    return new Message.Beacon(
        stamp(proto.getSession(), proto.getCounter()),
        new Digests(
            new Digests.Digest(Limits.unsigned(proto.getLiveCount()), proto.getLiveFingerprint()),
            new Digests.Digest(
                Limits.unsigned(proto.getHeadsCount()), proto.getHeadsFingerprint())),
        Limits.unsigned(proto.getRosterVersion()),
        Limits.unsigned(proto.getPauseVersion()),
        proto.getLiveOnly(),
        leases,
        health(proto.hasHealth(), proto.getHealth()),
        proto.getName(),
        Limits.fixedBytesOrEmpty(proto.getPublicKey(), RosterWire.PUBLIC_KEY_BYTES, "public key"),
        proto.getGoodbye(),
        version(proto.getVersion()),
        relayedNodes(proto.getFarList()),
        proto.hasCard() ? ProfileWire.fromProto(proto.getCard()) : Optional.empty(),
        manner(proto));
  }

  /**
   * Reads a beacon's interval, feed role and traits. An interval above a day, or a role from a
   * later release, is treated as absent.
   */
  private static Message.Beacon.LinkUsage manner(Beacon proto) {
    FeedRole feeding =
        EnumWire.find(proto.getFeeding(), FeedRole.values(), MessageToProto::feeding)
            .orElse(FeedRole.NONE);
    long next = Integer.toUnsignedLong(proto.getNextSeconds());
    List<Message.Beacon.Trait> traits =
        Stream.of(Message.Beacon.Trait.values())
            .filter(trait -> (proto.getTraits() & trait.bit()) != 0)
            .toList();
    return new Message.Beacon.LinkUsage(next > NEXT_SECONDS_MAX ? 0 : (int) next, feeding, traits);
  }

  private static Distance distance(Far proto) {
    Distance.Reach reach =
        EnumWire.find(proto.getReach(), Distance.Reach.values(), MessageToProto::reach)
            .orElse(Distance.Reach.REMOTE);
    return new Distance(reach, Limits.unsigned(proto.getDelaySeconds()) * 1_000);
  }

  /**
   * Returns the version, or an empty string if it is invalid. It is only for display, so it must
   * not invalidate the beacon.
   */
  private static String version(String text) {
    return Message.Beacon.isVersion(text) ? text : "";
  }

  private static List<Message.Beacon.RelayedReport> relayedNodes(List<Far> protos)
      throws InvalidBytes {
    Limits.checkCount(protos.size(), FrameBounds.RELAYED_NODES_MAX, "far nodes");
    List<Message.Beacon.RelayedReport> far = new ArrayList<>(protos.size());
    for (Far proto : protos) {
      Limits.require(
          proto.getName().isEmpty() || NodeId.isLegal(proto.getName()), "node name illegal");
      far.add(
          new Message.Beacon.RelayedReport(
              Limits.author(proto.getAuthor(), "key id of a relayed node"),
              stamp(proto.getSession(), proto.getCounter()),
              Limits.unsigned(proto.getAgeSeconds()),
              proto.getName(),
              health(proto.hasHealth(), proto.getHealth()),
              version(proto.getVersion()),
              proto.getGoodbye(),
              proto.getSuspect(),
              distance(proto)));
    }
    return far;
  }

  private static Optional<HealthReport> health(
      boolean present, io.echofield.swarmkit.wire.v1.HealthReport proto) throws InvalidBytes {
    return present ? Optional.of(PartsWire.fromProto(proto)) : Optional.empty();
  }

  static Message.Heads heads(Heads proto) throws InvalidBytes {
    Limits.checkCount(proto.getItemsCount(), FrameBounds.HEADS_ITEMS_MAX, "heads");
    Bytes lower = bound(proto.getLower());
    Bytes upper = bound(proto.getUpper());
    Limits.require(upper.isEmpty() || lower.compareTo(upper) < 0, "heads bounds not in order");
    List<Message.Heads.Item> items = new ArrayList<>(proto.getItemsCount());
    LogId previousLog = null;
    for (Heads.Item item : proto.getItemsList()) {
      Message.Heads.Item next = item(item);
      LogId log = next.log();
      Limits.require(previousLog == null || previousLog.compareTo(log) < 0, "heads not in order");
      Limits.require(
          log.key().compareTo(lower) >= 0 && (upper.isEmpty() || log.key().compareTo(upper) < 0),
          "head outside the bounds");
      items.add(next);
      previousLog = log;
    }
    return new Message.Heads(
        items, stamp(proto.getSession(), proto.getCounter()), lower, upper, proto.getPartial());
  }

  static Message want(Want proto) throws InvalidBytes {
    Limits.checkCount(proto.getLogsCount(), FrameBounds.WANT_LOGS_MAX, "log ranges");
    Limits.checkCount(proto.getItemsCount(), FrameBounds.WANT_ITEMS_MAX, "wanted entries");
    Limits.checkCount(
        proto.getHeadSigsCount(), FrameBounds.WANT_HEAD_SIGNATURES_MAX, "wanted head signatures");
    List<Message.Want.LogRange> logs = new ArrayList<>(proto.getLogsCount());
    for (Want.LogRange range : proto.getLogsList()) {
      long from = Limits.seq(range.getFrom());
      long to = Limits.seq(range.getTo());
      Limits.require(from <= to, "log range reversed");
      logs.add(new Message.Want.LogRange(PartsWire.fromProto(range.getLog()), from, to));
    }
    List<Message.Want.Item> items = new ArrayList<>(proto.getItemsCount());
    for (Want.Item item : proto.getItemsList()) {
      int size = item.getId().size();
      Limits.require(
          size >= EntryId.PREFIX_BYTES && size <= EntryId.BYTES, "wanted id has a wrong length");
      items.add(
          new Message.Want.Item(
              Limits.bytes(item.getId()),
              Limits.inRange(item.getOffset(), 0, Entry.BYTES_MAX - 1, "offset")));
    }
    List<LogId> headSigs = new ArrayList<>(proto.getHeadSigsCount());
    for (io.echofield.swarmkit.wire.v1.LogId log : proto.getHeadSigsList()) {
      headSigs.add(PartsWire.fromProto(log));
    }
    return new Message.Want(stamp(proto.getSession(), proto.getCounter()), logs, items, headSigs);
  }

  static Message frag(Frag proto) throws InvalidBytes {
    int total = Limits.inRange(proto.getTotal(), 1, Entry.BYTES_MAX, "fragment total");
    int offset = Limits.inRange(proto.getOffset(), 0, total - 1, "fragment offset");
    int size = proto.getBytes().size();
    Limits.require(size >= 1 && size <= total - offset, "fragment has a wrong length");
    byte[] id = ByteBuffer.allocate(Long.BYTES).putLong(proto.getId()).array();
    return new Message.Frag(Bytes.copyOf(id), total, offset, Limits.bytes(proto.getBytes()));
  }

  static Message head(Head proto) throws InvalidBytes {
    Limits.checkCount(
        proto.getSignaturesCount(), FrameBounds.HEAD_SIGNATURES_MAX, "head signatures");
    List<HeadSig> signatures = new ArrayList<>(proto.getSignaturesCount());
    for (io.echofield.swarmkit.wire.v1.HeadSig signature : proto.getSignaturesList()) {
      signatures.add(PartsWire.fromProto(signature));
    }
    return new Message.Head(heads(proto.getHeads()), signatures);
  }

  private static Message.Heads.Item item(Heads.Item proto) throws InvalidBytes {
    long maxSeq = Limits.unsigned(proto.getMaxSeq());
    long count = Limits.unsigned(proto.getCount());
    long signedSeq = Limits.unsigned(proto.getSignedSeq());
    Limits.require(maxSeq > 0 || count == 0, "entries in an empty log");
    return new Message.Heads.Item(
        PartsWire.fromProto(proto.getLog()),
        maxSeq,
        count == 0 ? maxSeq : count,
        IdSum.of(Limits.fixedBytes(proto.getSum(), IdSum.BYTES, "sum")),
        signedSeq);
  }

  private static Bytes bound(ByteString field) throws InvalidBytes {
    Limits.require(field.size() <= LogId.KEY_BYTES, "heads bound too long");
    return Limits.bytes(field);
  }

  static Message.Stamp stamp(int session, int counter) {
    return new Message.Stamp(Limits.unsigned(session), Limits.unsigned(counter));
  }
}
