package io.echofield.swarmkit.broker;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.Base32;
import java.nio.charset.StandardCharsets;

/**
 * Derives the MQTT passwords of a swarm's nodes from a shared secret.
 *
 * <p>The user name is the node's name. The password is HMAC-SHA256(account key, "mqtt:" + node
 * name) as lower-case base32 without padding: 52 characters (K-8 in PROTOCOL.md).
 */
public final class BrokerAccounts {
  private static final String BASE32 = "abcdefghijklmnopqrstuvwxyz234567";

  private BrokerAccounts() {}

  /** Returns the password of a node. */
  public static String password(Bytes accountKey, NodeId node) {
    byte[] name = ("mqtt:" + node.text()).getBytes(StandardCharsets.UTF_8);
    return Base32.encode(Hashes.hmac(accountKey, name).toArray(), BASE32);
  }
}
