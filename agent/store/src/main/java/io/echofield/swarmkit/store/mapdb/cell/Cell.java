package io.echofield.swarmkit.store.mapdb.cell;

/**
 * A key and its value, both as bytes. An empty value marks a removed key.
 *
 * <p>Cells are never compared; keys are, as unsigned bytes. The arrays must not be changed.
 */
@SuppressWarnings("ArrayRecordComponent")
public record Cell(byte[] key, byte[] value) {
  public static final byte[] TOMBSTONE = {};

  public boolean isTombstone() {
    return value.length == 0;
  }
}
