package io.echofield.swarmkit.link.nearby;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.core.id.NodeId;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * What a node's embedded broker states about itself in the TXT record of its advertisement.
 *
 * <p>Anyone can replay a record, but the pin binds it to a key that only the broker has.
 *
 * @param pin SHA-256 of the broker's public key, 32 bytes; empty if it listens without TLS
 * @param proof 32 bytes, computed with a key of the swarm over pin, port and node
 */
public record TxtRecord(NodeId node, Bytes pin, Bytes proof) {
  private static final String DOMAIN = "echofield nearby v1";
  private static final String VERSION = "1";
  private static final int HASH_BYTES = 32;

  /** Matches the canonical URL-safe Base64 encoding of 32 bytes. */
  private static final Pattern HASH = Pattern.compile("[A-Za-z0-9_-]{42}[AEIMQUYcgkosw048]");

  /** Creates a record authenticated with the swarm's frame key. */
  public static TxtRecord of(NodeId node, Bytes pin, int port, Bytes key) {
    return new TxtRecord(node, pin, proof(node, pin, port, key));
  }

  /** Whether the proof was made with this key for a broker on this port. */
  public boolean verify(Bytes key, int port) {
    return proof(node, pin, port, key).equals(proof);
  }

  private static Bytes proof(NodeId node, Bytes pin, int port, Bytes key) {
    ByteArrayOutputStream covered = new ByteArrayOutputStream();
    covered.writeBytes(DOMAIN.getBytes(StandardCharsets.US_ASCII));
    covered.write(0);
    covered.write(pin.size());
    covered.writeBytes(pin.toArray());
    covered.writeBytes(ByteBuffer.allocate(2).putShort((short) port).array());
    covered.writeBytes(node.text().getBytes(StandardCharsets.US_ASCII));
    return Hashes.hmac(key, covered.toByteArray());
  }

  /** Returns the strings of the TXT record. */
  Map<String, String> text() {
    Map<String, String> text = new LinkedHashMap<>();
    text.put("echofield", VERSION);
    text.put("node", node.text());
    if (!pin.isEmpty()) {
      text.put("pin", base64(pin));
    }
    text.put("proof", base64(proof));
    return text;
  }

  /**
   * Parses a TXT record; empty unless all required strings are present and valid. The values of
   * {@code text} are untrusted.
   */
  static Optional<TxtRecord> read(Function<String, String> text) {
    String node = text.apply("node");
    String pin = text.apply("pin");
    String proof = text.apply("proof");
    boolean legal =
        VERSION.equals(text.apply("echofield"))
            && node != null
            && NodeId.isLegal(node)
            && (pin == null || HASH.matcher(pin).matches())
            && proof != null
            && HASH.matcher(proof).matches();
    if (!legal) {
      return Optional.empty();
    }
    return Optional.of(
        new TxtRecord(new NodeId(node), pin == null ? Bytes.EMPTY : bytes(pin), bytes(proof)));
  }

  private static String base64(Bytes hash) {
    if (hash.size() != HASH_BYTES) {
      throw new IllegalArgumentException("must have 32 bytes but has " + hash.size());
    }
    return hash.base64Url();
  }

  private static Bytes bytes(String base64) {
    return Bytes.copyOf(Base64.getUrlDecoder().decode(base64));
  }
}
