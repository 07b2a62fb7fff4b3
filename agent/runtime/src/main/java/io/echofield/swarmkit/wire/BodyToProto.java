package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.wire.v1.Approve;
import io.echofield.swarmkit.wire.v1.Cancel;
import io.echofield.swarmkit.wire.v1.Create;
import io.echofield.swarmkit.wire.v1.Edit;
import io.echofield.swarmkit.wire.v1.Entry;
import io.echofield.swarmkit.wire.v1.EpochStart;
import io.echofield.swarmkit.wire.v1.Life;
import io.echofield.swarmkit.wire.v1.Note;
import io.echofield.swarmkit.wire.v1.Parameter;
import io.echofield.swarmkit.wire.v1.Reopen;
import io.echofield.swarmkit.wire.v1.Repeat;
import io.echofield.swarmkit.wire.v1.Result;
import io.echofield.swarmkit.wire.v1.Spec;

/**
 * Sets the body field of a new entry. Ranges are not checked here: the composer decodes its result.
 * A number that does not fit its field causes an {@link IllegalArgumentException}.
 */
final class BodyToProto {
  private BodyToProto() {}

  static Entry.Builder set(Entry.Builder entry, Body body) {
    return switch (body) {
      case Body.Create create -> entry.setCreate(create(create));
      case Body.Edit(var spec) -> entry.setEdit(Edit.newBuilder().setSpec(spec(spec)));
      case Body.Life(var gen, var term, var phase, var reason) ->
          entry.setLife(
              Life.newBuilder().setGen(gen).setTerm(term).setPhase(phase(phase)).setReason(reason));
      case Body.Cancel(var gen, var reason) ->
          entry.setCancel(Cancel.newBuilder().setGen(gen).setReason(reason));
      case Body.Reopen(var gen) -> entry.setReopen(Reopen.newBuilder().setGen(gen));
      case Body.Approve(var gen) -> entry.setApprove(Approve.newBuilder().setGen(gen));
      case Body.Note(var text) -> entry.setNote(Note.newBuilder().setText(text));
      case Body.Result(var gen, var term, var text) ->
          entry.setResult(Result.newBuilder().setGen(gen).setTerm(term).setText(text));
      case Body.EpochStart start -> entry.setEpochStart(epochStart(start));
      case Body.RosterItem roster -> entry.setRoster(RosterWire.toProto(roster));
    };
  }

  private static Create.Builder create(Body.Create create) {
    Create.Builder body =
        Create.newBuilder()
            .setSalt(Limits.proto(create.salt()))
            .setAction(create.action().text())
            .setTargetEpoch(create.targetEpoch())
            .setSpec(spec(create.spec()))
            .setRepeat(create.exclusive() ? Repeat.REPEAT_EXCLUSIVE : Repeat.REPEAT_IDEMPOTENT)
            .addAllLabels(create.labels())
            .setAfter(Limits.proto(create.after()));
    create.target().ifPresent(target -> body.setTarget(Limits.proto(target.bytes())));
    return body;
  }

  private static EpochStart.Builder epochStart(Body.EpochStart start) {
    EpochStart.Builder body = EpochStart.newBuilder().setCause(cause(start.cause()));
    for (Body.EpochStart.EarlierEpoch earlier : start.earlier()) {
      body.addEarlier(
          EpochStart.Earlier.newBuilder()
              .setEpoch(earlier.epoch())
              .setSeq(Limits.uint32(earlier.seq(), "seq")));
    }
    return body;
  }

  static Spec.Builder spec(io.echofield.swarmkit.core.ledger.Spec spec) {
    Spec.Builder proto =
        Spec.newBuilder()
            .setVersion(spec.version())
            .setPriority(spec.priority())
            .setNotAfter(Limits.uint32(spec.notAfterSeconds(), "expiry"))
            // One attempt is encoded as the default 0, which saves two bytes in every create entry.
            .setMaxAttempts(spec.attemptsMax() == 1 ? 0 : spec.attemptsMax());
    spec.parameters()
        .forEach((name, value) ->
            proto.addParameters(Parameter.newBuilder().setName(name).setValue(value)));
    return proto;
  }

  static io.echofield.swarmkit.wire.v1.Phase phase(Phase phase) {
    return switch (phase) {
      case OPEN -> io.echofield.swarmkit.wire.v1.Phase.PHASE_OPEN;
      case CLAIMED -> io.echofield.swarmkit.wire.v1.Phase.PHASE_CLAIMED;
      case RUNNING -> io.echofield.swarmkit.wire.v1.Phase.PHASE_RUNNING;
      case FAILED -> io.echofield.swarmkit.wire.v1.Phase.PHASE_FAILED;
      case DONE -> io.echofield.swarmkit.wire.v1.Phase.PHASE_DONE;
    };
  }

  static EpochStart.Cause cause(Body.EpochStart.Cause cause) {
    return switch (cause) {
      case UNSPECIFIED -> EpochStart.Cause.CAUSE_UNSPECIFIED;
      case NONCE -> EpochStart.Cause.CAUSE_NONCE;
      case SEEN -> EpochStart.Cause.CAUSE_SEEN;
    };
  }
}
