package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.heal.ActionRun;
import io.echofield.swarmkit.core.heal.EpisodeState;
import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.wire.v1.Healing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes the state of a node's repairs for the store. Stateless. */
final class HealingWire {
  private HealingWire() {}

  static Healing toProto(HealingState state) {
    Healing.Builder proto =
        Healing.newBuilder().setRun(state.runMillis()).setWallMillis(state.wallMillis());
    for (EpisodeState episode : state.episodes()) {
      proto.addEpisodes(toProto(episode));
    }
    for (ActionRun past : state.actionRuns()) {
      proto.addDeeds(
          Healing.Deed.newBuilder()
              .setRule(past.rule())
              .setAction(past.action().text())
              .setRun(past.startRunMillis())
              .setCured(past.successful()));
    }
    return proto.build();
  }

  private static Healing.Episode toProto(EpisodeState episode) {
    Healing.Episode.Builder proto =
        Healing.Episode.newBuilder()
            .setRule(episode.rule())
            .setText(episode.text())
            .setPhase(phase(episode.phase()))
            .setStep(episode.step())
            .setFailures(episode.failures())
            .setFlaps(episode.flaps())
            .setNotBefore(episode.notBefore())
            .setActed(episode.lastActionMillis())
            .setEnded(episode.lastEndMillis())
            .setBoot(episode.bootId());
    episode.task().ifPresent(task -> proto.setTask(Limits.proto(task.bytes())));
    return proto.build();
  }

  private static Healing.Phase phase(EpisodeState.Phase phase) {
    return switch (phase) {
      case CALM -> Healing.Phase.PHASE_CALM;
      case OPEN -> Healing.Phase.PHASE_OPEN;
      case ACTS -> Healing.Phase.PHASE_ACTS;
      case VERIFIES -> Healing.Phase.PHASE_VERIFIES;
      case FINISHED -> Healing.Phase.PHASE_TOLD;
    };
  }

  static HealingState fromProto(Healing proto) throws InvalidBytes {
    List<EpisodeState> episodes = new ArrayList<>();
    for (Healing.Episode episode : proto.getEpisodesList()) {
      episodes.add(fromProto(episode));
    }
    List<ActionRun> actionRuns = new ArrayList<>();
    for (Healing.Deed past : proto.getDeedsList()) {
      Limits.require(ActionName.isLegal(past.getAction()), "action name illegal");
      ActionName action = new ActionName(past.getAction());
      actionRuns.add(new ActionRun(past.getRule(), action, past.getRun(), past.getCured()));
    }
    return new HealingState(proto.getRun(), proto.getWallMillis(), episodes, actionRuns);
  }

  private static EpisodeState fromProto(Healing.Episode proto) throws InvalidBytes {
    Limits.require(proto.getStep() >= 0 && proto.getFailures() >= 0, "episode out of range");
    Optional<TaskKey> task =
        proto.getTask().isEmpty()
            ? Optional.empty()
            : Optional.of(
                new TaskKey(Limits.fixedBytes(proto.getTask(), TaskKey.BYTES, "task key")));
    return new EpisodeState(
        proto.getRule(),
        proto.getText(),
        EnumWire.read(proto.getPhase(), EpisodeState.Phase.values(), HealingWire::phase, "phase"),
        task,
        proto.getStep(),
        proto.getFailures(),
        proto.getFlaps(),
        proto.getNotBefore(),
        proto.getActed(),
        proto.getEnded(),
        proto.getBoot());
  }
}
