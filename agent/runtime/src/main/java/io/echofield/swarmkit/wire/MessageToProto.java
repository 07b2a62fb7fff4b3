package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.Distance;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.wire.v1.Beacon;
import io.echofield.swarmkit.wire.v1.Far;
import io.echofield.swarmkit.wire.v1.Frag;
import io.echofield.swarmkit.wire.v1.Head;
import io.echofield.swarmkit.wire.v1.Heads;
import io.echofield.swarmkit.wire.v1.Lease;
import io.echofield.swarmkit.wire.v1.Want;

/**
 * Converts a message to the kind and bytes of its frame body. A number that does not fit causes an
 * {@link IllegalArgumentException}. Has no side effects.
 */
final class MessageToProto {
  private MessageToProto() {}

  /**
   * Converts a message.
   *
   * @param compressing whether entries are compressed where that is shorter
   */
  static FrameBodies.Body of(Message message, boolean compressing) {
    return switch (message) {
      case Message.Beacon beacon -> beacon(beacon);
      case Message.Heads heads ->
          new FrameBodies.Body(FrameBodies.HEADS, proto(heads).toByteArray());
      case Message.HeadSigMessage(var signature) ->
          new FrameBodies.Body(FrameBodies.HEAD_SIG, PartsWire.toProto(signature).toByteArray());
      case Message.Delta(var entries) ->
          new FrameBodies.Body(
              FrameBodies.DELTA,
              compressing ? EntryLists.compressedDelta(entries) : EntryLists.delta(entries));
      case Message.Entries(var entries) ->
          new FrameBodies.Body(
              FrameBodies.ENTRIES,
              compressing ? EntryLists.compressedEntries(entries) : EntryLists.entries(entries));
      case Message.Ranges ranges ->
          new FrameBodies.Body(FrameBodies.RANGES, RangesWire.toProto(ranges).toByteArray());
      case Message.Want want -> want(want);
      case Message.Frag frag -> frag(frag);
      case Message.Head head -> head(head);
    };
  }

  private static FrameBodies.Body beacon(Message.Beacon beacon) {
    FrameBounds.require(beacon.leases().size(), FrameBounds.LEASES_MAX, "leases");
    FrameBounds.require(beacon.relayedReports().size(), FrameBounds.RELAYED_NODES_MAX, "far nodes");
    Digests.Digest live = beacon.digests().live();
    Digests.Digest heads = beacon.digests().heads();
    Beacon.Builder proto =
        Beacon.newBuilder()
            .setSession(session(beacon.stamp()))
            .setCounter(counter(beacon.stamp()))
            .setLiveCount(Limits.uint32(live.count(), "live count"))
            .setLiveFingerprint(live.fingerprint())
            .setHeadsCount(Limits.uint32(heads.count(), "heads count"))
            .setHeadsFingerprint(heads.fingerprint())
            .setRosterVersion(Limits.uint32(beacon.rosterVersion(), "roster version"))
            .setPauseVersion(Limits.uint32(beacon.pauseVersion(), "pause version"))
            .setLiveOnly(beacon.liveOnly())
            .setName(beacon.name())
            .setPublicKey(Limits.proto(beacon.publicKey()))
            .setGoodbye(beacon.goodbye())
            .setVersion(beacon.version())
            .setNextSeconds(beacon.linkUsage().nextBeaconSeconds())
            .setFeeding(feeding(beacon.linkUsage().feedRole()))
            .setTraits(
                beacon.linkUsage().traits().stream().mapToInt(Message.Beacon.Trait::bit).sum());
    for (Message.Beacon.Lease lease : beacon.leases()) {
      proto.addLeases(Lease.newBuilder().setTask(lease.task()).setTerm(lease.term()));
    }
    beacon.health().ifPresent(report -> proto.setHealth(PartsWire.toProto(report)));
    beacon.relayedReports().forEach(far -> proto.addFar(proto(far)));
    beacon.profile().ifPresent(profile -> proto.setCard(ProfileWire.toProto(profile)));
    return new FrameBodies.Body(FrameBodies.BEACON, proto.build().toByteArray());
  }

  static Beacon.Feeding feeding(Message.Beacon.FeedRole feeding) {
    return switch (feeding) {
      case NONE -> Beacon.Feeding.NONE;
      case CAN -> Beacon.Feeding.CAN;
      case SENDS -> Beacon.Feeding.SENDS;
      case NEEDS -> Beacon.Feeding.NEEDS;
      case BEGINS -> Beacon.Feeding.BEGINS;
    };
  }

  static Far.Reach reach(Distance.Reach reach) {
    return switch (reach) {
      case LOCAL -> Far.Reach.LOCAL;
      case OTHER_SITE -> Far.Reach.OTHER_SITE;
      case REMOTE -> Far.Reach.REMOTE;
    };
  }

  private static Far.Builder proto(Message.Beacon.RelayedReport far) {
    Far.Builder proto =
        Far.newBuilder()
            .setAuthor(Limits.proto(far.author().bytes()))
            .setSession(session(far.stamp()))
            .setCounter(counter(far.stamp()))
            .setAgeSeconds(Limits.uint32(far.ageSeconds(), "age"))
            .setName(far.name())
            .setVersion(far.version())
            .setGoodbye(far.goodbye())
            .setSuspect(far.suspect())
            .setReach(reach(far.distance().reach()))
            .setDelaySeconds((int) ((far.distance().delayMillis() + 999) / 1_000));
    far.health().ifPresent(report -> proto.setHealth(PartsWire.toProto(report)));
    return proto;
  }

  private static FrameBodies.Body want(Message.Want want) {
    FrameBounds.require(want.logs().size(), FrameBounds.WANT_LOGS_MAX, "log ranges");
    FrameBounds.require(want.items().size(), FrameBounds.WANT_ITEMS_MAX, "wanted entries");
    FrameBounds.require(
        want.headSigs().size(), FrameBounds.WANT_HEAD_SIGNATURES_MAX, "wanted head signatures");
    Want.Builder proto =
        Want.newBuilder().setSession(session(want.stamp())).setCounter(counter(want.stamp()));
    for (Message.Want.LogRange range : want.logs()) {
      proto.addLogs(
          Want.LogRange.newBuilder()
              .setLog(PartsWire.toProto(range.log()))
              .setFrom(Limits.uint32(range.from(), "seq"))
              .setTo(Limits.uint32(range.to(), "seq")));
    }
    for (Message.Want.Item item : want.items()) {
      proto.addItems(
          Want.Item.newBuilder().setId(Limits.proto(item.id())).setOffset(item.offset()));
    }
    want.headSigs().forEach(log -> proto.addHeadSigs(PartsWire.toProto(log)));
    return new FrameBodies.Body(FrameBodies.WANT, proto.build().toByteArray());
  }

  private static FrameBodies.Body frag(Message.Frag frag) {
    Frag proto =
        Frag.newBuilder()
            .setId(number(frag.id()))
            .setTotal(frag.total())
            .setOffset(frag.offset())
            .setBytes(Limits.proto(frag.bytes()))
            .build();
    return new FrameBodies.Body(FrameBodies.FRAG, proto.toByteArray());
  }

  private static FrameBodies.Body head(Message.Head head) {
    FrameBounds.require(
        head.signatures().size(), FrameBounds.HEAD_SIGNATURES_MAX, "head signatures");
    Head.Builder proto = Head.newBuilder().setHeads(proto(head.heads()));
    for (HeadSig signature : head.signatures()) {
      proto.addSignatures(PartsWire.toProto(signature));
    }
    return new FrameBodies.Body(FrameBodies.HEAD, proto.build().toByteArray());
  }

  static Heads proto(Message.Heads heads) {
    FrameBounds.require(heads.items().size(), FrameBounds.HEADS_ITEMS_MAX, "heads");
    FrameBounds.require(heads.lower().size(), LogId.KEY_BYTES, "bytes of a bound");
    FrameBounds.require(heads.upper().size(), LogId.KEY_BYTES, "bytes of a bound");
    Heads.Builder proto =
        Heads.newBuilder()
            .setSession(session(heads.stamp()))
            .setCounter(counter(heads.stamp()))
            .setLower(Limits.proto(heads.lower()))
            .setUpper(Limits.proto(heads.upper()))
            .setPartial(heads.partial());
    for (Message.Heads.Item item : heads.items()) {
      proto.addItems(
          Heads.Item.newBuilder()
              .setLog(PartsWire.toProto(item.log()))
              .setMaxSeq(Limits.uint32(item.maxSeq(), "seq"))
              .setCount(item.count() == item.maxSeq() ? 0 : Limits.uint32(item.count(), "count"))
              .setSum(Limits.proto(item.sum().bytes()))
              .setSignedSeq(Limits.uint32(item.signedSeq(), "seq")));
    }
    return proto.build();
  }

  static int session(Message.Stamp stamp) {
    return Limits.uint32(stamp.session(), "session");
  }

  static int counter(Message.Stamp stamp) {
    return Limits.uint32(stamp.counter(), "counter");
  }

  /** Returns eight bytes as a big-endian number. */
  private static long number(Bytes prefix) {
    if (prefix.size() != Long.BYTES) {
      throw new IllegalArgumentException("an id prefix must have 8 bytes but had " + prefix.size());
    }
    return prefix.longAt(0);
  }
}
