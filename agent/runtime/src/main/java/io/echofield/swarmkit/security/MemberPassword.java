package io.echofield.swarmkit.security;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.Verifier;
import io.echofield.swarmkit.link.tls.KeyPin;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * A member's MQTT password for one broker: its signature over that broker's key and its own name.
 *
 * <p>No other broker accepts it, because each checks with its own key. It stays valid until the
 * member leaves the roster, so it is sent over TLS only, to the broker that proved to have the key.
 * 86 characters of Base64url without padding. Stateless.
 */
public final class MemberPassword {
  private static final String PURPOSE = "swarmkit mqtt password 1";
  private static final Verifier VERIFIER = new Ed25519Verifier();

  private MemberPassword() {}

  /**
   * Returns a member's password for a broker.
   *
   * @param brokerPin SHA-256 of the broker's public key as seen in the handshake, see {@link
   *     KeyPin#pinOf}
   */
  public static String of(Signer member, Bytes brokerPin, NodeId node) {
    return member.sign(signedMessage(brokerPin, node)).base64Url();
  }

  /**
   * Verifies a member's password on the broker's side.
   *
   * @param brokerPin the pin of the broker's own key; never a value from the client
   */
  public static boolean isValid(
      Bytes memberPublicKey, Bytes brokerPin, NodeId node, String password) {
    try {
      Bytes signature = Bytes.copyOf(Base64.getUrlDecoder().decode(password));
      return VERIFIER.verify(memberPublicKey, signedMessage(brokerPin, node), signature);
    } catch (IllegalArgumentException e) {
      // Treat invalid Base64url like any other wrong password.
      return false;
    }
  }

  private static Bytes signedMessage(Bytes brokerPin, NodeId node) {
    String text = PURPOSE + "\n" + brokerPin.base64Url() + "\n" + node.text();
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }
}
