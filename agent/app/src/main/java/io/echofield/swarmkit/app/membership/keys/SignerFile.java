package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.security.Ed25519Keys;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An Ed25519 key as a private text file: its seed, and its public key to detect damage.
 *
 * <p>Used for the node's key and the authority's. Their first lines differ, so one is never taken
 * for the other.
 */
final class SignerFile {

  private static final String SEED = "seed";
  private static final String PUBLIC_KEY = "public-key";

  private SignerFile() {}

  static Optional<Ed25519Signer> read(Path file, String kind) throws KeyException {
    Optional<KeyText> content = KeyText.read(file, kind, List.of(SEED, PUBLIC_KEY));
    if (content.isEmpty()) {
      return Optional.empty();
    }
    KeyText text = content.get();
    Ed25519Signer signer = Ed25519Signer.ofSeed(text.hex(SEED, Ed25519Signer.SEED_BYTES));
    if (!signer.publicKey().equals(text.hex(PUBLIC_KEY, Ed25519Keys.PUBLIC_KEY_BYTES))) {
      throw new KeyException(file + ": damaged: " + SEED + " and " + PUBLIC_KEY + " do not match");
    }
    return Optional.of(signer);
  }

  static void write(Path file, String kind, Ed25519Signer signer) throws KeyException {
    String seed = KeyText.line(SEED, signer.seed().hex());
    KeyText.write(
        file, KeyText.format(kind, seed, KeyText.line(PUBLIC_KEY, signer.publicKey().hex())));
  }
}
