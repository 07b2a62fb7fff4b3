package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Path;
import java.util.List;

/**
 * The text of a recovery file, with which another member takes over the authority of its swarm.
 *
 * @param title the swarm's display name
 */
public record RecoveryText(String title, SwarmId swarmId, Ed25519Signer authority) {
  private static final String KIND = "echofield-recovery";

  private static final String TITLE = "title";
  private static final String SWARM_ID = "swarm-id";
  private static final String SEED = "authority-seed";

  /** Formats the file. */
  public String text() {
    return KeyText.format(
            KIND,
            KeyText.line(TITLE, title),
            KeyText.line(SWARM_ID, swarmId.bytes().hex()),
            KeyText.line(SEED, authority.seed().hex()))
        + "# Whoever has this file decides who is a member of the swarm. Keep it in a safe place.\n"
        + "# If the node that made it is lost, type on a member or a new machine:\n"
        + "#   echofield swarm recover FILE\n";
  }

  /**
   * Parses a recovery file.
   *
   * @throws KeyException if the text is malformed
   */
  public static RecoveryText parse(String text) throws KeyException {

    Path name = Path.of("recovery file");
    KeyText fields = KeyText.parse(name, text, KIND, List.of(TITLE, SWARM_ID, SEED));
    return new RecoveryText(
        fields.text(TITLE),
        new SwarmId(fields.hex(SWARM_ID, SwarmId.BYTES)),
        Ed25519Signer.ofSeed(fields.hex(SEED, Ed25519Signer.SEED_BYTES)));
  }

  /** Omits the secret, because the result may be logged. */
  @Override
  public String toString() {
    return "recovery of " + title;
  }
}
