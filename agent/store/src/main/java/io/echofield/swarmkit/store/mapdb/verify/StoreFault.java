package io.echofield.swarmkit.store.mapdb.verify;

/**
 * A fault in a store, for people.
 *
 * @param place file and byte, entry, log or task
 * @param what a phrase
 */
public record StoreFault(String place, String what) {
  @Override
  public String toString() {
    return place + ": " + what;
  }
}
