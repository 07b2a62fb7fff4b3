package io.echofield.swarmkit.core.id;

/** The key ID of an author: the first 6 bytes of SHA-256(Ed25519 public key). */
public record Author(Bytes bytes) implements Comparable<Author> {
  public static final int BYTES = 6;

  public Author {
    bytes.requireSize(BYTES, "key id");
  }

  /** Returns the first four hex digits, for display. */
  public String brief() {
    return bytes.hex().substring(0, 4);
  }

  @Override
  public int compareTo(Author other) {
    return bytes.compareTo(other.bytes);
  }

  @Override
  public String toString() {
    return bytes.hex();
  }
}
