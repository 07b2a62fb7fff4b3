package io.echofield.swarmkit.data.clock;

import java.util.OptionalLong;

/** The clocks that date recorded data. Only the monotonic one is required. */
public interface MachineClocks {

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

  /** Returns an ID that changes whenever the monotonic clock starts again. */
  default String bootId() {
    return "";
  }

  /** Returns the present time by another machine's wall clock, if one has reported. */
  default OptionalLong referenceMillis() {
    return OptionalLong.empty();
  }
}
