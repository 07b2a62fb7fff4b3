package io.echofield.swarmkit.store.mapdb;

/**
 * A key and its value, both as bytes. An empty value marks a removed key.
 *
 * <p>Cells are never compared; keys are, as unsigned bytes. The arrays must not be changed.
 */
@SuppressWarnings("ArrayRecordComponent")
record Cell(byte[] key, byte[] value) {
  static final byte[] REMOVED = {};

  boolean removed() {
    return value.length == 0;
  }
}
