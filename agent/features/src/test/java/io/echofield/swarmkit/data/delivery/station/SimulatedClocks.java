package io.echofield.swarmkit.data.delivery.station;

/** The clocks of a machine, which a test advances. */
public final class SimulatedClocks implements MachineClocks {
  private long mono;
  private long wall = 1_900_000_000_000L;
  private long suspended;

  public void run(long millis) {
    mono += millis;
    wall += millis;
  }

  /** Moves only the wall clock: it is set, or the machine is off. */
  public void step(long millis) {
    wall += millis;
  }

  void suspend(long millis) {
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
}
