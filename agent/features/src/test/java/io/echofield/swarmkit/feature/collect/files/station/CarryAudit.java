package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.feature.collect.files.station.BaseCopies.Copy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Applies a {@link SourceAudit} to each station of a {@link CarrySimulation}. */
final class CarryAudit {
  final BaseCopies base;
  private final CarrySimulation sim;
  private final Map<CarryStation, SourceAudit> auditByStation = new LinkedHashMap<>();

  /** What each base had before it lost its disk. Its receipts for that may still be under way. */
  private final Map<Author, List<Copy>> lostByBase = new HashMap<>();

  CarryAudit(CarrySimulation sim) {
    this.sim = sim;
    this.base = new BaseCopies(() -> sim.base.collected);
    for (CarryStation station : sim.stations) {
      SourceAudit audit =
          new SourceAudit(station.fromOutside(), base, () -> sim.base.receivedSources());
      audit.confirmedByLostDisk =
          () -> lostByBase.getOrDefault(station.self.roster.base(), List.of());
      station.afterStep = audit.folder::onAgentStep;
      auditByStation.put(station, audit);
    }
  }

  SourceAudit of(CarryStation station) {
    return auditByStation.get(station);
  }

  void moveFilesAway() {
    base.moveFilesAway();
    sim.base.collected.backUp().run();
  }

  void beforeLossOfBase(boolean isReplaced) {
    auditByStation
        .values()
        .forEach(audit -> audit.beforeLossOfBase(sim.keepsRegistry && !isReplaced));
    lostByBase
        .computeIfAbsent(sim.base.self.author(), key -> new ArrayList<>())
        .addAll(base.synced());
    base.beforeLoss();
  }

  boolean hasArrived(CarryStation station, String path, Bytes content) {
    return new Copy(station.pathAtBase(path), content).isIn(base.synced());
  }

  /** Returns the paths of the copies on the base and in its archive. */
  List<String> copies() {
    return base.synced().stream().map(Copy::path).toList();
  }

  /** Returns the files that a station has yet to deliver or to delete. */
  List<String> unfinished(CarryStation station) {
    return of(station).unfinished();
  }
}
