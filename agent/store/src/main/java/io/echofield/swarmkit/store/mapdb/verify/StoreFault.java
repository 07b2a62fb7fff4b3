package io.echofield.swarmkit.store.mapdb.verify;

/**
 * A human-readable description of damage or an inconsistency in a store.
 *
 * @param place the affected file and offset, entry, log or task
 * @param what what is wrong there
 */
public record StoreFault(String place, String what) {
  @Override
  public String toString() {
    return place + ": " + what;
  }
}
