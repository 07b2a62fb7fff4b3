package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The data that a node needs to take part in a swarm.
 *
 * <p>An open swarm has no secret: everything is derived from its name, as SHA-256 of a domain
 * string in ASCII, one zero byte and the name. {@code "echofield open swarm v1"} gives the ID
 * (first 16 bytes), {@code "echofield open frame v1"} the frame key, {@code "echofield open account
 * v1"} the account key. This prevents accidents, not attacks.
 *
 * <p>In a closed swarm the frame key is HMAC-SHA256(swarm key, "frame") and the account key is the
 * swarm key.
 *
 * @param name the swarm's name and first topic level, {@code [a-z0-9-]{1,8}}
 * @param frameKey 32 bytes, for the MAC of frames
 * @param accountKey 32 bytes, for the passwords of MQTT accounts
 * @param authorityPublicKey 32 bytes: the key whose roster items are accepted; empty in an open
 *     swarm
 * @param open whether the swarm is open: anyone on the link can write, and the node runs only its
 *     own tasks
 */
public record SwarmCredentials(
    String name,
    SwarmId swarmId,
    Bytes frameKey,
    Bytes accountKey,
    Optional<Bytes> authorityPublicKey,
    boolean open) {
  public static final int KEY_BYTES = 32;
  private static final Pattern NAME_PATTERN = Pattern.compile("[a-z0-9-]{1,8}");
  private static final String OPEN_SWARM_DOMAIN = "echofield open swarm v1";
  private static final String OPEN_FRAME_DOMAIN = "echofield open frame v1";
  private static final String OPEN_ACCOUNT_DOMAIN = "echofield open account v1";

  public SwarmCredentials {
    if (!isLegalName(name)) {
      throw new IllegalArgumentException(
          "swarm name must match " + NAME_PATTERN + " but was \"" + name + "\"");
    }
    if (frameKey.size() != KEY_BYTES || accountKey.size() != KEY_BYTES) {
      throw new IllegalArgumentException("keys of a swarm must have " + KEY_BYTES + " bytes");
    }
  }

  public static boolean isLegalName(String name) {
    return NAME_PATTERN.matcher(name).matches();
  }

  /** Returns the open swarm of this name: the same on every machine. */
  public static SwarmCredentials open(String swarmName) {
    SwarmId id = new SwarmId(derive(OPEN_SWARM_DOMAIN, swarmName).slice(0, SwarmId.BYTES));
    return new SwarmCredentials(
        swarmName,
        id,
        derive(OPEN_FRAME_DOMAIN, swarmName),
        derive(OPEN_ACCOUNT_DOMAIN, swarmName),
        Optional.empty(),
        true);
  }

  static SwarmCredentials closed(
      String swarmName, SwarmId id, Bytes swarmKey, Bytes authorityPublicKey) {
    return new SwarmCredentials(
        swarmName, id, frameKeyOf(swarmKey), swarmKey, Optional.of(authorityPublicKey), false);
  }

  static Bytes frameKeyOf(Bytes swarmKey) {
    return Hashes.hmac(swarmKey, "frame".getBytes(StandardCharsets.UTF_8));
  }

  private static Bytes derive(String domain, String name) {
    String input = domain + "\0" + name;
    return Bytes.copyOf(SwarmHash.sha256().digest(input.getBytes(StandardCharsets.UTF_8)));
  }

  /** Omits the keys, because the result may be logged. */
  @Override
  public String toString() {
    return (open ? "open" : "closed") + " swarm " + name + " " + swarmId.bytes().hex();
  }
}
