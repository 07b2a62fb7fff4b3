package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The node's own key: {@code node.key} in the keys folder, created at the first start. Only a move
 * to another swarm replaces it.
 *
 * <p>The file has mode 0600 and its folder 0700. Looser permissions, damage or an unknown format
 * are errors, and only its second copy may replace the file: a new key would be another author.
 */
public final class NodeKeyFile {
  public static final String NAME = "node.key";

  /** Name of the file that holds a machine's new key while its join is in progress. */
  public static final String PENDING_NAME = "join.key";

  private static final String KIND = "echofield-node-key";

  private NodeKeyFile() {}

  /**
   * Loads the node's key; creates it durably if there is none.
   *
   * @param random a {@link java.security.SecureRandom} outside tests
   * @throws KeyException if the file cannot be used; the one-line message names it and, for loose
   *     permissions, the command that fixes them
   */
  public static Ed25519Signer loadOrCreate(Path keysFolder, RandomGenerator random)
      throws KeyException {
    PrivateFiles.ensureFolder(keysFolder);
    Path file = keysFolder.resolve(NAME);
    Optional<Ed25519Signer> existing = SignerFile.read(file, KIND);
    if (existing.isPresent()) {
      return existing.get();
    }
    Ed25519Signer generated = Ed25519Signer.generate(random);
    SignerFile.write(file, KIND, generated);
    return generated;
  }

  /** Returns the key of an unfinished join. */
  public static Optional<Ed25519Signer> readPending(Path keysFolder) throws KeyException {
    return SignerFile.read(keysFolder.resolve(PENDING_NAME), KIND);
  }

  /**
   * Creates and durably stores a key for a join, since the swarm may admit the key even if the
   * response is lost.
   */
  public static Ed25519Signer createPending(Path keysFolder, RandomGenerator random)
      throws KeyException {
    Ed25519Signer generated = Ed25519Signer.generate(random);
    SignerFile.write(keysFolder.resolve(PENDING_NAME), KIND, generated);
    return generated;
  }

  /** Writes the key of a node that has none yet. */
  public static void write(Path keysFolder, Ed25519Signer signer) throws KeyException {
    SignerFile.write(keysFolder.resolve(NAME), KIND, signer);
  }
}
