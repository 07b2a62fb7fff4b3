package io.echofield.swarmkit.data.clock;

import java.util.OptionalLong;

/** The clocks of a machine, which a test advances. */
public final class SimulatedClocks implements MachineClocks {
  private long mono;
  private long wall = 1_900_000_000_000L;
  private long suspended;
  private int boots;
  private OptionalLong referenceOffset = OptionalLong.empty();

  public void reboot() {
    boots++;
    mono = 0;
    referenceOffset = OptionalLong.empty();
  }

  /** Lets the base report a clock that is so far ahead of this one. */
  void hearBase(long aheadMillis) {
    referenceOffset = OptionalLong.of(wall + aheadMillis - mono);
  }

  public void run(long millis) {
    mono += millis;
    wall += millis;
  }

  /** Moves only the wall clock: it is set, or the machine is off. */
  public void step(long millis) {
    wall += millis;
  }

  public void suspend(long millis) {
    suspended += millis;
    wall += millis;
  }

  @Override
  public long monoMillis() {
    return mono;
  }

  @Override
  public long wallMillis() {
    return wall;
  }

  @Override
  public long suspendedMillis() {
    return suspended;
  }

  @Override
  public String bootId() {
    return "boot-" + boots;
  }

  @Override
  public OptionalLong referenceMillis() {
    return referenceOffset.stream().map(offset -> offset + mono).findFirst();
  }
}
