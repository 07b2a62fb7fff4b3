package io.echofield.swarmkit.data.delivery.station;

import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;

/** The clocks that a {@link SourceClock} reads. Only the monotonic one is required. */
public interface MachineClocks {
  MachineClocks REAL =
      new MachineClocks() {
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
      };

  /** Returns a time that never jumps, and stands still while the machine is suspended. */
  long monoMillis();

  /** Returns the time since 1970, which may be unset or wrong. */
  default long wallMillis() {
    return 0;
  }

  /** Returns a time that advances only while the machine is suspended. */
  default long suspendedMillis() {
    return 0;
  }
}
