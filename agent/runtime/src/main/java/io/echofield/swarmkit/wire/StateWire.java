package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.tree.IdSum;
import io.echofield.swarmkit.wire.v1.StoredLogState;
import io.echofield.swarmkit.wire.v1.StoredPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts the state of logs and peers for the store.
 *
 * <p>Bytes from a store may be damaged: they are refused like those of a peer. Fields of a later
 * version are skipped. Stateless.
 */
final class StateWire {
  private StateWire() {}

  static StoredLogState toProto(LogState state) {
    StoredLogState.Builder proto =
        StoredLogState.newBuilder()
            .setLog(PartsWire.toProto(state.log()))
            .setCount(state.count())
            .setSum(Limits.proto(state.sum().bytes()));
    for (SeqRanges.Range range : state.held().ranges()) {
      proto.addHeld(
          StoredLogState.Range.newBuilder()
              .setFrom(Limits.uint32(range.from(), "seq"))
              .setTo(Limits.uint32(range.to(), "seq")));
    }
    state.proof().ifPresent(proof -> proto.setProof(PartsWire.toProto(proof)));
    if (!state.proof().equals(state.signature())) {
      state.signature().ifPresent(signature -> proto.setSignature(PartsWire.toProto(signature)));
    }
    return proto.build();
  }

  static LogState fromProto(StoredLogState proto) throws InvalidBytes {
    List<SeqRanges.Range> held = new ArrayList<>(proto.getHeldCount());
    long before = -1;
    for (StoredLogState.Range range : proto.getHeldList()) {
      long from = Limits.seq(range.getFrom());
      long to = Limits.seq(range.getTo());
      Limits.require(from <= to && from > before + 1, "held ranges not in order");
      held.add(new SeqRanges.Range(from, to));
      before = to;
    }
    Limits.require(proto.getCount() >= 0, "count out of range");
    Optional<HeadSig> proof =
        proto.hasProof() ? Optional.of(PartsWire.fromProto(proto.getProof())) : Optional.empty();
    Optional<HeadSig> signature =
        proto.hasSignature() ? Optional.of(PartsWire.fromProto(proto.getSignature())) : proof;
    return new LogState(
        PartsWire.fromProto(proto.getLog()),
        new SeqRanges(held),
        proto.getCount(),
        IdSum.of(Limits.fixedBytes(proto.getSum(), IdSum.BYTES, "sum")),
        proof,
        signature);
  }

  static StoredPeer toProto(Peer peer) {
    StoredPeer.Builder proto =
        StoredPeer.newBuilder()
            .setAuthor(Limits.proto(peer.author().bytes()))
            .setName(peer.name())
            .setPublicKey(Limits.proto(peer.publicKey()))
            .setSession(Limits.uint32(peer.session(), "session"))
            .setCounter(Limits.uint32(peer.counter(), "counter"))
            .setHeardWallMillis(peer.lastSeenWallMillis())
            .setGoodbye(peer.sentShutdownNotice())
            .setVersion(peer.version());
    peer.report().ifPresent(report -> proto.setReport(PartsWire.toProto(report)));
    peer.profile().ifPresent(profile -> proto.setCard(ProfileWire.toProto(profile)));
    return proto.build();
  }

  static Peer fromProto(StoredPeer proto) throws InvalidBytes {
    Optional<HealthReport> report =
        proto.hasReport() ? Optional.of(PartsWire.fromProto(proto.getReport())) : Optional.empty();
    return new Peer(
        Limits.author(proto.getAuthor(), "peer key id"),
        proto.getName(),
        Limits.fixedBytesOrEmpty(proto.getPublicKey(), RosterWire.PUBLIC_KEY_BYTES, "public key"),
        Limits.unsigned(proto.getSession()),
        Limits.unsigned(proto.getCounter()),
        report,
        proto.getHeardWallMillis(),
        proto.getGoodbye(),
        proto.getVersion(),
        proto.hasCard() ? ProfileWire.fromProto(proto.getCard()) : Optional.empty());
  }
}
