package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.security.Ed25519Keys;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The secret of a closed swarm: {@code swarm.key} in the keys folder, 0600. Without this file the
 * swarm is open.
 */
public final class SwarmKeyFile {
  public static final String NAME = "swarm.key";
  private static final String KIND = "echofield-swarm-key";

  private static final String SWARM_NAME = "swarm-name";
  private static final String SWARM_ID = "swarm-id";
  private static final String SWARM_KEY = "swarm-key";
  private static final String AUTHORITY = "authority-public-key";
  private static final String TITLE = "title";
  private static final String KEY_VERSION = "key-version";

  /**
   * Name of the field that marks an encrypted swarm. Earlier releases reject a file that has it.
   */
  static final String ENCRYPTED = "encrypted";

  /** The names of the lines that {@link #lines} formats. */
  static final List<String> FIELD_NAMES =
      List.of(SWARM_NAME, SWARM_ID, SWARM_KEY, AUTHORITY, TITLE, KEY_VERSION);

  private SwarmKeyFile() {}

  /**
   * Returns the credentials of the node's closed swarm, if it belongs to one.
   *
   * @throws KeyException if the file is accessible to other users, damaged or unreadable
   */
  public static Optional<SwarmCredentials> load(Path keysFolder) throws KeyException {
    return read(keysFolder).map(ClosedSwarm::credentials);
  }

  /**
   * Returns the node's closed swarm, if it belongs to one.
   *
   * @throws KeyException if the file is accessible to other users, damaged or unreadable
   */
  public static Optional<ClosedSwarm> read(Path keysFolder) throws KeyException {
    Path file = keysFolder.resolve(NAME);
    List<String> required = List.of(SWARM_NAME, SWARM_ID, SWARM_KEY, AUTHORITY);
    Optional<KeyText> content = KeyText.read(file, KIND, required, TITLE, KEY_VERSION, ENCRYPTED);
    if (content.isEmpty()) {
      return Optional.empty();
    }
    KeyText text = content.get();
    String name = text.text(SWARM_NAME);
    if (!SwarmCredentials.isLegalName(name)) {
      throw new KeyException(
          file + ": damaged: " + SWARM_NAME + " must be 1 to 8 letters a-z, digits and hyphens");
    }
    String title = text.optional(TITLE).orElse(name);
    if (!ClosedSwarm.isValidTitle(title)) {
      throw new KeyException(file + ": damaged: " + TITLE + " must be a name");
    }
    return Optional.of(parseSwarm(text, title, keyVersion(file, text)));
  }

  /**
   * Returns the swarm of a text that has all {@link #FIELD_NAMES}.
   *
   * @throws IllegalArgumentException if a name or the key's version is not legal
   */
  static ClosedSwarm parseSwarm(KeyText text) throws KeyException {
    return parseSwarm(text, text.text(TITLE), Integer.parseInt(text.text(KEY_VERSION)));
  }

  private static ClosedSwarm parseSwarm(KeyText text, String title, int keyVersion)
      throws KeyException {
    return ClosedSwarm.of(
            text.text(SWARM_NAME),
            new SwarmId(text.hex(SWARM_ID, SwarmId.BYTES)),
            text.hex(SWARM_KEY, SwarmCredentials.KEY_BYTES),
            text.hex(AUTHORITY, Ed25519Keys.PUBLIC_KEY_BYTES),
            title,
            keyVersion)
        .withEncryption(text.optional(ENCRYPTED).isPresent());
  }

  private static int keyVersion(Path file, KeyText text) throws KeyException {
    String version = text.optional(KEY_VERSION).orElse("1");
    if (!version.matches("[1-9][0-9]{0,8}")) {
      throw new KeyException(file + ": damaged: " + KEY_VERSION + " must be a positive integer");
    }
    return Integer.parseInt(version);
  }

  /**
   * Writes the file and replaces any earlier one.
   *
   * @throws KeyException if the file cannot be written
   */
  public static void write(Path keysFolder, ClosedSwarm swarm) throws KeyException {
    KeyText.write(keysFolder.resolve(NAME), KeyText.format(KIND, lines(swarm)));
  }

  /**
   * Records that this swarm encrypts, so that a restart before the roster arrives does not disable
   * encryption.
   */
  public static void markEncrypted(Path keysFolder, SwarmId id) {
    try {
      Optional<ClosedSwarm> swarm =
          read(keysFolder).filter(found -> found.credentials().swarmId().equals(id));
      if (swarm.isPresent()) {
        write(keysFolder, swarm.get().withEncryption(true));
      }
    } catch (KeyException e) {
      // A warning is enough, because the roster also records the encryption.
      LoggerFactory.getLogger(SwarmKeyFile.class)
          .warn("encryption=not-recorded reason=\"{}\"", e.getMessage());
    }
  }

  /** Formats the lines that describe a swarm; membership files use them too. */
  static String lines(ClosedSwarm swarm) {
    SwarmCredentials closed = swarm.credentials();
    return KeyText.line(SWARM_NAME, closed.name())
        + KeyText.line(SWARM_ID, closed.swarmId().bytes().hex())
        + KeyText.line(SWARM_KEY, closed.accountKey().hex())
        + KeyText.line(AUTHORITY, closed.authorityPublicKey().orElseThrow().hex())
        + KeyText.line(TITLE, swarm.title())
        + KeyText.line(KEY_VERSION, Integer.toString(swarm.keyVersion()))
        + (swarm.encrypted() ? KeyText.line(ENCRYPTED, "yes") : "");
  }
}
