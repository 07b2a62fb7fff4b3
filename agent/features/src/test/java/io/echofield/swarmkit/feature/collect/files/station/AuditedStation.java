package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.data.io.SimulatedProcess;
import io.echofield.swarmkit.data.io.SimulatedTree;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A simulated station, as other programs on it see it.
 *
 * @param home the folder on the base in which its files arrive, with a final slash
 * @param events tells the agent of a changed path, as the kernel would
 * @param story gets each event, for the message of a failure
 */
record AuditedStation(
    String home,
    FolderSetting source,
    SimulatedTree folder,
    SimulatedDisks disks,
    SimulatedProcess agent,
    LongSupplier clock,
    Consumer<String> events,
    Consumer<String> story) {
  long now() {
    return clock.getAsLong();
  }

  void log(String event) {
    story.accept(home + ": " + event);
  }
}
