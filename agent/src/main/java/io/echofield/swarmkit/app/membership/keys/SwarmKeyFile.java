package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.security.Ed25519Keys;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The secret of a closed swarm: {@code swarm.key} in the keys folder, 0600. Without this file the
 * swarm is open.
 */
public final class SwarmKeyFile {
  public static final String NAME = "swarm.key";
  private static final String KIND = "echofield-swarm-key";
  private static final int VERSION = 1;
  private static final String SWARM_NAME = "swarm-name";
  private static final String SWARM_ID = "swarm-id";
  private static final String SWARM_KEY = "swarm-key";
  private static final String AUTHORITY = "authority-public-key";
  private static final String TITLE = "title";
  private static final String KEY_VERSION = "key-version";

  private SwarmKeyFile() {}

  /**
   * Returns the credentials of the node's closed swarm, if it belongs to one.
   *
   * @throws KeyException if the file is open to others, damaged or unreadable
   */
  public static Optional<SwarmCredentials> load(Path keysFolder) throws KeyException {
    return read(keysFolder).map(ClosedSwarm::credentials);
  }

  /**
   * Returns the node's closed swarm, if it belongs to one.
   *
   * @throws KeyException if the file is open to others, damaged or unreadable
   */
  public static Optional<ClosedSwarm> read(Path keysFolder) throws KeyException {
    Path file = keysFolder.resolve(NAME);
    Optional<Bytes> content = PrivateFiles.read(file, KeyText.FILE_BYTES_MAX);
    if (content.isEmpty()) {
      return Optional.empty();
    }
    KeyText text =
        KeyText.read(
            file,
            content.get(),
            KIND,
            VERSION,
            List.of(SWARM_NAME, SWARM_ID, SWARM_KEY, AUTHORITY),
            List.of(TITLE, KEY_VERSION));
    String name = text.text(SWARM_NAME);
    if (!SwarmCredentials.isLegalName(name)) {
      throw new KeyException(
          file + ": damaged: " + SWARM_NAME + " must be 1 to 8 of a-z, 0-9 and hyphen");
    }
    String title = text.optional(TITLE).orElse(name);
    if (!ClosedSwarm.isTitle(title)) {
      throw new KeyException(file + ": damaged: " + TITLE + " must be a name");
    }
    return Optional.of(
        ClosedSwarm.of(
            name,
            new SwarmId(text.hex(SWARM_ID, SwarmId.BYTES)),
            text.hex(SWARM_KEY, SwarmCredentials.KEY_BYTES),
            text.hex(AUTHORITY, Ed25519Keys.PUBLIC_KEY_BYTES),
            title,
            keyVersion(file, text)));
  }

  private static int keyVersion(Path file, KeyText text) throws KeyException {
    String version = text.optional(KEY_VERSION).orElse("1");
    if (!version.matches("[1-9][0-9]{0,8}")) {
      throw new KeyException(file + ": damaged: " + KEY_VERSION + " must be a number from 1 on");
    }
    return Integer.parseInt(version);
  }

  /**
   * Writes the file and replaces any earlier one.
   *
   * @throws KeyException if it cannot be written
   */
  public static void write(Path keysFolder, ClosedSwarm swarm) throws KeyException {
    SwarmCredentials closed = swarm.credentials();
    Bytes text =
        KeyText.write(
            KIND,
            VERSION,
            SWARM_NAME,
            closed.name(),
            SWARM_ID,
            closed.swarmId().bytes().hex(),
            SWARM_KEY,
            closed.accountKey().hex(),
            AUTHORITY,
            closed.authorityPublicKey().orElseThrow().hex(),
            TITLE,
            swarm.title(),
            KEY_VERSION,
            Integer.toString(swarm.keyVersion()));
    PrivateFiles.write(keysFolder.resolve(NAME), text);
  }
}
