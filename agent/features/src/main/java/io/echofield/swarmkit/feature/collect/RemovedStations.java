package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.data.cargo.Cargo;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The owner's decisions about data that carriers bring from removed stations. Only the owner knows
 * whether a station has drowned or was stolen. Thread-safe.
 */
final class RemovedStations {
  private final CollectSettings settings;
  private final Set<NodeId> undecided = ConcurrentHashMap.newKeySet();

  RemovedStations(CollectSettings settings) {
    this.settings = settings;
  }

  /** Decides about a parcel, and raises a problem if the settings do not. */
  Cargo.Need need(NodeId station) {
    Cargo.Need need = decision(station);
    if (need == Cargo.Need.LATER) {
      undecided.add(station);
    } else {
      undecided.remove(station);
    }
    return need;
  }

  /** Returns the stations whose data under way the owner does not want. */
  List<NodeId> discarded() {
    return settings.current().get(CollectModule.DISCARD).stream()
        .filter(station -> decision(station) == Cargo.Need.NEVER)
        .toList();
  }

  private Cargo.Need decision(NodeId station) {
    boolean rescues = settings.current().get(CollectModule.RESCUE).contains(station);
    boolean discards = settings.current().get(CollectModule.DISCARD).contains(station);
    if (rescues == discards) {
      return Cargo.Need.LATER;
    }
    return rescues ? Cargo.Need.NOW : Cargo.Need.NEVER;
  }

  List<Reason> problems() {
    undecided.removeIf(station -> decision(station) != Cargo.Need.LATER);
    return undecided.stream()
        .map(NodeId::text)
        .sorted()
        .map(name -> ProblemCode.COLLECT_FROM_REMOVED.reason().with("station", name))
        .toList();
  }
}
