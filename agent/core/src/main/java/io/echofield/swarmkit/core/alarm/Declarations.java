package io.echofield.swarmkit.core.alarm;

import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a node declares about itself, once, and again when its configuration changes. */
public final class Declarations {
  private final AlarmIndex alarmIndex = new AlarmIndex();

  /**
   * Returns what the ledger lacks; empty while the ledger is not read yet.
   *
   * @param sends whether this node can send alerts
   * @param comesAndGoes whether its silence should raise no alert
   */
  public Optional<List<Command>> missing(SwarmNode node, boolean sends, boolean comesAndGoes) {
    if (!alarmIndex.follow(node) || alarmIndex.isPartial()) {
      return Optional.empty();
    }
    List<Command> missing = new ArrayList<>();
    if (sends != alarmIndex.speaks(node.self()).orElse(false)) {
      missing.add(AlarmTasks.notices(sends));
    }
    if (comesAndGoes != alarmIndex.comesAndGoes(node.self())) {
      Announcement.State state =
          comesAndGoes ? Announcement.State.SOMETIMES : Announcement.State.ALWAYS;
      missing.add(AlarmTasks.presence(node.self(), state, 0, 0));
    }
    return Optional.of(missing);
  }
}
