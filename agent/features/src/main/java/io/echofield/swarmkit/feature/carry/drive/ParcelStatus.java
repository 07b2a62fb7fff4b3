package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.carry.parcel.SettlingWait;
import io.echofield.swarmkit.feature.carry.parcel.StopResult;
import io.echofield.swarmkit.link.LinkStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes what a drive's stop has left undone. Has no side effects. */
final class ParcelStatus {
  private static final int NAMED_MAX = 3;

  private ParcelStatus() {}

  /** Returns the drive's status; empty if all is done. */
  static Optional<CarriedMedium.Status> of(
      StopResult unloaded, StopResult loaded, Optional<SettlingWait> settling) {
    Optional<String> delay =
        unloaded
            .delay()
            .or(loaded::delay)
            .or(() ->
                settling
                    .filter(SettlingWait::isPending)
                    .map(wait -> "waiting for new files to settle"));
    if (delay.isPresent()) {
      return Optional.of(
          new CarriedMedium.Status(
              LinkStatus.State.CONNECTING, delay.get(), CarriedMedium.KEEP_INSERTED_ADVICE));
    }
    Map<String, String> adviceByRemark = new LinkedHashMap<>();
    if (!loaded.notFitting().isEmpty()) {
      adviceByRemark.put(
          "the drive has no room for " + names(loaded.notFitting()),
          "free space on the drive, or deliver it and bring it back for the rest");
    }
    if (unloaded.keptBytes() > 0) {
      adviceByRemark.put(
          "this machine cannot store " + Texts.size(unloaded.keptBytes()) + " from the drive yet",
          unloaded.keptReason().orElse("see why: echofield file list"));
    }
    if (unloaded.damaged() > 0) {
      adviceByRemark.put(
          "some data on the drive was damaged, and will be sent again",
          "replace the drive if that happens again");
    }
    List<String> changing = settling.map(SettlingWait::unsettled).orElse(List.of());
    if (!changing.isEmpty()) {
      adviceByRemark.put(
          "still changing: " + String.join(", ", changing), "the next drive takes the rest");
    }
    return adviceByRemark.values().stream()
        .findFirst()
        .map(advice ->
            new CarriedMedium.Status(
                LinkStatus.State.UP,
                String.join("; ", adviceByRemark.keySet()),
                advice,
                !loaded.notFitting().isEmpty()));
  }

  private static String names(List<StopResult.Remainder> all) {
    List<String> names = new ArrayList<>();
    all.stream()
        .limit(NAMED_MAX)
        .forEach(one ->
            names.add(
                Texts.size(one.bytes())
                    + " of "
                    + one.title()
                    + " (to "
                    + one.destination()
                    + ")"));
    if (all.size() > NAMED_MAX) {
      names.add((all.size() - NAMED_MAX) + " more");
    }
    return Texts.joinWithAnd(names);
  }
}
