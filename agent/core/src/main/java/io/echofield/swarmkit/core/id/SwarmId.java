package io.echofield.swarmkit.core.id;

/** A swarm's permanent ID of 16 bytes; part of every hash, signature and MAC, never sent. */
public record SwarmId(Bytes bytes) {
  public static final int BYTES = 16;

  public SwarmId {
    bytes.requireSize(BYTES, "swarm id");
  }
}
