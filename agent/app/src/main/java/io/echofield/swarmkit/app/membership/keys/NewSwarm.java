package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A swarm that {@link SwarmGenesis} has created, ready to be written to the nodes' keys folders.
 *
 * @param roster the roster of version 1: the authority's log from sequence number 1
 */
public record NewSwarm(
    SwarmCredentials credentials, List<Entry> roster, Ed25519Signer authority, boolean encrypted) {
  /** Name of the authority key's file in the keys folder. The key's holder controls membership. */
  public static final String AUTHORITY_FILE = "authority.key";

  private static final String AUTHORITY_KIND = "echofield-authority-key";

  public NewSwarm {
    roster = List.copyOf(roster);
  }

  /**
   * Adds the node of this keys folder to the swarm: writes {@code roster.bin}, then {@code
   * swarm.key}. After a crash in between, the node is still outside the swarm, and the call can be
   * repeated.
   *
   * @throws KeyException if the folder belongs to a swarm already, or cannot be written
   */
  public void install(Path keysFolder) throws KeyException {
    install(keysFolder, credentials.name());
  }

  /** Like {@link #install(Path)}, with a display name. */
  public void install(Path keysFolder, String title) throws KeyException {
    requireAbsent(keysFolder.resolve(SwarmKeyFile.NAME), "this node already belongs to a swarm");
    RosterFile.write(keysFolder, roster);
    SwarmKeyFile.write(keysFolder, new ClosedSwarm(credentials, title, 1, encrypted));
  }

  /**
   * Stores the authority's key in this folder. Without it the roster can never change; a temporary
   * swarm, such as a demo's, does not need it.
   *
   * @throws KeyException if the folder already has an authority key, or cannot be written
   */
  public void saveAuthorityKey(Path keysFolder) throws KeyException {
    saveAuthorityKey(keysFolder, authority);
  }

  /**
   * Stores an authority's key from a recovery file in this folder.
   *
   * @throws KeyException if the folder already has an authority key, or cannot be written
   */
  public static void saveAuthorityKey(Path keysFolder, Ed25519Signer authority)
      throws KeyException {
    Path file = keysFolder.resolve(AUTHORITY_FILE);
    requireAbsent(file, "an authority key already exists");
    SignerFile.write(file, AUTHORITY_KIND, authority);
  }

  /**
   * Returns the authority's key, if this keys folder has it.
   *
   * @throws KeyException if the file is accessible to other users, damaged or unreadable
   */
  public static Optional<Ed25519Signer> authority(Path keysFolder) throws KeyException {
    return SignerFile.read(keysFolder.resolve(AUTHORITY_FILE), AUTHORITY_KIND);
  }

  private static void requireAbsent(Path file, String reason) throws KeyException {
    if (Files.exists(file)) {
      throw new KeyException(
          reason + ": " + file + " is never overwritten; move it away if you mean to replace it");
    }
  }
}
