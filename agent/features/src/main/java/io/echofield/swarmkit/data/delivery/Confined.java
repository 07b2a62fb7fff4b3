package io.echofield.swarmkit.data.delivery;

import java.io.IOException;

/** An object that only its own thread may use. Thread-safe. */
public interface Confined<T> {
  /** Work on the object. */
  interface Work<T, R> {
    R apply(T target) throws IOException;
  }

  /** Runs work on the object's thread, and waits for it. Throws if that thread hangs. */
  <R> R call(Work<T, R> work) throws IOException;
}
