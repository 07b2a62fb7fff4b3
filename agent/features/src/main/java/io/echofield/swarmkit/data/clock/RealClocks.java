package io.echofield.swarmkit.data.clock;

import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.ProcessTable;
import java.nio.file.Path;
import java.util.OptionalLong;

/** The clocks of this machine. Thread-safe. */
public final class RealClocks implements MachineClocks {
  private volatile OptionalLong referenceOffset = OptionalLong.empty();

  /** Takes the reference clock from the node. Called on the driver thread. */
  public void follow(SwarmNode node, Now now) {
    node.referenceClockOffset()
        .ifPresent(
            offset -> referenceOffset = OptionalLong.of(offset + now.monoMillis() - monoMillis()));
  }

  @Override
  public long monoMillis() {
    return LinkThread.monoMillis();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public long suspendedMillis() {
    // The uptime includes suspensions; see proc(5).
    return KernelFiles.wordAfter(KernelFiles.readAll(Path.of("/proc/uptime")), "", 0)
        .map(seconds -> Math.round(1_000 * Double.parseDouble(seconds)) - monoMillis())
        .orElse(0L);
  }

  @Override
  public String bootId() {
    return ProcessTable.bootId();
  }

  @Override
  public OptionalLong referenceMillis() {
    OptionalLong offset = referenceOffset;
    return offset.isPresent() ? OptionalLong.of(offset.getAsLong() + monoMillis()) : offset;
  }
}
